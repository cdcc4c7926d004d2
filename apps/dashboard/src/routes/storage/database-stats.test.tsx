import type { StorageReport, StorageResponse } from '@holdfast/contract';
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { renderInPage } from '../../testing/render-in-page.js';
import { DatabaseStats } from './database-stats.js';

afterEach(cleanup);

function show(report: Partial<StorageReport>): void {
  const response = { health: { status: 'open', reopened: 0 }, report: { kind: 'postgres', location: 'db', ...report } };
  renderInPage(<DatabaseStats response={response as StorageResponse} />);
}

it('does not show an undisclosed size as zero', () => {
  show({ bytes: 0, unknown: ['bytes'] });
  expect(screen.getByText('Unknown')).toBeDefined();
  expect(screen.queryByText('0 B')).toBeNull();
});

it('shows the size when only another field is undisclosed', () => {
  show({ bytes: 2_000, unknown: ['durableSeq'] });
  expect(screen.getByText('2 kB')).toBeDefined();
});

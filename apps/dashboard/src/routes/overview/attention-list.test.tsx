import type { AttentionResponse } from '@holdfast/contract';
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { renderInPage } from '../../testing/render-in-page.js';
import { AttentionList } from './attention-list.js';

afterEach(cleanup);

const UNKNOWN = 'Could not check for problems.';
const quiet: AttentionResponse = { serverTimeMs: 0, items: [], total: 0 };
const dead: AttentionResponse = {
  ...quiet,
  items: [{ tone: 'danger', kind: 'deadJobs', jobs: 2, queues: 2, id: 'deadJobs', text: '2 dead jobs', path: '/dead' }],
  total: 1,
};

it('does not claim that all is well after a refresh fails', () => {
  renderInPage(<AttentionList response={quiet} failed />);
  expect(screen.getByText(UNKNOWN)).toBeDefined();
  expect(screen.queryByText('Nothing needs attention.')).toBeNull();
});

it('keeps known alerts and adds a warning after a refresh fails', () => {
  renderInPage(<AttentionList response={dead} failed />);
  expect(screen.getByText(UNKNOWN)).toBeDefined();
  expect(screen.getByRole('link')).toBeDefined();
});

it('says that nothing needs attention if the server reports no alerts', () => {
  renderInPage(<AttentionList response={quiet} failed={false} />);
  expect(screen.getByText('Nothing needs attention.')).toBeDefined();
  expect(screen.queryByText(UNKNOWN)).toBeNull();
});

import type { JobResponse } from '@holdfast/contract';
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { deadJob } from '../../testing/job-samples.js';
import { mockApi } from '../../testing/mock-api.js';
import { renderInPage } from '../../testing/render-in-page.js';
import { JobActionBar } from './job-action-bar.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function showBar(queue: string): void {
  mockApi({ 'GET meta': () => ({ body: { role: 'admin', actor: 'ada', version: '0', features: {} } }) });
  const payload = { encoding: 'text', text: '{}', bytes: 2, truncated: false } as const;
  const job: JobResponse['job'] = { ...deadJob({ queue }), payload, attemptLog: [], acts: [] };
  renderInPage(<JobActionBar job={job} />);
}

it('offers the actions that apply to a job', async () => {
  showBar('receipts');
  expect(await screen.findByRole('button', { name: 'Delete' })).toBeDefined();
});

it('offers no actions on an internal job and explains why', async () => {
  showBar('holdfast.activity');
  expect(await screen.findByText(/internal Holdfast job/)).toBeDefined();
  expect(screen.queryByRole('button')).toBeNull();
});

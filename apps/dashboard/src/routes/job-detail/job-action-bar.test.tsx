import type { JobResponse, JobRow } from '@holdfast/contract';
import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { deadJob } from '../../testing/job-samples.js';
import { mockApi } from '../../testing/mock-api.js';
import { renderInPage } from '../../testing/render-in-page.js';
import { JobActionBar } from './job-action-bar.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

async function showActions(change: Partial<JobRow>): Promise<void> {
  mockApi({ 'GET meta': () => ({ body: { role: 'admin', actor: 'ada', version: '0', features: {} } }) });
  const payload = { encoding: 'text', text: '{}', bytes: 2, truncated: false } as const;
  const job: JobResponse['job'] = { ...deadJob(change), payload, attemptLog: [], acts: [] };
  renderInPage(<JobActionBar job={job} why={[]} />);
  await userEvent.click(await screen.findByRole('button', { name: 'More' }));
}

it('offers the actions that apply to a job', async () => {
  await showActions({});
  expect(screen.getByRole('button', { name: 'Retry' })).toBeDefined();
  expect(await screen.findByRole('button', { name: 'Delete' })).toBeDefined();
});

it.each([
  ['Run now', 'is suspended', { state: 'scheduled', suspended: true, attempts: 0 }],
  ['Retry', 'died of a dependency', { attempts: 0 }],
] as const)('does not offer %s for a job that %s', async (name, _, change) => {
  await showActions(change);
  await screen.findByRole('button', { name: 'Delete' });
  expect(screen.queryByRole('button', { name })).toBeNull();
});

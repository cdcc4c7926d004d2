import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { useFreshness } from '../../live/freshness.js';
import { deadJob } from '../../testing/job-samples.js';
import { mockApi } from '../../testing/mock-api.js';
import { refreshPage, renderInPage } from '../../testing/render-in-page.js';
import { JobPanel } from './job-panel.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function jobAfter(...attempts: number[]) {
  const attemptLog = attempts.map((attempt) => ({
    ...{ attempt, startedAtMs: attempt, worker: 'w', outcome: 'failed' },
    error: { class: 'Error', message: 'no', stack: `stack ${attempt}` },
  }));
  const payload = { encoding: 'text', text: '{}', bytes: 2 };
  return { body: { job: { ...deadJob({ id: 'a' }), payload, acts: [], attemptLog } } };
}

function Freshness() {
  return <output aria-label="freshness">{useFreshness().kind}</output>;
}

function Page() {
  return (
    <>
      <Freshness />
      <JobPanel id="a" onClose={() => {}} />
    </>
  );
}

it('keeps a stack trace expanded when the next attempt arrives', async () => {
  const job = vi.fn().mockReturnValueOnce(jobAfter(1)).mockReturnValue(jobAfter(1, 2));
  mockApi({ 'GET jobs/a': job });
  const { client } = renderInPage(<Page />);
  await screen.findByText('stack 1');
  await refreshPage(client);
  expect(screen.getAllByText(/^stack \d/).map((stack) => stack.closest('details')?.open)).toEqual([true, true]);
});

it('hides the actions of an open job that was deleted, and does not mark the page stale', async () => {
  const job = vi.fn().mockReturnValueOnce(jobAfter(1)).mockReturnValue({ status: 404, body: {} });
  mockApi({ 'GET jobs/a': job });
  const { client } = renderInPage(<Page />);
  await screen.findByRole('button', { name: /^Retry/ });
  await refreshPage(client);
  expect(screen.queryByRole('button', { name: /^Retry/ })).toBeNull();
  expect(screen.getByLabelText('freshness').textContent).toBe('waiting');
  expect(screen.queryByText('stack 1')).not.toBeNull();
});

it('links a job to its schedule', async () => {
  const job = { ...jobAfter().body.job, schedule: { queue: 'reports', key: 'nightly sum', tickAtMs: 1000 } };
  mockApi({ 'GET jobs/a': () => ({ body: { job } }) });
  renderInPage(<Page />);
  const link = await screen.findByRole('link', { name: 'nightly sum' });
  expect(link.getAttribute('href')).toBe('/schedule?queue=reports&key=nightly+sum');
});

it('says that a result was not saved', async () => {
  const job = { ...jobAfter().body.job, state: 'completed', resultLost: true };
  mockApi({ 'GET jobs/a': () => ({ body: { job } }) });
  renderInPage(<Page />);
  expect(await screen.findByText('Not saved: the result could not be stored, or the disk was full')).not.toBeNull();
});

it('says that a whole chunk failed', async () => {
  const response = jobAfter(1);
  Object.assign(response.body.job.attemptLog[0]!, { chunkSize: 40 });
  mockApi({ 'GET jobs/a': () => response });
  renderInPage(<Page />);
  expect(await screen.findByText(/^The whole chunk of 40.jobs failed/)).not.toBeNull();
});

it('opens a step of an earlier page from the timeline', async () => {
  const step = (name: string) => ({ name, kind: 'run', state: 'completed', startedAtMs: 1, endedAtMs: 2 });
  const body = { ...jobAfter(1).body, steps: { total: 50 }, stepTimes: [{ ...step('charge'), index: 3 }] };
  const pageOf = (name: string) => ({ body: { steps: [step(name)] } });
  const steps = vi.fn().mockReturnValue(pageOf('ship'));
  mockApi({ 'GET jobs/a': () => ({ body }), 'GET jobs/a/steps': steps });
  renderInPage(<Page />);
  await screen.findByText('ship');
  steps.mockReturnValue(pageOf('charge'));
  await userEvent.click(await screen.findByRole('button', { name: 'charge' }));
  await screen.findByText('1–20 of 50');
  await expect.poll(() => document.activeElement?.textContent).toMatch(/^charge completed/);
});

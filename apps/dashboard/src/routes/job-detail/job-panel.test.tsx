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
  return { body: { job: { ...deadJob({ id: 'a' }), payload, acts: [], attemptLog }, why: [] } };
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

it('leads with the latest error, and keeps an attempt expanded when the next one arrives', async () => {
  const job = vi.fn().mockReturnValueOnce(jobAfter(1, 2));
  mockApi({ 'GET jobs/a': job.mockReturnValue(jobAfter(1, 2, 3)) });
  const { client } = renderInPage(<Page />);
  await userEvent.click(await screen.findByRole('button', { name: /^Attempt 1/ }));
  await refreshPage(client);
  await screen.findByText('stack 3');
  expect(screen.getAllByText(/^stack \d/).map(({ textContent }) => textContent)).toEqual(['stack 3', 'stack 1']);
});

it('offers no actions on an internal job and explains why', async () => {
  const job = { ...jobAfter().body.job, queue: 'holdfast.activity' };
  mockApi({
    'GET meta': () => ({ body: { role: 'admin', features: {} } }),
    'GET jobs/a': () => ({ body: { job, why: [] } }),
  });
  renderInPage(<Page />);
  await screen.findByText(/internal Holdfast job/);
  expect(screen.queryByRole('button', { name: /^(Retry|More)/ })).toBeNull();
});

it.each([
  [undefined, true],
  [{ reason: 'The log is open in another process.' }, false],
])('shows the heartbeat of a running job, unless the store is read-only: %j', async (readOnly, isShown) => {
  const lease = { worker: 'shop-a:1', leasedAtMs: 0, leaseMs: 15_000, remainingMs: 11_000 };
  const job = { ...jobAfter().body.job, state: 'leased', lease };
  mockApi({
    'GET meta': () => ({ body: { role: 'admin', features: {}, readOnly } }),
    'GET jobs/a': () => ({ body: { job, why: [{ kind: 'leased', heartbeatAgeMs: 4000 }], serverTimeMs: 0 } }),
  });
  const { client } = renderInPage(<Page />);
  await screen.findByRole('button', { name: 'Cancel job' });
  await refreshPage(client);
  const { textContent } = await screen.findByRole('region', { name: 'Running' });
  expect(textContent).toContain('shop-a:1');
  expect(textContent.includes('Last heartbeat')).toBe(isShown);
});

it('hides the actions of an open job that was deleted, and does not mark the page stale', async () => {
  const job = vi.fn().mockReturnValueOnce(jobAfter(1)).mockReturnValue({ status: 404, body: {} });
  mockApi({ 'GET jobs/a': job });
  const { client } = renderInPage(<Page />);
  await screen.findByRole('button', { name: /^Retry/ });
  await screen.findByText('stack 1');
  await refreshPage(client);
  expect(screen.queryByRole('button', { name: /^Retry/ })).toBeNull();
  expect(screen.getByLabelText('freshness').textContent).toBe('waiting');
  expect(screen.queryByText('stack 1')).not.toBeNull();
});

it('links a job to its schedule', async () => {
  const job = { ...jobAfter().body.job, schedule: { queue: 'reports', key: 'nightly sum', tickAtMs: 1000 } };
  mockApi({ 'GET jobs/a': () => ({ body: { job, why: [] } }) });
  renderInPage(<Page />);
  const link = await screen.findByRole('link', { name: 'nightly sum' });
  expect(link.getAttribute('href')).toBe('/schedule?queue=reports&key=nightly+sum');
});

it('says that a result was not saved', async () => {
  const job = { ...jobAfter().body.job, state: 'completed', resultLost: true };
  mockApi({ 'GET jobs/a': () => ({ body: { job, why: [] } }) });
  renderInPage(<Page />);
  expect(await screen.findByText('Not saved: the result could not be stored, or the disk was full')).not.toBeNull();
});

it.each(['', '\n    at send (/srv/mail/send.js:1:1)', '\n    at node:internal/timers:1:1'])(
  'says once which limit ended the retries, with the frames %j',
  async (frames) => {
    const { job } = jobAfter(1, 2).body;
    job.attemptLog[0].error.stack = `Error: no${frames}\nfailing since 2027-01-04T12:00:00.000Z`;
    job.attemptLog[1].error.stack = `Error: no${frames}\nnot retried, because it was late (retryForMs)`;
    const retryLimit = { option: 'retryForMs', reason: 'it was late' };
    mockApi({ 'GET jobs/a': () => ({ body: { job: { ...job, retryLimit }, why: [] } }) });
    renderInPage(<Page />);
    await userEvent.click(await screen.findByRole('button', { name: /^Attempt 1/ }));
    expect(screen.getByText(/not retried/i).textContent).toBe('It was not retried, because it was late (retryForMs).');
    expect(screen.getByText(/failing since/i).textContent).toMatch(/^Failing since \d.Jan.2027, [\d:]+$/);
  },
);

it.each([
  [20, '2 of at most 20'],
  [null, '2'],
])('promises no number of attempts to a job with retryForMs and maxAttempts %j', async (maxAttempts, attempts) => {
  const job = { ...jobAfter(1, 2).body.job, state: 'scheduled', attempts: 2, maxAttempts, retryForMs: 300_000 };
  mockApi({ 'GET jobs/a': () => ({ body: { job, why: [] } }) });
  renderInPage(<Page />);
  const fact = await screen.findByText(attempts, { selector: 'dd' });
  expect(fact.textContent).toMatch(/for up to 5.min/);
});

it('says that a whole chunk failed', async () => {
  const response = jobAfter(1);
  Object.assign(response.body.job.attemptLog[0]!, { chunkSize: 40 });
  mockApi({ 'GET jobs/a': () => response });
  renderInPage(<Page />);
  expect(await screen.findByText(/^The whole chunk of 40.jobs failed/)).not.toBeNull();
});

it('expands a step in the timeline, and pages through the steps that the timeline leaves out', async () => {
  const step = (name: string) => ({ name, kind: 'run', state: 'completed', startedAtMs: 1, endedAtMs: 1 });
  const body = { ...jobAfter(1).body, steps: { total: 50 }, stepTimes: [{ ...step('charge'), index: 3 }] };
  const result = { encoding: 'text', text: '"paid"', bytes: 6 };
  const steps = vi.fn().mockReturnValue({ body: { steps: [{ ...step('charge'), result }] } });
  mockApi({ 'GET jobs/a': () => ({ body }), 'GET jobs/a/steps': steps });
  renderInPage(<Page />);
  await userEvent.click(await screen.findByRole('button', { name: /^charge <1.ms$/ }));
  await screen.findByText('"paid"');
  steps.mockReturnValue({ body: { steps: [step('ship')] } });
  await userEvent.click(screen.getByText('All steps'));
  await screen.findByText('ship');
  await userEvent.click(screen.getByRole('button', { name: /^Earlier/ }));
  await screen.findByText('11–30 of 50');
});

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
  return { body: { job: { ...deadJob({ id: 'a' }), payload, acts: [], attemptLog, optionLevels: {} }, why: [] } };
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
  'shows the details of each error once, and copies them with the frames %j',
  async (frames) => {
    const { job } = jobAfter(1, 2).body;
    const stack = `Error: no${frames}`;
    const [failingSinceMs, deadlineMs] = [Date.UTC(2027, 0, 4, 12), Date.UTC(2027, 0, 4, 13)];
    Object.assign(job.attemptLog[0].error, { stack, failingSinceMs, chunkSize: 40, code: 'EPIPE' });
    Object.assign(job.attemptLog[1].error, {
      stack,
      endedBy: 'retryForMs',
      deadlineMs,
      steps: ['a', 'b'],
      status: 503,
    });
    const retryLimit = { option: 'retryForMs', reason: 'its time for retries would have been exceeded' };
    mockApi({ 'GET jobs/a': () => ({ body: { job: { ...job, retryLimit }, why: [] } }) });
    const user = userEvent.setup();
    renderInPage(<Page />);
    await user.click(await screen.findByRole('button', { name: /^Attempt 1/ }));
    const end = `It was not retried, because ${retryLimit.reason} (retryForMs). A retry had to start by `;
    expect(screen.getByText(/not retried/).textContent).toContain(end);
    screen.getByText('It failed in the step "b", inside "a". The error has the status 503.');
    screen.getByText(
      /^The error has the code EPIPE. The whole chunk of 40 jobs .* Failing since \d.Jan.2027, [\d:]+ \S+\.$/,
    );
    await user.click(screen.getAllByRole('button', { name: 'Copy the stack trace' })[0]);
    expect(await navigator.clipboard.readText()).toBe(
      `${stack}\nIt failed in the step "b", inside "a".\nThe error has the status 503.\n${end}2027-01-04T13:00:00.000Z.`,
    );
  },
);

it('shows a stack as it was thrown, whatever its last line says', async () => {
  const response = jobAfter(1);
  const stack = 'Error: no\nfailing since 2027-01-04T12:00:00.000Z';
  Object.assign(response.body.job.attemptLog[0].error, { stack, endedBy: 'unrecoverable' });
  mockApi({ 'GET jobs/a': () => response });
  renderInPage(<Page />);
  await screen.findByText('It was not retried, because its error is unrecoverable.');
  expect(screen.getByText(/failing since/i).textContent).toBe(stack);
});

it('says where the options were set, and what a gateway received', async () => {
  const optionLevels = { priority: 'application', maxAttempts: 'queue', backoff: 'builtIn', timeoutMs: 'call' };
  const job = { ...jobAfter(1).body.job, timeoutMs: 5000, optionLevels, gateway: { sqsDeduplicationId: 'order-7' } };
  mockApi({ 'GET jobs/a': () => ({ body: { job, why: [] } }) });
  renderInPage(<Page />);
  await userEvent.click(await screen.findByText('Options and headers'));
  const textOf = (label: string) => screen.getByText(label).nextElementSibling.textContent;
  const priorities = screen.getAllByText('Priority').map(({ nextElementSibling }) => nextElementSibling.textContent);
  expect(priorities).toEqual(['0', "0from the application's defaults"]);
  expect(textOf('Attempt limit')).toBe("5from the queue's defaults");
  expect(textOf('Time limit')).toMatch(/per attemptset for this job$/);
  expect([textOf('Backoff'), textOf('SQS dedupe ID')]).toEqual(['Default', 'order-7']);
});

it.each([true, undefined])(
  'warns that a crash makes a running job dead, with isLastChance %j',
  async (isLastChance) => {
    const lease = { worker: 'shop-a:1', leasedAtMs: 0, leaseMs: 15_000, remainingMs: 11_000 };
    const job = { ...jobAfter().body.job, state: 'leased', lease, isLastChance };
    mockApi({ 'GET jobs/a': () => ({ body: { job, why: [], serverTimeMs: 0 } }) });
    renderInPage(<Page />);
    const { textContent } = await screen.findByRole('region', { name: 'Running' });
    expect(textContent.includes('the job is dead (maxCrashes)')).toBe(isLastChance === true);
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

it('shows an open job as deleted, without actions, but not after the 404 of a proxy', async () => {
  const job = vi.fn().mockReturnValue(jobAfter(1));
  mockApi({ 'GET meta': () => ({ body: { role: 'admin', features: {} } }), 'GET jobs/a': job });
  const { client } = renderInPage(<Page />);
  await screen.findByText('stack 1');
  job.mockReturnValue({ status: 404, body: {} });
  await refreshPage(client);
  expect(screen.getByRole('alert').textContent).toContain('Could not refresh');
  expect(screen.getByText('stack 1')).toBeDefined();

  job.mockReturnValue({ status: 404, body: { code: 'JOB_NOT_FOUND' } });
  await refreshPage(client);
  expect(screen.getByText('Deleted')).toBeDefined();
  expect(screen.getByLabelText('freshness').textContent).toBe('waiting');
  expect([screen.queryByRole('alert'), screen.queryByText('stack 1')]).toEqual([null, null]);
  expect(screen.queryByRole('button', { name: /^(Retry|More)/ })).toBeNull();
});

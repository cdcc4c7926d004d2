import { Queue, startHistory, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { SETUPS, serve } from './setups.js';

const [COMMON, RARE] = ['The mail server is unavailable', 'No such mailbox'];
const RETRY_LATER = { maxAttempts: 20, backoff: { kind: 'fixed', baseMs: 3_600_000 } };
/** The outcomes are recorded this long ago, because retries get a minute before their failures count. */
const AGE_MS = 120_000;

/** The jobs that "Select all" selects on the linked page. */
async function linkedJobs(get: (path: string) => Promise<{ rows: object[] }>, path: string) {
  const { q, job: _job, ...terms } = Object.fromEntries(new URL(path, 'http://dashboard').searchParams);
  const filter = [...Object.entries(terms).map(([key, value]) => `${key}:${value}`), q].join(' ');
  return (await get(`jobs?${new URLSearchParams({ q: filter, limit: '200' })}`)).rows;
}

it.for(SETUPS)('leads from an outage to the jobs of its commonest error, on $kind', async ({ deploy }, context) => {
  const deployment = await deploy(context);
  const store = await deployment.open();
  onTestFinished(() => store.close());
  const clock = {
    now: () => Date.now() - AGE_MS,
    monotonicMs: () => performance.now(),
    setTimer: (ms, callback) => setTimeout(callback, ms),
    clearTimer: clearTimeout,
  };
  const history = startHistory({ store, clock });
  const beganAtMs = clock.now();
  const handler = ({ payload }) => Promise.reject(new Error(payload));
  const worker = startWorker({ store, queue: ['mail', 'sms'], handler });
  worker.on('dead', () => {});
  let failures = 0;
  for (const [payload, length] of [
    [COMMON, 27],
    [RARE, 3],
  ] as const) {
    for (const [queue, options] of [
      ['mail', RETRY_LATER],
      ['sms', { maxAttempts: 1 }],
    ] as const)
      await new Queue(queue, { store }).enqueueMany(Array(length).fill({ name: 'send', payload, ...options }));
    failures += length;
    const failed = async () => (await store.queues(['mail', 'sms'])).map((each) => each.retrying + each.counts.dead);
    await expect.poll(failed).toEqual([failures, failures]);
  }
  await worker.close();
  await history.close();

  const { get } = await serve(deployment);
  const { items } = await get('attention');
  for (const [queue, outcome] of [
    ['mail', 'are retrying'],
    ['sms', 'died'],
  ]) {
    const row = items.find((item) => item.kind === 'failureRate' && item.queue === queue);
    const impact = `27 jobs (send) in ${queue} ${outcome}. 3 more have other errors. 100% of recent jobs failed`;
    expect(row.summary).toEqual({ error: { class: 'Error', message: COMMON }, impact });
    expect(Math.abs(row.beganAtMs - beganAtMs)).toBeLessThanOrEqual(30_000);
    expect(await linkedJobs(get, row.path)).toMatchObject(Array(27).fill({ queue, lastError: { message: COMMON } }));
  }
});

import { STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { startWorker } from '../../start-worker.js';
import { Operator } from '../start-operator.js';

const JOBS = 4500;
const PATHS = { redactPaths: ['to'] };

/** Every job hides "example.org", and the oldest one also shows "invoice". */
async function start(redaction: object, count = JOBS) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const queue = new Queue('mail', { store });
  const payloadOf = (index) => ({ to: `user${index}@example.org`, ...(index === 0 && { subject: 'invoice' }) });
  await queue.enqueueMany(
    Array.from({ length: count }, (_, index) => ({ name: 'send', payload: payloadOf(index), delayMs: 1000 })),
  );
  let elapsedMs = 0;
  const timer = { now: () => clock.now(), monotonicMs: () => elapsedMs };
  const { views, actions } = new Operator({ store, clock: timer, redaction, warn() {} });
  /** Calls `onRead` before each page that the store reads. */
  const watchReads = (onRead) => {
    const browse = store.browse.bind(store);
    return vi.spyOn(store, 'browse').mockImplementation((...given) => {
      onRead();
      return browse(...given);
    });
  };
  return { ...views, ...actions, store, clock, watchReads, spend: (ms) => (elapsedMs += ms) };
}

it.each([
  ['a path', PATHS, {}],
  ['a function', { redact: (job) => ({ ...job, payload: job.payload.replace('example.org', '') }) }, {}],
  ['a path, sorted by due time', PATHS, { sort: 'due' }],
  ['a path, among upcoming jobs', PATHS, { upcoming: true }],
])('stops at the same job whether or not %s hides hits, and can continue', async (_, redaction, query) => {
  const { jobs } = await start(redaction);
  const search = async (text, cursor?) => {
    const { filter: _filter, ...page } = await jobs.list({ ...query, text, cursor, scanMax: 100_000 });
    return page;
  };
  const [hidden, absent] = [await search('example.org'), await search('example.net')];
  expect(hidden).toMatchObject({ rows: [], scan: { scanned: 4000, exhausted: false } });
  expect({ ...hidden, next: 0 }).toEqual({ ...absent, next: 0 });
  const rest = await search('invoice', (await search('invoice')).next);
  expect(rest).toMatchObject({ rows: [{ name: 'send' }], scan: { scanned: JOBS - 4000, exhausted: true } });
});

it('scans the default number of jobs with only the built-in rules', async () => {
  const { jobs } = await start({});
  expect(await jobs.list({ text: 'invoice' })).toMatchObject({ total: { value: 1, relation: 'exact' } });
});

it('ends a slow search after a whole window, and not at a hidden hit', async () => {
  const { jobs, watchReads, spend } = await start(PATHS);
  watchReads(() => spend(3000));
  expect((await jobs.list({ text: 'example.org' })).scan).toMatchObject({ scanned: 1000, exhausted: false });
});

it.each([
  ['a list', ({ jobs }, signal) => jobs.list({ text: 'example.org' }, signal)],
  [
    'a plan',
    ({ bulk }, signal) =>
      bulk.plan({ act: { kind: 'cancel' }, selection: { filter: { text: 'example.org' } } }, false, signal),
  ],
])('reads no further page for %s once the client has left', async (_, search) => {
  const operator = await start(PATHS, 1000);
  const left = new AbortController();
  const reads = operator.watchReads(() => left.abort());
  await expect(search(operator, left.signal)).rejects.toMatchObject({ name: 'AbortError' });
  expect(reads).toHaveBeenCalledOnce();
});

async function startWithFailingStep() {
  const { jobs, store, clock } = await start(PATHS, 0);
  const backoff = { kind: 'fixed', baseMs: 1e7, jitter: 'none' };
  const handler = ({ payload }, { step }) =>
    step.run('send', () => Promise.reject(new Error(`${payload.to} bounced`)), { maxAttempts: 2, backoff });
  startWorker({ store, clock, queue: 'mail', handler });
  await new Queue('mail', { store }).enqueue('send', { to: 'fred@example.org' });
  await clock.advance(1000);
  return { jobs, store };
}

it("reveals neither a hidden value in a step's error nor what it has in common with its mask", async () => {
  const { jobs } = await startWithFailingStep();
  expect((await jobs.list({ errorText: 'bounced' })).rows).toHaveLength(1);
  for (const errorText of ['example.org', 'red']) expect((await jobs.list({ errorText })).rows, errorText).toEqual([]);
});

it('scans a limited number of failing steps in one request, and can continue', async () => {
  const { jobs, store } = await startWithFailingStep();
  const failureOf = (jobId) => ({
    namespace: STEPS_NAMESPACE,
    key: stepKeys.failure(jobId),
    value: JSON.stringify({ jobId, step: 'send', error: { class: 'Error', message: 'timed out' } }),
  });
  for (let batch = 0; batch < 10; batch++) {
    await store.commit({ writes: Array.from({ length: 1000 }, (_, index) => failureOf(`0-${batch}-${index}`)) });
  }
  const first = await jobs.list({ errorText: 'bounced' });
  expect(first).toMatchObject({ rows: [], scan: { scanned: 10_000 } });
  expect((await jobs.list({ errorText: 'bounced', cursor: first.next })).rows).toHaveLength(1);
});

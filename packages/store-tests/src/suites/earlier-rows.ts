import type { JobStore, NewJob } from '@holdfast/contract';
import { UNRECORDED_LEVELS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import type { ReadableHarness } from './concurrent-calls.js';

const BY = { actor: 'ada' };
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' };
const SCHEDULE = { key: 'nightly', tickAtMs: 1000 };
const TICK = { ...JOB, headers: { own: '1' }, meta: { retryForMs: 5000, schedule: SCHEDULE, scheduleId: 'abc' } };
const TICK_HEADERS = {
  own: '1',
  'holdfast-retry-for': '5000',
  'holdfast-schedule': '1000 nightly',
  'holdfast-schedule-id': 'abc',
};
const NO_FACTS = 'levels = null, meta = null, meta_of_ms = null, options_crc = null';

type Harness = ReadableHarness<unknown>;
type Test = (store: JobStore, harness: Harness) => Promise<void>;

function updateJobs(harness: Harness, assignments: string): Promise<unknown> {
  return harness.query(`update ${harness.schema}.job set ${assignments}`);
}

async function factsOf(store: JobStore, id: string) {
  const { headers, levels, meta, runMeta } = (await store.job(id))!;
  return { headers, levels, meta, runMeta };
}

async function scheduledIds(store: JobStore): Promise<string[]> {
  return (await store.browse({ schedule: SCHEDULE.key }, { limit: 10 })).rows.map(({ id }) => id);
}

const writesHeaders: Test = async (store, harness) => {
  const keyed: NewJob = { ...TICK, dedupe: { key: 'one', onConflict: 'replace' } };
  await store.enqueue([{ ...JOB, dedupe: keyed.dedupe! }]);
  for (const jobs of [[keyed], [TICK], [TICK, TICK], [TICK, { ...TICK, delayMs: 1000 }]]) await store.enqueue(jobs);
  await store.commit({ writes: [{ namespace: 'ticks', key: 'one', value: '', jobs: [TICK] }] });
  const { transaction, commit } = await harness.begin();
  for (const jobs of [[TICK], [{ ...TICK, dedupe: { key: 'two' } }], [TICK, TICK]]) {
    await (store as JobStore<unknown>).enqueue(jobs, { transaction });
  }
  await commit();
  const rows = (await harness.query(`select headers from ${harness.schema}.job`)) as { headers: string }[];
  expect(rows.map(({ headers }) => JSON.parse(headers))).toEqual(Array(11).fill(TICK_HEADERS));
};

const readsEarlierJob: Test = async (store, harness) => {
  const [job] = await store.enqueue([TICK]);
  await updateJobs(harness, NO_FACTS);
  const facts = { headers: TICK.headers, levels: UNRECORDED_LEVELS, meta: TICK.meta };
  expect(await factsOf(store, job!.id)).toEqual(facts);
  expect(await store.claim(CLAIM)).toMatchObject([facts]);
  const clone = await store.clone(job!.id, BY);
  expect(await factsOf(store, clone!.id)).toEqual({ ...facts, meta: { retryForMs: 5000, schedule: SCHEDULE } });
  const [row] = await harness.query(`select headers from ${harness.schema}.job where cloned_from is not null`);
  const { 'holdfast-schedule-id': _, ...cloned } = TICK_HEADERS;
  expect(JSON.parse((row as { headers: string }).headers)).toEqual(cloned);
};

const findsTicks: Test = async (store, harness) => {
  const [earlier] = await store.enqueue([TICK]);
  await updateJobs(harness, NO_FACTS);
  const [current] = await store.enqueue([TICK, JOB]);
  await updateJobs(harness, 'headers = null where meta is not null');
  expect(await scheduledIds(store)).toEqual([current!.id, earlier!.id]);
  expect((await store.browse({ text: 'nightly' }, { limit: 10 })).rows).toEqual([]);
};

function ignoresReplaced(replacement: string, expected: object): Test {
  return async (store, harness) => {
    const [job] = await store.enqueue([{ ...TICK, dedupe: { key: 'one', onConflict: 'debounce' }, delayMs: 1 }]);
    await store.runNow({ ids: [job!.id] }, BY);
    await updateJobs(harness, replacement);
    expect(await factsOf(store, job!.id)).toEqual({ levels: UNRECORDED_LEVELS, ...expected });
    const { headers, levels, meta } = (await store.claim({ ...CLAIM, waitMs: 5000 }))[0]!;
    expect({ headers, levels, meta }).toEqual({ levels: UNRECORDED_LEVELS, ...expected });
  };
}

const ignoresRunMeta: Test = async (store, harness) => {
  const [job] = await store.enqueue([JOB]);
  const { id } = job!;
  await updateJobs(harness, `${NO_FACTS}, enqueued_at_ms = enqueued_at_ms - 1000`);
  const claimWith = async (runMeta: object) => {
    const [lease] = await store.claim(CLAIM);
    await store.note([{ id, token: lease!.token, runMeta }]);
    expect((await factsOf(store, id)).runMeta).toEqual(runMeta);
    return lease!;
  };
  const { token } = await claimWith({ lastChanceAttempt: 1 });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ id, token, error: { class: 'Error', message: 'failed' }, then: 'dead' }]);
  await store.redrive({ ids: [id] }, BY);
  const { maxAttempts } = (await store.job(id))!;
  await updateJobs(harness, `run_meta = '{"attemptLimit":{"maxAttempts":99}}', run_max_attempts = 99`);
  expect(await store.job(id)).toMatchObject({ maxAttempts });
  expect((await factsOf(store, id)).runMeta).toBeUndefined();
  const lease = await claimWith({ progressAttempt: 1 });
  expect(lease.runMeta).toBeUndefined();
  await store.release([{ id, token: lease.token }]);
  await harness.query(`delete from ${harness.schema}.act`);
  await updateJobs(harness, 'enqueued_at_ms = enqueued_at_ms + 60000');
  expect((await factsOf(store, id)).runMeta).toBeUndefined();
};

const readsEarlierError: Test = async (store, harness) => {
  await store.enqueue([JOB]);
  const { id, token } = (await store.claim(CLAIM))[0]!;
  const error = { class: 'Error', message: 'failed', stack: 'Error: failed\nerror codes: status 503' };
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ id, token, error, then: 'dead' }]);
  expect((await store.job(id))!.attemptLog[0]!.error).toEqual(error);
  await harness.query(`update ${harness.schema}.attempt set error_details = null`);
  expect((await store.job(id))!.attemptLog[0]!.error).toEqual({ ...error, stack: 'Error: failed', status: 503 });
};

const TESTS: Readonly<Record<string, Test>> = {
  'every way to store a job writes the headers that 0.5.0 reads': writesHeaders,
  'reads and clones the facts in the headers of an earlier job': readsEarlierJob,
  "finds a schedule's jobs by their meta, and earlier ones by their header": findsTicks,
  'ignores the facts of a job that 0.5.0 has replaced': ignoresReplaced('enqueued_at_ms = enqueued_at_ms + 1', {
    headers: TICK.headers,
    meta: TICK.meta,
  }),
  'ignores them if it was replaced with other headers in the same millisecond': ignoresReplaced(
    `headers = '{"holdfast-retry-for":"7000"}'`,
    { meta: { retryForMs: 7000 } },
  ),
  'ignores them if it was replaced with another option in the same millisecond': ignoresReplaced('max_attempts = 3', {
    headers: TICK.headers,
    meta: TICK.meta,
  }),
  'ignores the runMeta of a job that 0.5.0 has redriven or replaced': ignoresRunMeta,
  'reads the end of a stack only in an error without details': readsEarlierError,
};

/** Tests the rows that release 0.5.0 writes and reads. Updates of the tables stand for its statements. */
export function exerciseEarlierRows(
  databaseTest: (name: string, test: (harness: Harness) => Promise<void>) => void,
): void {
  for (const [name, test] of Object.entries(TESTS)) {
    databaseTest(name, async (harness) => test(await harness.open(), harness));
  }
}

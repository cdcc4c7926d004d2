import type { Enqueued, EnqueueOptions, JobStore, NewJob } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import { findInconsistencies } from '../table-checks.js';
import type { ReadableHarness } from './concurrent-calls.js';
import type { HarnessOpenOptions } from './harness.js';

type Harness = ReadableHarness<unknown>;
type DatabaseTest = (name: string, test: (harness: Harness) => Promise<void>) => void;
type Call = readonly [jobs: NewJob[], options?: Pick<EnqueueOptions, 'requestId'>];

const HOUR_MS = 3_600_000;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: HOUR_MS, worker: 'one' };
const BY = { actor: 'olga' };
const CONFLICTS = ['keep', 'replace', 'runOnceMore'] as const;

/** The ways to make a call, by what it has to lock. */
const CALLS = {
  nothing: (name: string): Call => [[{ ...JOB, name }]],
  'a request id': (name: string): Call => [[{ ...JOB, name }], { requestId: name }],
  'a dedupe key': (name: string): Call => [[{ ...JOB, name, dedupe: { key: name } }]],
};

/** @param port The default port, for URLs without one. */
export function exerciseGroupCommit(databaseTest: DatabaseTest, port: number): void {
  const seed = chooseSeed();
  for (const [lock, call] of Object.entries(CALLS)) {
    databaseTest(`concurrent calls that lock ${lock} share one commit`, (harness) => shareCommit(harness, call));
    databaseTest(`a call that locks ${lock} and is rejected by the database fails alone`, (harness) =>
      failAlone(harness, call),
    );
    databaseTest(`a cut group of calls that lock ${lock} reports the right outcome to each`, (harness) =>
      cutGroup(harness, call, port),
    );
  }
  for (const lock of ['a request id', 'a dedupe key'] as const) {
    for (const connectionsMax of [1, 4]) {
      databaseTest(`${lock} in an open transaction delays only its own calls (pool of ${connectionsMax})`, (harness) =>
        passLocked(harness, CALLS[lock], connectionsMax),
      );
    }
  }
  databaseTest(`concurrent calls get the results of consecutive calls (HOLDFAST_SEED=${seed})`, (harness) =>
    matchConsecutive(harness, new SeededRandom(seed)),
  );
  databaseTest('stores that race for the same request ids and keys store each job once', raceStores);
  databaseTest('calls for a locked key take effect in call order', keepOrder);
  databaseTest('a call is rejected if its key stays locked for callTimeoutMs', timeOut);
  databaseTest('a group does not wait for a dedupe window that an uncommitted ack has written', passWindow);
  databaseTest('close() waits for the calls that were accepted', closeAfterCalls);
}

/** Opens a store that does not sweep and knows the queue. */
async function opened(harness: Harness, options: HarnessOpenOptions = {}) {
  const store = await harness.open(options);
  await store.sweepNow();
  await store.pause(JOB.queue, BY);
  await store.resume(JOB.queue, BY);
  return store;
}

function names(count: number, prefix = 'job'): string[] {
  return Array.from({ length: count }, (_, index) => `${prefix} ${index}`);
}

async function countOf(harness: Harness, what = '*'): Promise<number> {
  const [row] = await harness.query<{ n: unknown }>(`select count(${what}) as n from ${harness.schema}.ready`);
  return Number(row?.n);
}

async function shareCommit(harness: Harness, call: (name: string) => Call): Promise<void> {
  // The queue is new, so the calls also share its creation.
  const store = await harness.open();
  const results = await Promise.all(names(100).map((name) => store.enqueue(...call(name))));
  expect(await countOf(harness, 'distinct changed_in')).toBe(1);
  const jobs = await Promise.all(results.flat().map(({ id }) => store.job(id)));
  expect(jobs.map((job) => job?.name)).toEqual(names(100));
}

async function failAlone(harness: Harness, call: (name: string) => Call): Promise<void> {
  const store = await opened(harness);
  await harness.query(`alter table ${harness.schema}.job add constraint no_bad check (name <> 'bad')`);
  const calls = names(20).map(call);
  calls[7]?.[0].push({ ...JOB, name: 'bad' });
  const settled = await Promise.allSettled(calls.map((each) => store.enqueue(...each)));
  await harness.query(`alter table ${harness.schema}.job drop constraint no_bad`);
  expect(settled.map(({ status }) => status)).toEqual(
    calls.map((_, index) => (index === 7 ? 'rejected' : 'fulfilled')),
  );
  expect(settled[7]).toMatchObject({ reason: { code: 'STORE_FAILED', outcome: 'rejected' } });
  expect(await countOf(harness)).toBe(19);
}

/** Where to cut responses of a given total length. */
const CUT_POSITIONS = [
  ...[0, 0.3, 0.6, 0.9].map((fraction) => (bytes: number) => Math.floor(fraction * bytes)),
  // The response to the commit comes last, except on MySQL, where one more response of 11 bytes follows it.
  ...[5, 16].map((lostBytes) => (bytes: number) => bytes - lostBytes),
];

async function cutGroup(harness: Harness, call: (name: string) => Call, port: number): Promise<void> {
  const { proxy, url } = await TcpProxy.before(harness.url, port);
  const store = await opened(harness, { connectionString: url, session: false, connectionsMax: 1 });
  let groups = 0;
  const outcomes = async () => {
    const calls = names(10, `group ${100 + groups++}`).map((name) => store.enqueue(...call(name)));
    const settled = await Promise.allSettled(calls);
    return [...new Set(settled.map((one) => (one.status === 'fulfilled' ? 'stored' : one.reason.outcome)))].join();
  };
  const seen = new Set<string>();
  try {
    for (const cutOf of CUT_POSITIONS) {
      // The first group after a cut also connects, so its byte count is not typical.
      for (let warm = 0; warm < 2; warm++) await outcomes();
      const { carried } = await proxy.during(outcomes);
      const before = await countOf(harness);
      const afterBytes = cutOf(carried.toClient);
      const { settled } = await proxy.during(outcomes, { direction: 'toClient', afterBytes, resets: false });
      const outcome = settled.status === 'fulfilled' ? settled.value : '';
      const allowed = { rejected: [0], unknown: [0, 10], stored: [10] }[outcome] ?? [];
      expect(allowed, `${outcome} at byte ${afterBytes}`).toContain((await countOf(harness)) - before);
      seen.add(outcome);
    }
    expect(seen).toContain('unknown');
  } finally {
    await store.close();
    await proxy.close();
  }
}

/** More names are locked than the pool has connections. */
async function passLocked(harness: Harness, call: (name: string) => Call, connectionsMax: number): Promise<void> {
  const store = await opened(harness, { connectionsMax });
  const { transaction, commit } = await harness.begin();
  const held: Enqueued[] = [];
  for (const [jobs, options] of names(6, 'locked').map(call)) {
    held.push(...(await store.enqueue(jobs, { ...options, transaction })));
  }
  const settled = vi.fn();
  const waiting = names(6, 'locked').map((name) => store.enqueue(...call(name)).finally(settled));
  // The first round shares a group with the waiting calls. During the later ones, those poll or wait for their locks.
  for (const round of names(30, 'round'))
    await Promise.all(names(2, round).map((name) => store.enqueue(...call(name))));
  expect(settled).not.toHaveBeenCalled();
  await commit();
  expect((await Promise.all(waiting)).flat().map(({ id }) => id)).toEqual(held.map(({ id }) => id));
  expect(await countOf(harness)).toBe(66);
}

/** Few keys and request ids, so that most calls collide. Half of the repeated requests have different jobs. */
function randomCall(random: SeededRandom, queue: string): Call {
  const job = (each: SeededRandom): NewJob => ({
    ...{ queue, name: 'send', payload: String(each.below(1000)), delayMs: each.below(2) * HOUR_MS },
    ...(each.chance(0.7) ? { dedupe: { key: `key ${each.below(12)}`, onConflict: CONFLICTS[each.below(3)]! } } : {}),
  });
  const jobs = (each: SeededRandom) => Array.from({ length: 1 + each.below(3) }, () => job(each));
  if (random.chance(0.5)) return [jobs(random)];
  const request = random.below(12);
  return [jobs(random.chance(0.5) ? new SeededRandom(request) : random), { requestId: `${queue} ${request}` }];
}

/** Describes the results and the stored jobs, with ids replaced by their order of appearance. */
async function described(store: JobStore<unknown>, settled: readonly PromiseSettledResult<Enqueued[]>[]) {
  const ids = [...new Set(settled.flatMap((one) => (one.status === 'fulfilled' ? one.value.map(({ id }) => id) : [])))];
  const results = settled.map((one) =>
    one.status === 'fulfilled' ? one.value.map((job) => ({ ...job, id: ids.indexOf(job.id) })) : one.reason.code,
  );
  const jobs = await Promise.all(ids.map((id) => store.job(id)));
  return { results, jobs: jobs.map((job) => [job?.state, job?.payload]) };
}

async function matchConsecutive(harness: Harness, random: SeededRandom): Promise<void> {
  const store = await opened(harness);
  const seed = random.below(2 ** 30);
  const run = async (queue: string, isConcurrent: boolean) => {
    await store.enqueue(names(6, 'key').map((key) => ({ ...JOB, queue, dedupe: { key, forMs: HOUR_MS } })));
    // Two keys are in a window, two are leased and two are waiting.
    await store.ack((await store.claim({ ...CLAIM, queues: [queue], limit: 4 })).slice(2));
    const calls = new SeededRandom(seed);
    const results: Promise<Enqueued[]>[] = [];
    for (let count = 0; count < 60; count++) {
      results.push(store.enqueue(...randomCall(calls, queue)));
      if (!isConcurrent) await Promise.allSettled(results);
    }
    return described(store, await Promise.allSettled(results));
  };
  expect(await run('concurrent', true)).toEqual(await run('consecutive', false));
  expect(await findInconsistencies(harness)).toEqual([]);
}

async function raceStores(harness: Harness): Promise<void> {
  const stores = [await opened(harness), await opened(harness), await opened(harness)];
  const calls = [...names(300, 'request').map(CALLS['a request id']), ...names(300, 'key').map(CALLS['a dedupe key'])];
  const ids = await Promise.all(
    stores.map((store) => Promise.all(calls.map(async (call) => (await store.enqueue(...call))[0]?.id))),
  );
  expect(ids).toEqual([ids[0], ids[0], ids[0]]);
  expect(await countOf(harness)).toBe(calls.length);
}

async function keepOrder(harness: Harness): Promise<void> {
  const store = await opened(harness);
  const version = (payload: string): NewJob[] => [{ ...JOB, payload, dedupe: { key: 'one', onConflict: 'replace' } }];
  const { transaction, rollback } = await harness.begin();
  await store.enqueue(version('0'), { transaction });
  const calls = [store.enqueue(version('1')), store.enqueue(version('2'))];
  await store.enqueue([JOB]);
  calls.push(store.enqueue(version('3')));
  await rollback();
  calls.push(store.enqueue(version('4')));
  const results = (await Promise.all(calls)).flat();
  expect(results.map(({ outcome }) => outcome)).toEqual(['created', 'replaced', 'replaced', 'replaced']);
  expect(await store.job(results[0]?.id ?? '')).toMatchObject({ payload: '4' });
}

async function timeOut(harness: Harness): Promise<void> {
  const store = await opened(harness, { callTimeoutMs: 1000, connectionsMax: 1 });
  const [jobs] = CALLS['a dedupe key']('locked');
  const { transaction, rollback } = await harness.begin();
  await store.enqueue(jobs, { transaction });
  const reason = { outcome: 'rejected', message: expect.stringContaining('callTimeoutMs') };
  expect(await Promise.allSettled([store.enqueue(jobs), store.enqueue(jobs)])).toMatchObject([{ reason }, { reason }]);
  await rollback();
  expect(await countOf(harness)).toBe(0);
}

async function passWindow(harness: Harness): Promise<void> {
  const store = await opened(harness);
  const jobs: NewJob[] = [{ ...JOB, dedupe: { key: 'one', forMs: HOUR_MS, onConflict: 'runOnceMore' } }];
  await store.enqueue(jobs);
  const first = await store.claim(CLAIM);
  await store.enqueue(jobs);
  await store.ack(first);
  const { transaction, commit } = await harness.begin();
  await store.ack(await store.claim(CLAIM), { transaction });
  const results = await Promise.all([store.enqueue(jobs), store.enqueue([JOB])]);
  expect(results.flat().map(({ outcome }) => outcome)).toEqual(['created', 'created']);
  await commit();
}

async function closeAfterCalls(harness: Harness): Promise<void> {
  const store = await opened(harness);
  const calls = names(1000).map((name) => store.enqueue(...CALLS['a request id'](name)));
  await store.close();
  expect(await countOf(harness)).toBe(1000);
  expect(await Promise.all(calls)).toHaveLength(1000);
}

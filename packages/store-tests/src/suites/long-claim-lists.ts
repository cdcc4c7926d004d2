import type { JobStore, NewJob } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect } from 'vitest';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';
import { startWaitingClaim } from './waiting-claim.js';

type Harness = SqlStoreHarness<unknown>;

const QUEUES = Array.from({ length: 200 }, (_, index) => `queue ${index}`);
const NAMES = Array.from({ length: 2000 }, (_, index) => `name ${index}`);
const CLAIM = { queues: QUEUES, limit: 5, leaseMs: 3_600_000, worker: 'one' };
const JOB = { queue: 'queue 0', name: 'name 0', payload: '{}' };
const BY = { actor: 'olga' };

/** Tests claims whose queues or names are so many that the store narrows them first. */
export function exerciseLongClaimLists(databaseTest: DatabaseTest<unknown>): void {
  const seed = chooseSeed();
  for (const queues of [QUEUES, QUEUES.slice(0, 2)]) {
    databaseTest(`claims on ${queues.length} queues and many names keep the order (HOLDFAST_SEED=${seed})`, (harness) =>
      keepOrder(harness, queues, new SeededRandom(seed)),
    );
  }
  databaseTest('a claim on many queues finds the jobs of another process', findOthers);
  databaseTest('a claim on many queues follows pauses', followPauses);
  databaseTest('a claim on many names finds a job behind those that it does not handle', passUnhandled);
  databaseTest('concurrent claims on many queues take each job once', drainConcurrently);
}

/** A second store takes some of the jobs, which outdates what the first one knows. */
async function keepOrder(harness: Harness, queues: readonly string[], random: SeededRandom): Promise<void> {
  const [store, other] = [await harness.open(), await harness.open()];
  const waiting: { id: string; priority: number }[] = [];
  const newJob = (): NewJob => {
    const name = random.chance(0.2) ? 'unhandled' : NAMES[random.below(NAMES.length)]!;
    return { ...JOB, queue: queues[random.below(queues.length)]!, name, priority: random.below(5) };
  };
  for (let round = 0; round < 30; round++) {
    const jobs = Array.from({ length: round === 0 ? 150 : random.below(5) }, newJob);
    for (const [index, { id }] of (await store.enqueue(jobs)).entries()) {
      const { name, priority = 0 } = jobs[index]!;
      if (name !== 'unhandled') waiting.push({ id, priority });
    }
    waiting.sort((one, another) => one.priority - another.priority);
    // The second store is not told of the new jobs in time, so it names fewer queues than would be narrowed.
    const stolen = await other.claim({ ...CLAIM, queues: queues.slice(0, 60), names: NAMES, limit: 1 });
    for (const job of stolen) waiting.splice(waiting.map(({ id }) => id).indexOf(job.id), 1);
    const claimed = await store.claim({ ...CLAIM, queues, names: NAMES });
    expect(claimed.map(({ id }) => id)).toEqual(waiting.splice(0, CLAIM.limit).map(({ id }) => id));
  }
}

async function findOthers(harness: Harness): Promise<void> {
  const [store, other] = [await harness.open({ pollMs: 50 }), await harness.open({ session: false })];
  expect(await store.claim(CLAIM)).toEqual([]);
  await other.enqueue([JOB]);
  expect(await store.claim(CLAIM)).toHaveLength(1);
  const waiting = await startWaitingClaim(store, { ...CLAIM, waitMs: 20_000 });
  await other.enqueue([{ ...JOB, queue: 'queue 7' }]);
  expect(await waiting.jobs).toMatchObject([{ queue: 'queue 7' }]);
}

async function followPauses(harness: Harness): Promise<void> {
  const store = await harness.open();
  await store.enqueue([JOB, JOB, { ...JOB, queue: 'queue 1' }, { ...JOB, queue: 'queue 1' }]);
  const next = async () => (await store.claim({ ...CLAIM, limit: 1 }))[0]?.queue;
  expect(await next()).toBe('queue 0');
  await store.pause('queue 0', BY);
  expect(await next()).toBe('queue 1');
  await store.resume('queue 0', BY);
  expect(await next()).toBe('queue 0');
}

async function passUnhandled(harness: Harness): Promise<void> {
  const store = await harness.open();
  await store.enqueue([...Array.from({ length: 100 }, () => ({ ...JOB, name: 'unhandled' })), JOB]);
  expect(await store.claim({ ...CLAIM, queues: [JOB.queue], names: NAMES })).toMatchObject([{ name: JOB.name }]);
}

async function drainConcurrently(harness: Harness): Promise<void> {
  const stores = [await harness.open(), await harness.open()];
  const enqueued = await stores[0]!.enqueue(QUEUES.map((queue) => ({ ...JOB, queue })));
  const ids: string[] = [];
  const drain = async (store: JobStore<unknown>) => {
    for (let jobs = await store.claim(CLAIM); jobs.length > 0; jobs = await store.claim(CLAIM)) {
      ids.push(...jobs.map(({ id }) => id));
    }
  };
  await Promise.all([...stores, ...stores].map(drain));
  expect(ids.sort()).toEqual(enqueued.map(({ id }) => id).sort());
}

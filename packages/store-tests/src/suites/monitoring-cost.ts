import type { JobStore, NewJob } from '@holdfast/contract';
import { errorKind } from '@holdfast/contract/internal';
import { Queue } from '@holdfast/core';
import { findStalledJob, Operator } from '@holdfast/core/internal/operator';
import { expect } from 'vitest';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';
import { openCounted } from './round-trips.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

function add(store: JobStore, length: number, fields: (index: number) => Partial<NewJob> = () => ({})) {
  return store.enqueue(Array.from({ length }, (_, index) => ({ ...JOB, ...fields(index) })));
}

async function problemsAt(store: JobStore, nowMs: number) {
  const clock = { now: () => nowMs, monotonicMs: () => 0 };
  return new Operator({ store, clock, warn: expect.unreachable }).warnings.list();
}

/** A statement returns at most one page of jobs, so the round trips also bound the rows. */
export function exerciseMonitoringCost<Transaction>(databaseTest: DatabaseTest<Transaction>, port: number): void {
  databaseTest('the search for the oldest job does not grow with newer jobs or a paused group', async (harness) => {
    const { store, fewestTrips } = await openCounted(harness, port);
    const tripsWith = async (jobs: number) => {
      const queue = `beside ${jobs}`;
      const [{ id } = { id: '' }] = await add(store, 1, () => ({ queue }));
      await new Queue(queue, { store }).pauseGroup('paused');
      const paused = await add(store, jobs, () => ({ queue, group: 'paused' }));
      const oldAtMs = (await store.job(paused.at(-1)!.id))!.runAtMs;
      await add(store, jobs, () => ({ queue }));
      const [summary] = await store.queues([queue]);
      const trips = await fewestTrips(async () => {
        expect(await findStalledJob(store, summary!, oldAtMs)).toMatchObject({ jobs: [{ id }] });
        expect((await problemsAt(store, oldAtMs + 60_000)).items[0]?.text).toContain(id);
      });
      await store.pause(queue, { actor: 'ada' });
      return trips;
    };
    const few = await tripsWith(300);
    expect(await tripsWith(3000)).toBeLessThan(1.1 * few);
  });

  databaseTest('finds a job that starves behind more urgent jobs than a search reads', expectStarvingJobFound);

  databaseTest('the plan of an error group does not read its jobs', async (harness) => {
    const { store, fewestTrips } = await openCounted(harness, port);
    const tripsWith = async (limit: number) => {
      await add(store, limit);
      const jobs = await store.claim({ queues: [JOB.queue], limit, leaseMs: 600_000, worker: 'one' });
      const error = { class: `Error${limit}`, message: 'Down' };
      // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
      await store.fail(jobs.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
      const all = { errorFingerprint: errorKind(error).fingerprint };
      return fewestTrips(async () => expect((await store.plan({ all })).states).toEqual({ dead: limit }));
    };
    expect(await tripsWith(1000)).toBe(await tripsWith(100));
  });

  databaseTest('a check of 300 stalled queues takes about as many round trips as one of 30', async (harness) => {
    const { store, fewestTrips } = await openCounted(harness, port);
    const tripsWith = async (queues: number) => {
      await add(store, 3 * queues, (index) => ({ queue: `${Math.floor(index / 3)}`, name: `name ${index % 3}` }));
      const check = async () => expect((await problemsAt(store, Date.now() + 600_000)).total).toBe(queues);
      return fewestTrips(check, 2);
    };
    const few = await tripsWith(30);
    expect(await tripsWith(300)).toBeLessThan(Math.min(1000, 1.2 * few));
  });
}

async function expectStarvingJobFound(harness: SqlStoreHarness<unknown>): Promise<void> {
  const store = await harness.open();
  const [{ id } = { id: '' }] = await add(store, 1, () => ({ priority: 5 }));
  const { runAtMs } = (await store.job(id))!;
  const serverNowMs = async () => (await store.job((await add(store, 1, () => ({ queue: 'clock' })))[0]!.id))!.runAtMs;
  await expect.poll(serverNowMs).toBeGreaterThan(runAtMs);
  // Newer jobs come before it, after it, and at its own priority.
  await add(store, 1000, (index) => ({ priority: index % 10 }));
  await add(store, 10_000);
  const [summary] = await store.queues([JOB.queue]);
  expect(summary?.oldestReadyAtMs).toBe(runAtMs);
  // With the larger scan, the job is both near the front of the queue and the first of its priority.
  for (const scanMax of [100, 20_000]) {
    const page = { limit: 10, scanMax, examples: { dueByMs: runAtMs } };
    const { rows } = await store.browse({ queue: JOB.queue, state: 'ready' }, page);
    expect(rows.map((row) => row.id)).toEqual([id]);
  }
}

import type { JobStore, NewJob, RetentionOptions } from '@holdfast/contract';
import { LIMITS_NAMESPACE, limitKey } from '@holdfast/contract/internal';
import type { SqlStore } from '@holdfast/sql-store';
import { expect } from 'vitest';
import type { ReadableHarness } from './concurrent-calls.js';
import type { HarnessOpenOptions } from './harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '0123456789' };
const BY = { actor: 'olga' };
const STATES = ['completed', 'cancelled', 'dead'] as const;

type State = (typeof STATES)[number];
type Open = (options: HarnessOpenOptions) => Promise<SqlStore<unknown>>;
type RetentionTest = (harness: ReadableHarness<unknown>) => Promise<void>;

async function lease(store: JobStore, limit: number, fields: Partial<NewJob> = {}) {
  await store.enqueue(Array.from({ length: limit }, () => ({ ...JOB, ...fields })));
  return store.claim({ queues: [fields.queue ?? JOB.queue], limit, leaseMs: 600_000, worker: 'one' });
}

/** Ends up to 1,000 jobs, and returns their ids. A job has 10 bytes unless `fields` or `stepBytes` say otherwise. */
async function end(store: JobStore, state: State, count: number, fields: Partial<NewJob> = {}, stepBytes = 0) {
  const leases = (await lease(store, count, fields)).map(({ id, token }) => ({ id, token }));
  const ids = leases.map(({ id }) => id);
  if (stepBytes > 0) await store.note(leases.map((one) => ({ ...one, runMeta: { stepBytes } })));
  const error = { class: 'Error', message: 'Down' };
  if (state === 'completed') await store.ack(leases);
  else if (state === 'cancelled') await store.cancel({ ids }, BY);
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  else await store.fail(leases.map((one) => ({ ...one, error, then: 'dead' })));
  return ids;
}

/** Opens a store that sweeps only when it is asked to. */
async function openManual(open: Open, retention: RetentionOptions) {
  const store = await open({ retention, session: false, sweepMs: 60_000 });
  await store.sweepNow();
  return store;
}

function openIn(harness: ReadableHarness<unknown>, retention: RetentionOptions) {
  return openManual((options) => harness.open(options), retention);
}

async function keptAfterSweep(store: SqlStore<unknown>, state: State, queue = JOB.queue): Promise<number> {
  await store.sweepNow();
  return (await store.queues([queue]))[0]!.counts[state];
}

const TESTS: Readonly<Record<string, RetentionTest>> = {
  async 'by default keeps the newest 1,000 jobs of any size, and more while they fit in 64 MiB'(harness) {
    const store = await openIn(harness, {});
    await end(store, 'completed', 1000, {}, 49_990);
    await end(store, 'completed', 400, {}, 49_990);
    expect(await keptAfterSweep(store, 'completed')).toBe(1342);
    const keyed = { dedupe: { key: 'order', until: 'deleted' } } as const;
    const [id] = await end(store, 'completed', 1, keyed, 2 ** 27);
    expect(await keptAfterSweep(store, 'completed')).toBe(1000);
    expect(await store.enqueue([{ ...JOB, ...keyed }])).toMatchObject([{ id, outcome: 'duplicate' }]);
  },

  async 'a job whose steps exceed a chosen size holds no key'(harness) {
    const store = await openIn(harness, { completed: { bytes: 100 } });
    const keyed = { dedupe: { key: 'order', until: 'deleted' } } as const;
    await end(store, 'completed', 1, keyed, 91);
    expect(await store.enqueue([{ ...JOB, ...keyed }])).toMatchObject([{ outcome: 'created' }]);
  },

  async 'does not count the size of a job that an operator has removed'(harness) {
    const bounds = { bytes: 100 };
    const store = await openIn(harness, { completed: bounds, cancelled: bounds, dead: bounds });
    for (const state of STATES) {
      await end(store, state, 5);
      const ids = await end(store, state, 1, {}, 40);
      expect(await keptAfterSweep(store, state), state).toBe(6);
      await store.remove({ ids }, BY);
      await end(store, state, 4);
      expect(await keptAfterSweep(store, state), state).toBe(9);
      await end(store, state, 4);
      expect(await keptAfterSweep(store, state), state).toBe(10);
    }
  },

  async 'counts a job whose ack commits after a later one'(harness) {
    const store = await openIn(harness, { completed: { bytes: 100 } });
    await end(store, 'completed', 5);
    const late = await lease(store, 1, { payload: 'x'.repeat(40) });
    const { transaction, commit } = await harness.begin();
    await store.ack(late, { transaction });
    await end(store, 'completed', 5);
    expect(await keptAfterSweep(store, 'completed')).toBe(10);
    await commit();
    expect(await keptAfterSweep(store, 'completed')).toBe(7);
  },

  async 'notices within an hour that rows were changed by SQL'(harness) {
    const store = await openIn(harness, { completed: { bytes: 100 } });
    await end(store, 'completed', 10);
    await store.sweepNow();
    const { schema } = harness;
    await harness.query(`update ${schema}.job set payload_text = '', payload_size = 0`);
    const older = `replace(running_totals, '"countedAtMs":', '"countedAtMs":-')`;
    await harness.query(`update ${schema}.queue_count set running_totals = ${older}`);
    await end(store, 'completed', 10);
    expect(await keptAfterSweep(store, 'completed')).toBe(20);
  },

  async 'concurrent sweeps keep as many jobs as a single one'(harness) {
    const retention = { completed: { bytes: 3000 }, dead: { count: 300 } };
    const stores = [
      await openIn(harness, retention),
      await openIn(harness, retention),
      await openIn(harness, retention),
    ];
    for (const [round, store] of stores.entries()) {
      for (const state of ['completed', 'dead'] as const) await end(store, state, 600);
      await Promise.all(stores.map((one) => one.sweepNow()));
      await store.sweepNow();
      expect(await store.queues()).toMatchObject([
        { counts: { completed: 300, dead: 300 }, evictedDead: { count: 300 + 600 * round } },
      ]);
    }
  },

  async 'counts the dead jobs of groups once they stop holding them'(harness) {
    const store = await openIn(harness, { dead: { count: 2 } });
    const entry = { namespace: LIMITS_NAMESPACE, key: limitKey({ kind: 'groups', queue: JOB.queue }) };
    await store.commit({ writes: [{ ...entry, value: JSON.stringify({ declared: { ordered: true } }) }] });
    for (const group of ['a', 'b', 'c']) await end(store, 'dead', 1, { group });
    await end(store, 'dead', 3);
    expect(await keptAfterSweep(store, 'dead')).toBe(5);
    await store.commit({ writes: [{ ...entry, value: null }] });
    expect(await keptAfterSweep(store, 'dead')).toBe(2);
  },
};

/** Tests the running totals by which the SQL stores apply retention. */
export function exerciseRetention(databaseTest: (name: string, test: RetentionTest) => void): void {
  for (const [name, test] of Object.entries(TESTS)) databaseTest(name, test);
}

/**
 * Checks that a sweep does not read the jobs that it keeps, even in a process that has just started, and that a list
 * does not read those that other queues have kept since.
 * @param rowsRead how many rows the stores of `open` have read so far
 */
export async function expectRetainedJobsNotRead(open: Open, rowsRead: () => number): Promise<void> {
  const kept = 2000;
  const queues = {
    'by count': { completed: { count: kept, bytes: 2 ** 26 } },
    'by size': { completed: { bytes: 10 * kept } },
    'cancelled by size': { cancelled: { count: 2 * kept, bytes: 10 * kept } },
    'dead by count': { dead: { count: kept } },
    'within limits': { completed: { bytes: 2 ** 26 } },
  };
  const endInEach = async (store: JobStore, count: number) => {
    for (const [queue, bounds] of Object.entries(queues))
      await end(store, Object.keys(bounds)[0] as State, count, { queue });
  };
  const filler = await openManual(open, { queues });
  for (const count of [1000, 1000, 1]) await end(filler, 'completed', count, { queue: 'quiet' });
  const rowsOfList = async () => {
    const before = rowsRead();
    expect((await filler.browse({ queue: 'quiet', state: 'completed' }, { limit: 5 })).rows).toHaveLength(5);
    return rowsRead() - before;
  };
  const alone = await rowsOfList();
  expect(alone).toBeGreaterThan(0);
  for (let count = 0; count < kept; count += 1000) await endInEach(filler, 1000);
  await endInEach(filler, 1);
  await filler.sweepNow();
  for (let round = 0; round < 2; round++) {
    await endInEach(filler, 3);
    const before = rowsRead();
    await (await openManual(open, { queues })).close();
    expect(rowsRead() - before).toBeLessThan(kept);
  }
  const counts = (await filler.queues()).map(({ counts }) => counts.completed + counts.cancelled + counts.dead);
  expect(counts).toEqual([kept, kept, kept, kept, kept + 1, kept + 7]);
  expect(await rowsOfList()).toBeLessThan(alone + kept);
  await filler.close();
}

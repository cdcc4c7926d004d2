import type { LimitSettings, NewJob } from '@holdfast/contract';
import { LIMITS_NAMESPACE, realTime } from '@holdfast/contract/internal';
import { expect, onTestFinished, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], names: ['send'], limit: 2, leaseMs: 60_000, worker: 'one' };

/** The settings of each queue, by their key. */
const SETTINGS: Readonly<Record<string, LimitSettings['declared']>> = {
  'queue/concurrency': { concurrency: 1000 },
  'queue/rate': { rate: { max: 1000, perMs: 1000 } },
  'groups/groups': { concurrency: 1 },
  'groups/ordered': { ordered: true },
};

function jobsOf(count: number, fields: (index: number) => Partial<NewJob>): NewJob[] {
  return Array.from({ length: count }, (_, index) => ({ ...JOB, ...fields(index) }));
}

/** Opens a store that sends nothing unasked. */
export async function openCounted<Transaction>(harness: SqlStoreHarness<Transaction>, port: number, options = {}) {
  const { proxy, url } = await TcpProxy.before(harness.url, port);
  onTestFinished(() => proxy.close());
  const store = await harness.open({ connectionString: url, session: false, connectionsMax: 1, ...options });
  await store.sweepNow();
  /** The first calls also look up their queue and its settings. */
  const fewestTrips = async (call: (round: number) => Promise<unknown>, rounds = 4) => {
    const nowMs = realTime.monotonicMs();
    // A sweep checks for due work again whenever some time has passed, so a slow machine would count more trips.
    using _stoppedClock = vi.spyOn(realTime, 'monotonicMs').mockReturnValue(nowMs);
    const counts: number[] = [];
    for (let round = 0; round < rounds; round++) counts.push(await proxy.roundTrips(() => call(round)));
    return Math.min(...counts.slice(1));
  };
  return { store, fewestTrips };
}

/** Returns the round trips of each kind of enqueue, and of a claim on each kind of queue with a backlog. */
export async function countRoundTrips<Transaction>(harness: SqlStoreHarness<Transaction>, port: number) {
  const { store, fewestTrips } = await openCounted(harness, port);
  const counts: Record<string, number> = {
    enqueue: await fewestTrips(() => store.enqueue([JOB])),
    requestId: await fewestTrips((round) => store.enqueue([JOB], { requestId: `${round}` })),
    dedupeKey: await fewestTrips((round) => store.enqueue([{ ...JOB, dedupe: { key: `${round}` } }])),
    duplicate: await fewestTrips(() => store.enqueue([{ ...JOB, dedupe: { key: '0' } }])),
    claim: await fewestTrips(() => store.claim(CLAIM)),
  };
  for (const [key, declared] of Object.entries(SETTINGS)) {
    const [kind, queue = ''] = key.split('/');
    await store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key, value: JSON.stringify({ declared }) }] });
    await store.enqueue(jobsOf(20, (index) => ({ queue, ...(kind === 'groups' && { group: `${index % 10}` }) })));
    counts[queue] = await fewestTrips(async () =>
      expect(await store.claim({ ...CLAIM, queues: [queue] })).toHaveLength(2),
    );
  }
  return counts;
}

/** Tests claims and pages by name behind a backlog of another name. The dialects count the rows that they read. */
export function exerciseOtherNames<Transaction>(databaseTest: DatabaseTest<Transaction>, port: number): void {
  databaseTest('claims and pages by name keep their order across a backlog of another name', async (harness) => {
    const store = await harness.open();
    for (const [key, declared] of Object.entries(SETTINGS)) {
      await store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key, value: JSON.stringify({ declared }) }] });
    }
    // The gaps grow, so that claims find their jobs at the front, far behind it, or both.
    const nameOf = (index: number) => (Number.isInteger(Math.sqrt(index)) ? `own ${index % 2}` : 'other');
    for (const queue of ['plain', 'concurrency', 'rate', 'group']) {
      const all = await store.enqueue(
        jobsOf(400, (index) => ({ queue, name: nameOf(index), ...(queue === 'group' && { group: 'A' }) })),
      );
      const idsOf = (name: string) => all.filter((_, index) => nameOf(index).startsWith(name)).map(({ id }) => id);
      const { rows, total } = await store.browse({ queue, name: 'own 1', state: 'ready' }, { limit: 3 });
      expect([rows.map(({ id }) => id), total.value]).toEqual([idsOf('own 1').reverse().slice(0, 3), 10]);
      const expected = idsOf('own');
      for (const limit of [2, 3, 3, 1, 5, 10, 1]) {
        const jobs = await store.claim({ ...CLAIM, queues: [queue], names: ['own 1', 'own 0', 'own 1'], limit });
        expect(
          jobs.map(({ id }) => id),
          queue,
        ).toEqual(expected.splice(0, limit));
      }
    }
  });

  databaseTest('the round trips of a claim do not grow with the groups that have other names', async (harness) => {
    const { store, fewestTrips } = await openCounted(harness, port);
    const tripsBehind = async (groups: number) => {
      const queue = `behind ${groups}`;
      await store.enqueue(jobsOf(groups, (index) => ({ queue, name: 'other', group: `${index}` })));
      await store.enqueue(jobsOf(8, (index) => ({ queue, group: `own ${index}` })));
      return fewestTrips(async (round) => {
        const jobs = await store.claim({ ...CLAIM, queues: [queue] });
        expect(jobs.map(({ group }) => group)).toEqual([`own ${2 * round}`, `own ${2 * round + 1}`]);
      });
    };
    expect(await tripsBehind(900)).toBe(await tripsBehind(3));
  });
}

import { expect, vi } from 'vitest';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';
import { startWaitingClaim } from './waiting-claim.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };
const BY = { actor: 'olga' };
const WITHIN = { timeout: 15_000, interval: 20 };

/** The tests, by title. `notifies`: whether the database supports notifications between processes. */
const TESTS: Readonly<Record<string, (harness: SqlStoreHarness<unknown>, notifies: boolean) => Promise<void>>> = {
  async 'a waiting claim receives a job that another process makes ready'(harness, notifies) {
    // With notifications, polling is too slow to explain a wake-up. Without them, it is fast enough to keep the test
    // short.
    const pollMs = notifies ? 60_000 : 200;
    const [one, other] = [await harness.open({ pollMs }), await harness.open({ pollMs })];
    for (const make of [
      () => other.enqueue([JOB]),
      () => other.enqueue([{ ...JOB, delayMs: 300 }]),
      async () => {
        const [cloned] = (await other.browse({ queue: 'mail' }, { limit: 1 })).rows;
        await other.clone(cloned?.id ?? '', BY);
      },
    ]) {
      await one.enqueue([{ ...JOB, queue: 'known' }]);
      const waiting = await startWaitingClaim(one, { ...CLAIM, waitMs: 30_000 });
      await make();
      const jobs = await waiting.jobs;
      expect(jobs).toHaveLength(1);
      await one.ack(jobs.map(({ id, token }) => ({ id, token })));
    }
  },

  async 'a worker learns that another process has cancelled or settled its job'(harness, notifies) {
    const [worker, operator] = [await harness.open(), await harness.open()];
    await worker.enqueue([JOB, JOB]);
    const [cancelled, frozen] = (await worker.claim(CLAIM)).map(({ id, token }) => ({ id, token }));
    if (cancelled === undefined || frozen === undefined) throw new Error('Expected two jobs.');
    const reported: unknown[] = [];
    const stop = worker.onLeasesCancelled((leases) => reported.push(...leases));
    await operator.cancel({ ids: [cancelled.id] }, BY);
    if (notifies) await vi.waitFor(() => expect(reported).toEqual([cancelled]), WITHIN);
    stop();
    expect(await worker.extend([{ ...cancelled, leaseMs: 1000 }])).toEqual(['cancelled']);
    // A frozen worker's lease expires, another worker completes the job, and the first one resumes.
    await worker.extend([{ ...frozen, leaseMs: 100 }]);
    await vi.waitFor(async () => expect(await operator.leases(10)).toEqual([]), WITHIN);
    await operator.runNow({ ids: [frozen.id] }, BY);
    const [again] = await operator.claim(CLAIM);
    expect(again).toMatchObject({ id: frozen.id, attempt: 2 });
    expect(await operator.ack([{ id: frozen.id, token: again?.token ?? '' }])).toEqual(['ok']);
    const error = { class: 'E', message: 'late' };
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    expect(await worker.fail([{ ...frozen, error, then: 'dead' }])).toEqual(['stale']);
    expect(await worker.ack([frozen])).toEqual(['stale']);
    expect(await worker.job(frozen.id)).toMatchObject({ state: 'completed', attempts: 2 });
  },

  async 'each process receives the events of the others'(harness) {
    const [one, other] = [await harness.open(), await harness.open()];
    const stop = new AbortController();
    const seen: string[] = [];
    const listening = (async () => {
      const events = one.events({ kinds: ['completed', 'dead'], signal: stop.signal });
      for await (const { kind } of events) seen.push(kind);
    })();
    await one.enqueue([JOB, JOB]);
    const [first, second] = (await other.claim(CLAIM)).map(({ id, token }) => ({ id, token }));
    if (first === undefined || second === undefined) throw new Error('Expected two jobs.');
    await other.ack([first]);
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    await other.fail([{ ...second, error: { class: 'E', message: 'no' }, then: 'dead' }]);
    await vi.waitFor(() => expect(seen).toEqual(['completed', 'dead']), WITHIN);
    stop.abort();
    await listening;
  },

  async 'another process takes over the sweeps when the leader is gone'(harness) {
    const leader = await harness.open({ sweepMs: 100 });
    await vi.waitFor(async () => expect(await harness.leaders()).toBe(1), WITHIN);
    const next = await harness.open({ sweepMs: 100 });
    await leader.enqueue([JOB]);
    await next.claim({ ...CLAIM, leaseMs: 100 });
    await leader.abandon();
    await vi.waitFor(async () => expect(await next.leases(1)).toEqual([]), WITHIN);
  },

  async 'lists the workers of all processes, including one that crashed'(harness) {
    const [one, other] = [await harness.open(), await harness.open()];
    await one.enqueue([JOB, { ...JOB, queue: 'print' }]);
    await other.claim({ ...CLAIM, queues: ['print'], worker: 'gone' });
    await other.abandon();
    await one.claim({ ...CLAIM, worker: 'here', names: ['send'] });
    expect(await one.workers()).toMatchObject([
      { name: 'gone', queues: ['print'], busy: 1, free: 0, waiting: false },
      { name: 'here', queues: ['mail'], names: ['send'], busy: 1, waiting: false },
    ]);
    const next = await harness.open();
    await vi.waitFor(async () => {
      expect(await next.workers()).toMatchObject([{ name: 'gone' }, { name: 'here', names: ['send'], busy: 1 }]);
    }, WITHIN);
  },

  async 'sixteen claim loops in four processes never share a job, despite concurrent cancels'(harness) {
    const stores = await Promise.all([harness.open(), harness.open(), harness.open(), harness.open()]);
    const [first] = stores;
    if (first === undefined) throw new Error('Expected four stores.');
    const jobs = await first.enqueue(Array.from({ length: 400 }, (_, index) => ({ ...JOB, priority: index % 3 })));
    const tokens = new Set<string>();
    const acked: string[] = [];
    const loop = async (store: typeof first) => {
      for (let claimed = await store.claim(CLAIM); claimed.length > 0; claimed = await store.claim(CLAIM)) {
        for (const { token } of claimed) {
          expect(tokens).not.toContain(token);
          tokens.add(token);
        }
        const results = await store.ack(claimed.map(({ id, token }) => ({ id, token })));
        acked.push(...claimed.filter((_, index) => results[index] === 'ok').map(({ id }) => id));
      }
    };
    const cancels = jobs.filter((_, index) => index % 5 === 0).map(({ id }) => id);
    const cancelling = (async () => {
      let done = 0;
      for (let from = 0; from < cancels.length; from += 20) {
        done += (await first.cancel({ ids: cancels.slice(from, from + 20) }, BY)).done;
      }
      return done;
    })();
    await Promise.all([...stores, ...stores, ...stores, ...stores].map(loop));
    const cancelled = await cancelling;
    // Claims skip locked rows, so some jobs may be left.
    await loop(first);
    expect(new Set(acked).size).toBe(acked.length);
    expect(await first.queues()).toMatchObject([
      { counts: { ready: 0, leased: 0, completed: acked.length, cancelled } },
    ]);
    expect(acked.length + cancelled).toBe(jobs.length);
  },

  async 'works by polling alone when it has no session'(harness) {
    const [one, other] = [
      await harness.open({ session: false, pollMs: 100, sweepMs: 100 }),
      await harness.open({ session: false }),
    ];
    const waiting = one.claim({ ...CLAIM, leaseMs: 100, waitMs: 30_000 });
    const [enqueued] = await other.enqueue([{ ...JOB, delayMs: 200 }]);
    expect(await waiting).toMatchObject([{ id: enqueued?.id }]);
    await vi.waitFor(async () => expect(await one.leases(1)).toEqual([]), WITHIN);
  },
};

/** Tests several processes on one store. Each open store stands for a process. */
export function exerciseManyProcesses<Transaction>(
  databaseTest: DatabaseTest<Transaction>,
  { notifies }: { readonly notifies: boolean },
): void {
  for (const [name, test] of Object.entries(TESTS)) databaseTest(name, (harness) => test(harness, notifies));
}

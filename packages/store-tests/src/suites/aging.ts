import { expect } from 'vitest';
import type { DatabaseTest } from './harness.js';
import { openCounted } from './round-trips.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}', maxAttempts: null };
const CLAIM = { queues: ['mail'], limit: 100, leaseMs: 60_000, worker: 'one' };

/** Tests that costs do not grow with a job's attempts, or with queues that are no longer used. */
export function exerciseAging<Transaction>(databaseTest: DatabaseTest<Transaction>, port: number): void {
  databaseTest('a job keeps only its newest 100 attempts', async (harness) => {
    const store = await harness.open();
    const { id } = (await store.enqueue([JOB]))[0]!;
    for (let run = 1; run <= 104; run++) {
      const { token } = (await store.claim(CLAIM))[0]!;
      if (run <= 5) await store.note([{ id, token, progress: `${run}` }]);
      // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
      const failure = { id, token, then: { retryInMs: 0 }, error: { class: 'Error', message: 'failed' } };
      await (run % 2 === 0 ? store.release([{ id, token }]) : store.fail([failure]));
      if (run > 100) expect((await store.job(id))?.attemptLog).toHaveLength(100);
    }
    expect((await store.job(id))?.attemptLog[0]?.progress).toBe('5');
  });

  databaseTest('retention sends no statements for queues that have not changed', async (harness) => {
    const { store, fewestTrips } = await openCounted(harness, port, { retention: { completed: { bytes: 1000 } } });
    const sweep = (): Promise<number> => store.enqueue([JOB]).then(() => store.sweepNow());
    const alone = await fewestTrips(sweep);
    const queues = Array.from({ length: 30 }, (_, index) => `quiet ${index}`);
    await store.enqueue(queues.map((queue) => ({ ...JOB, queue })));
    await store.ack(await store.claim({ ...CLAIM, queues }));
    expect(await fewestTrips(sweep)).toBe(alone);
  });
}

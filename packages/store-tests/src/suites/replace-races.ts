import { expect } from 'vitest';
import type { DatabaseTest } from './harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' };
const BY = { actor: 'olga' };

export interface Transaction<Value, Result> {
  run(text: string, values: readonly Value[]): Promise<Result>;
}

/** Runs `meanwhile` before each of the transaction's statements that matches `before`. */
export function overtaken<Value, Result>(
  transaction: Transaction<Value, Result>,
  before: RegExp,
  meanwhile: () => Promise<void>,
): Transaction<Value, Result> {
  return {
    async run(text, values) {
      if (before.test(text)) await meanwhile();
      return transaction.run(text, values);
    },
  };
}

/**
 * Tests races between reading a dedupe key and replacing its job.
 * @param takesJob Matches the statement that locks a ready job in order to replace it.
 */
export function exerciseReplacing<Value, Result>(
  databaseTest: DatabaseTest<Transaction<Value, Result>>,
  takesJob: RegExp,
): void {
  databaseTest('does not replace a job that lost its key by being transferred away and back', async (harness) => {
    const store = await harness.open();
    const keyed = { ...JOB, dedupe: { key: 'report', onConflict: 'replace' } } as const;
    const id = (await store.enqueue([keyed]))[0]?.id ?? '';
    const { transaction, commit } = await harness.begin();
    const detour = ['other', 'mail'];
    const late = overtaken(transaction, takesJob, async () => {
      for (const queue of detour.splice(0)) await store.transfer({ ids: [id] }, queue, BY);
    });
    const [result] = await store.enqueue([{ ...keyed, payload: '{"new":true}' }], { transaction: late });
    await commit();
    expect(await store.enqueue([keyed])).toMatchObject([{ id: result?.id, outcome: 'replaced' }]);
    expect(await store.job(id)).toMatchObject({ queue: 'mail', state: 'ready', payload: '{}' });
  });

  databaseTest('finishes replacing many jobs even if a worker always claims the next one first', async (harness) => {
    const store = await harness.open();
    const jobs = Array.from({ length: 51 }, (_, key) => ({
      ...JOB,
      dedupe: { key: `${key}`, onConflict: 'replace' as const },
    }));
    await store.enqueue(jobs);
    const late = overtaken((await harness.begin()).transaction, takesJob, async () => void (await store.claim(CLAIM)));
    expect(await store.enqueue(jobs, { transaction: late })).toMatchObject(
      jobs.map(() => ({ outcome: 'duplicate', state: 'leased' })),
    );
  });
}

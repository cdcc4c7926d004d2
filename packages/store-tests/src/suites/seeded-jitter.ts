import { createHash } from 'node:crypto';
import type { JobStore } from '@holdfast/contract';
import { expect } from 'vitest';

const BACKOFF = { kind: 'fixed', baseMs: 3_600_000, maxMs: 3_600_000, jitter: 'full' } as const;

/** Checks that the first retry delays of an empty store depend only on HOLDFAST_SEED. */
export async function checkSeededJitter(store: JobStore<unknown>): Promise<void> {
  for (let draw = 1; draw <= 3; draw++) {
    const queue = `queue ${draw}`;
    await store.enqueue([{ queue, name: 'send', payload: '{}', backoff: BACKOFF }]);
    const { id, token } = (await store.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: 'one' }))[0]!;
    // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
    await store.fail([{ id, token, then: 'backoff', error: { class: 'Error', message: 'failed' } }]);
    const { runAtMs, attemptLog } = (await store.job(id))!;
    const hash = createHash('sha256').update(`${process.env.HOLDFAST_SEED} ${draw}`).digest();
    expect(runAtMs! - attemptLog[0]!.endedAtMs!).toBe(Math.round((hash.readUInt32BE() / 2 ** 32) * BACKOFF.baseMs));
  }
}

import type { NewJob } from '@holdfast/contract';
import type { SqlStore } from '@holdfast/sql-store';
import { expect } from 'vitest';
import type { SqlStoreHarness } from './harness.js';
import { overtaken, type Transaction } from './replace-races.js';

const START_MS = 1_800_000_000_000;
const HOUR_MS = 3_600_000;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 10 * HOUR_MS, worker: 'one' };
const KEYS: Record<string, NonNullable<NewJob['dedupe']>> = {
  'a dedupe key': { key: 'report' },
  'a business key': { key: 'report', until: 'deleted' },
  'a debounce key': { key: 'report', onConflict: 'debounce' },
};

/** A store with a virtual clock and no automatic sweeps. */
interface TimedStore<Handle> {
  readonly store: SqlStore<Handle>;
  readonly setTime: (nowMs: number) => Promise<unknown>;
}

interface ExpiringKeysSuite<Harness, Handle> {
  readonly databaseTest: (name: string, test: (harness: Harness) => Promise<void>) => void;
  readonly openAt: (harness: Harness, startMs: number) => Promise<TimedStore<Handle>>;
  /** Matches the statement that locks an expired ready job. */
  readonly locksJob: RegExp;
}

/** Tests races between a call that finds the holder of a key expired, and a claim that read the clock before that. */
export function exerciseExpiringKeys<Harness extends SqlStoreHarness<Transaction<Value, Result>>, Value, Result>({
  databaseTest,
  openAt,
  locksJob,
}: ExpiringKeysSuite<Harness, Transaction<Value, Result>>): void {
  const open = async (harness: Harness) => {
    const timed = await openAt(harness, START_MS);
    await timed.store.sweepNow();
    return timed;
  };

  for (const [kind, dedupe] of Object.entries(KEYS)) {
    databaseTest(`a slow claim does not start an expired job after another has taken ${kind}`, async (harness) => {
      const { store, setTime } = await open(harness);
      await store.enqueue([{ ...JOB, dedupe, expiresInMs: HOUR_MS }]);
      const [next] = await afterExpiry(setTime, () => store.enqueue([{ ...JOB, dedupe }]));
      expect(next).toMatchObject({ outcome: 'created' });
      expect(await store.claim(CLAIM)).toMatchObject([{ id: next!.id }]);
    });

    databaseTest(`a job keeps ${kind} if a slow claim starts it during an enqueue`, async (harness) => {
      const { store, setTime } = await open(harness);
      const [first] = await store.enqueue([{ ...JOB, dedupe, expiresInMs: HOUR_MS }]);
      const { transaction, commit } = await harness.begin();
      const started: string[] = [];
      const late = overtaken(transaction, locksJob, async () => {
        await setTime(START_MS + 1);
        started.push(...(await store.claim(CLAIM)).map(({ id }) => id));
      });
      const [next] = await afterExpiry(setTime, () => store.enqueue([{ ...JOB, dedupe }], { transaction: late }));
      await commit();
      expect(started).toEqual([first!.id]);
      expect(next).toMatchObject(
        dedupe.onConflict === 'debounce' ? { state: 'scheduled' } : { id: first!.id, outcome: 'duplicate' },
      );
      expect(await store.claim(CLAIM)).toEqual([]);
    });
  }

  databaseTest('a slow claim does not start an expired job after a retry has taken its key', async (harness) =>
    besideRetry(await open(harness)),
  );
  databaseTest('a slow claim does not start an expired job after a correction has taken its key', async (harness) =>
    besideCorrection(await open(harness)),
  );
}

/** Runs `call` past the expiry, and sets the clock back. The next claim is then like one that began before the call. */
async function afterExpiry<Outcome>(
  setTime: TimedStore<never>['setTime'],
  call: () => Promise<Outcome>,
): Promise<Outcome> {
  await setTime(START_MS + 2 * HOUR_MS);
  return call().finally(() => setTime(START_MS + 1));
}

async function besideRetry<Handle>({ store, setTime }: TimedStore<Handle>): Promise<void> {
  await store.enqueue([{ ...JOB, dedupe: { key: 'report', onConflict: 'debounce' } }]);
  const { id, token } = (await store.claim(CLAIM))[0]!;
  // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
  await store.fail([{ id, token, then: 'dead', error: { class: 'Error', message: 'no' } }]);
  await store.enqueue([{ ...JOB, dedupe: { key: 'report' }, expiresInMs: HOUR_MS }]);
  expect(await afterExpiry(setTime, () => store.redrive({ ids: [id] }, { actor: 'olga' }))).toMatchObject({ done: 1 });
  expect(await store.claim(CLAIM)).toMatchObject([{ id }]);
}

async function besideCorrection<Handle>({ store, setTime }: TimedStore<Handle>): Promise<void> {
  const job = { ...JOB, dedupe: { key: 'report', onConflict: 'replace' } } as const;
  await store.enqueue([job]);
  const leases = await store.claim(CLAIM);
  await store.enqueue([{ ...job, payload: '"corrected"' }]);
  await store.enqueue([{ ...JOB, dedupe: { key: 'report', onConflict: 'runOnceMore' }, expiresInMs: HOUR_MS }]);
  await afterExpiry(setTime, () => store.release(leases));
  expect(await store.claim(CLAIM)).toMatchObject([{ payload: '"corrected"' }]);
}

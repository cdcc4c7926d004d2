import type { JobDetail } from '@holdfast/contract';
import { EngineHarness, type HarnessOptions, SHAPE } from '../engine-harness.js';

export const YEAR_MS = 365 * 86_400_000;
const RESULT = `{"sum":${'7'.repeat(90)}}`;
const ERROR = { class: 'RangeError', message: 'the parcel has no address', stack: 'at sort (parcels.js:12)' };

/**
 * Builds a store with jobs in every state, in segments that are mostly garbage. Compaction has not started, because no
 * timer has fired; `compact` runs it.
 */
export function stage(options: HarnessOptions = {}): EngineHarness {
  const harness = new EngineHarness({ segmentBytes: 2000, compactionStepJobs: 2, completedKept: 3, ...options });
  const twice = { ...SHAPE, maxAttempts: 2 };
  harness.enqueue({ payload: '"next year"', delayMs: YEAR_MS }, { payload: new Uint8Array([1, 2, 3]) });
  harness.enqueue({ shape: twice, payload: '"dies"' }, { payload: '"released"' }, { payload: '"redriven"' });
  harness.enqueue({ payload: '"completed"' }, { shape: { ...SHAPE, queue: 'idle', priority: 7 }, payload: '"ready"' });
  const [bytes, dies, released, redriven, completed] = harness.claim();
  harness.fail(dies!, 'backoff', ERROR);
  harness.fail(redriven!, 'dead', ERROR);
  harness.act('redrive', { ids: [harness.text(redriven!.id)] }, { actor: 'olga', reason: 'address found' });
  harness.release({ ...released!, delayMs: 500 });
  harness.ack({ ...completed!, result: RESULT });
  harness.fail(bytes!, { retryInMs: 700 }, ERROR);
  harness.clock.stall(1000);
  const again = harness.claim();
  harness.fail(again.find(({ id }) => id === dies!.id)!, 'dead', ERROR);
  for (let round = 0; round < 16; round++) {
    harness.enqueue(...Array.from({ length: 6 }, () => ({ shape: { ...SHAPE, queue: 'noise' }, payload: '"noise"' })));
    harness.ack(...harness.claim({ queues: ['noise'] }));
  }
  harness.pause('noise');
  const spare = { ...SHAPE, queue: 'acts' };
  harness.enqueue({ shape: spare, payload: '"may expire"', delayMs: YEAR_MS / 2, expiresInMs: YEAR_MS });
  const acted = harness.enqueue(
    ...Array.from({ length: 6 }, () => ({ shape: spare, payload: '"acted"', delayMs: YEAR_MS })),
  );
  const ids = (...places: number[]) => ({ ids: places.map((place) => harness.text(acted[place]!)) });
  harness.act('cancel', ids(0, 1), { actor: 'olga', reason: 'no longer wanted' });
  harness.act('runNow', ids(2));
  harness.act({ kind: 'reprioritise', priority: 3 }, ids(2, 3));
  harness.act('remove', ids(4));
  harness.act({ kind: 'transfer', queue: 'elsewhere' }, ids(5), { actor: 'olga', reason: 'too many here' });
  // Add enough garbage that compaction has to move all of the jobs above.
  for (let round = 0; round < 8; round++) {
    harness.enqueue({ shape: { ...SHAPE, queue: 'late' }, payload: `"${'late'.repeat(80)}"` });
    harness.ack(...harness.claim({ queues: ['late'] }));
  }
  // This enqueue syncs everything before it, so a later power failure can only lose compaction's writes.
  harness.enqueue({ payload: '"last"' });
  return harness;
}

/** Advances time until compaction is finished. The staged leases last longer than that. */
export function compact(harness: EngineHarness): void {
  for (let turn = 0; turn < 400 && harness.fatal.length === 0; turn++) harness.advance(2);
}

/** Returns everything observable about the queues and jobs, except record locations. */
export function allJobs(harness: EngineHarness): unknown[] {
  const rows: unknown[] = harness.engine
    .queues()
    .map(({ name, counts, retrying, paused }) => ({ name, counts, retrying, paused }));
  let cursor: string | undefined;
  do {
    const page = harness.engine.browse({}, cursor === undefined ? { limit: 200 } : { limit: 200, cursor });
    for (const { id } of page.rows) rows.push(canonical(harness.engine.job(id)!));
    cursor = page.next;
  } while (cursor !== undefined);
  return rows;
}

/** Omits the times at which an open ended a lease, since they differ between opens. */
function canonical({ record: _, updatedAtMs, runAtMs, lease, ...job }: JobDetail): unknown {
  const last = job.attemptLog.at(-1);
  const endedByOpen = last?.outcome === 'processEnded';
  const attemptLog = job.attemptLog.map(({ endedAtMs, ...attempt }) =>
    attempt.outcome === 'processEnded' ? attempt : { ...attempt, endedAtMs },
  );
  const times = endedByOpen ? {} : { updatedAtMs, runAtMs };
  return { ...job, ...times, attemptLog, ...(lease === undefined ? {} : { token: lease.token, worker: lease.worker }) };
}

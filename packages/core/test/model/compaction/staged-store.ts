import type { JobDetail } from '@holdfast/contract';
import { parseId } from '../../../src/identity.js';
import { EngineHarness, type HarnessOptions, SHAPE } from '../engine-harness.js';

export const YEAR_MS = 365 * 86_400_000;
const RESULT = `{"sum":${'7'.repeat(90)}}`;
const ERROR = { class: 'RangeError', message: 'the parcel has no address', stack: 'at sort (parcels.js:12)' };

/**
 * Builds a store with jobs in every state, in segments that are mostly garbage. Compaction has not started, because no
 * timer has fired; `compact` runs it.
 */
export function stage(options: HarnessOptions = {}): EngineHarness {
  const rig = new EngineHarness({ segmentBytes: 2000, compactionStepJobs: 2, completedKept: 3, ...options });
  const twice = { ...SHAPE, maxAttempts: 2 };
  rig.enqueue({ payload: '"next year"', delayMs: YEAR_MS }, { payload: new Uint8Array([1, 2, 3]) });
  rig.enqueue({ shape: twice, payload: '"dies"' }, { payload: '"released"' }, { payload: '"redriven"' });
  rig.enqueue({ payload: '"completed"' }, { shape: { ...SHAPE, queue: 'idle', priority: 7 }, payload: '"ready"' });
  const [bytes, dies, released, redriven, completed] = rig.claim();
  rig.fail(dies!, 'backoff', ERROR);
  rig.fail(redriven!, 'dead', ERROR);
  rig.act('redrive', { ids: [rig.text(redriven!.id)] }, { actor: 'olga', reason: 'address found' });
  rig.release({ ...released!, delayMs: 500 });
  rig.ack({ ...completed!, result: RESULT });
  rig.fail(bytes!, { retryInMs: 700 }, ERROR);
  rig.clock.stall(1000);
  const again = rig.claim();
  rig.fail(again.find(({ id }) => id === dies!.id)!, 'dead', ERROR);
  for (let round = 0; round < 16; round++) {
    rig.enqueue(...Array.from({ length: 6 }, () => ({ shape: { ...SHAPE, queue: 'noise' }, payload: '"noise"' })));
    rig.ack(...rig.claim({ queues: ['noise'] }));
  }
  rig.pause('noise');
  const spare = { ...SHAPE, queue: 'acts' };
  rig.enqueue({ shape: spare, payload: '"may expire"', delayMs: YEAR_MS / 2, expiresInMs: YEAR_MS });
  const acted = rig.enqueue(
    ...Array.from({ length: 6 }, () => ({ shape: spare, payload: '"acted"', delayMs: YEAR_MS })),
  );
  const ids = (...places: number[]) => ({ ids: places.map((place) => rig.text(acted[place]!)) });
  rig.act('cancel', ids(0, 1), { actor: 'olga', reason: 'no longer wanted' });
  rig.act('runNow', ids(2));
  rig.act({ kind: 'reprioritise', priority: 3 }, ids(2, 3));
  rig.act('remove', ids(4));
  rig.act({ kind: 'transfer', queue: 'elsewhere' }, ids(5), { actor: 'olga', reason: 'too many here' });
  // Add enough garbage that compaction has to move all of the jobs above.
  for (let round = 0; round < 8; round++) {
    rig.enqueue({ shape: { ...SHAPE, queue: 'late' }, payload: `"${'late'.repeat(80)}"` });
    rig.ack(...rig.claim({ queues: ['late'] }));
  }
  // This enqueue syncs everything before it, so a later power failure can only lose compaction's writes.
  rig.enqueue({ payload: '"last"' });
  return rig;
}

/** Advances time until compaction is finished. The staged leases last longer than that. */
export function compact(rig: EngineHarness): void {
  for (let turn = 0; turn < 400 && rig.fatal.length === 0; turn++) rig.advance(2);
}

/** Returns everything observable about the queues and jobs, except record locations. */
export function allJobs(rig: EngineHarness): unknown[] {
  const rows: unknown[] = rig.engine
    .queues()
    .map(({ name, counts, retrying, paused }) => ({ name, counts, retrying, paused }));
  let cursor: string | undefined;
  do {
    const page = rig.engine.browse({}, cursor === undefined ? { limit: 200 } : { limit: 200, cursor });
    for (const { id } of page.rows) rows.push(canonical(rig.engine.job(id)!));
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

export function idsOf(rig: EngineHarness): number[] {
  const { rows } = rig.engine.browse({}, { limit: 200 });
  return rows.map(({ id }) => parseId(rig.engine.storeTag, id) ?? 0);
}

/** Removes the results and errors of erased jobs from the steps of their parents and dependants. */
import { isDeepStrictEqual } from 'node:util';
import { type EntryWrite, type JobId, type JobStore, UnrecoverableError } from '@holdfast/contract';
import { cutText, readKeys, readPrefix, STEPS_NAMESPACE, STORE_LIMITS, stepKeys } from '@holdfast/contract/internal';
import { ERASED_ERROR } from '../flows/storage/flow-records.js';
import { stepsOfJobs } from '../steps/spawn-records.js';
import { readStored } from '../steps/storage/read-steps.js';
import { type Head, recordWrite, type SeenFlow, type StepRecord } from '../steps/storage/step-records.js';

const HAS_COPIES = /"(outcomes|seenFlow)":/;

/** A job that may have recorded how an erased job ended. */
export interface Reader {
  readonly id: JobId;
  /** Whether the dependency at this position of the job's `after` is erased. */
  readonly isErasedAt: (position: number) => boolean;
}

/** Reads the steps of all jobs, and yields those that may have recorded the outcome of another job. */
export async function* stepsWithCopies(store: JobStore): AsyncGenerator<{ head: Head; steps: StepRecord[] }> {
  for await (const { entries } of readPrefix(store, STEPS_NAMESPACE, stepKeys.head(''))) {
    const ids = entries.flatMap(({ value }) => {
      const { jobId, pages }: Head = JSON.parse(value);
      return pages > 0 || HAS_COPIES.test(value) ? [jobId] : [];
    });
    if (ids.length > 0) yield* stepsOfJobs(store, ids);
  }
}

/**
 * Writes the head even if nothing has changed, so that a run which has already read the flow must read it again. The
 * run is not fenced: it adopts the changed steps.
 */
export async function eraseStepCopies(store: JobStore, reader: Reader, erased: ReadonlySet<JobId>): Promise<void> {
  const key = stepKeys.head(reader.id);
  const withoutCopies = (step: StepRecord): StepRecord => ({
    ...step,
    ...(step.outcomes && { outcomes: step.outcomes.map((one) => (erased.has(one.jobId) ? erasedOutcome(one) : one)) }),
    ...(step.seenFlow && { seenFlow: withoutErrors(step.seenFlow, reader) }),
  });
  for (;;) {
    const [entry] = (await readKeys(store, STEPS_NAMESPACE, [key])).entries;
    if (entry === undefined) return;
    const head: Head = JSON.parse(entry.value);
    const { paged, nowMs } = await readStored(store, head.jobId, head.identity).catch(withoutLostPages);
    const changed = paged.map(withoutCopies);
    const writes = [
      { ...recordWrite(key, { ...head, steps: head.steps.map(withoutCopies) }, nowMs), ifVersion: entry.version },
      ...(isDeepStrictEqual(changed, paged) ? [] : pageWrites(head, changed)),
    ];
    if ((await store.commit({ writes, essential: true })).outcome === 'committed') return;
  }
}

/** Damaged steps of another job must not stop an erasure. */
function withoutLostPages(error: unknown): { paged: StepRecord[]; nowMs?: number } {
  if (error instanceof UnrecoverableError) return { paged: [] };
  throw error;
}

type Outcome = NonNullable<StepRecord['outcomes']>[number];

/** Keeps the state, so that a replay takes the same branches. */
function erasedOutcome(outcome: Outcome): Outcome {
  const { jobId, state } = outcome;
  if (state === 'dead') return { jobId, state, error: ERASED_ERROR };
  return state === 'completed' && 'result' in outcome ? { jobId, state, resultLost: true } : outcome;
}

/** For dependencies without a recorded error, a replay uses the flow's copies. */
function withoutErrors({ batch, ...pages }: SeenFlow, { isErasedAt }: Reader): SeenFlow {
  const changed = Object.entries(pages).map(([start, groups]) => [
    start,
    groups?.map(({ error, ...group }) =>
      error === undefined || group.positions.some((at) => isErasedAt(Number(start) + at)) ? group : { ...group, error },
    ),
  ]);
  return { ...(batch && { batch }), ...Object.fromEntries(changed) };
}

/** Keeps the number of pages, because a reader may combine them with the previous head. */
function pageWrites({ jobId, identity, pages }: Head, steps: readonly StepRecord[]): EntryWrite[] {
  let rest = steps.map((step) => `${JSON.stringify(step)}\n`).join('');
  return Array.from({ length: pages }, (_, page) => {
    const value = cutText(rest, STORE_LIMITS.entryValueBytesMax);
    rest = rest.slice(value.length);
    return { namespace: STEPS_NAMESPACE, key: stepKeys.page(jobId, identity, page), value };
  });
}

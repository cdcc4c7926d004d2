import type { ActionOutcome, JobDetail, JobStore, RetryFromBody, RetryFromResponse } from '@holdfast/contract';
import { describedValue, hashOf, identityOf, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { endSpawned } from '../../steps/coordinator/spawn-pass.js';
import { thrownSteps } from '../../steps/retry/final-failures.js';
import { JobRetry } from '../../steps/retry/job-retry.js';
import { resetSteps, stepsAfter, withRestarted } from '../../steps/retry/reset-steps.js';
import { inOrder, readStored } from '../../steps/storage/read-steps.js';
import { isOutcomeUnknown, restarted, type StepRecord } from '../../steps/storage/step-records.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { OperatorError } from '../operator-error.js';
import { storedSteps } from '../views/job-steps.js';

type Preview = Omit<RetryFromResponse, 'serverTimeMs'>;

interface Reset extends Pick<Preview, 'completedLater'> {
  readonly repeated: readonly StepRecord[];
  /** All of the job's steps after the reset. */
  readonly records: readonly StepRecord[];
}

/** Resets one step of a dead job, or all from that step on, and retries the job. @throws OperatorError */
export async function retryFromStep(
  store: JobStore,
  activity: ActivityLog,
  job: JobDetail,
  { step, only, preview }: RetryFromBody,
  by: ActingPerson,
): Promise<Preview> {
  if (job.state !== 'dead') throw rejection(`The job is ${job.state}, but only a dead job can be retried from a step.`);
  const names = (await storedSteps(store, job)).map(({ name }) => name);
  if (!names.includes(step))
    throw new OperatorError('INVALID_REQUEST', `The job has no recorded step ${describedValue(step)}.`, 'step');
  const identity = identityOf(job);
  const stored = await readStored(store, job.id, identity);
  const all = inOrder(stored.head!, stored.paged);
  const chosen = all.find(({ name }) => name === step);
  if (chosen === undefined) throw rejection('The job has been retried meanwhile.');
  const { repeated, records, ...notes } = only ? resetOnly(all, chosen) : resetFrom(all, chosen);
  const spawn = repeated.find(({ flowId, state }) => flowId !== undefined && state === 'waiting');
  if (spawn) throw rejection(`The step ${describedValue(spawn.name)} still waits for its jobs. Use an ordinary retry.`);
  const kept = all.length - repeated.length;
  const final = thrownSteps(records, job.attemptLog.at(-1)?.error).findLast(({ isFinal }) => isFinal);
  const result = {
    repeated: repeated.map(({ name, kind, state }) => ({ name, kind, state })),
    kept,
    ...notes,
    ...(final && { finalFailures: { total: 1, sample: [{ jobId: job.id, step: final.name }] } }),
  };
  if (preview) return result;

  const ids = [job.id];
  const run = async (): Promise<ActionOutcome> => {
    const undo = await resetSteps(store, { head: stored.head!, steps: all }, records);
    if (undo === undefined) throw rejection('The job has been retried meanwhile.');
    const keys = repeated
      .filter(({ kind }) => kind === 'transaction')
      .map(({ name }) => stepKeys.transaction(hashOf(job.id, identity, name)));
    // A failed transaction can still have committed, and `only` repeats nothing that has succeeded.
    if (keys.length > 0 && !only)
      await store.commit({
        writes: keys.map((key) => ({ namespace: STEPS_NAMESPACE, key, value: null })),
        essential: true,
      });
    for (const { flowId } of repeated) if (flowId !== undefined) await endSpawned(store, flowId, job.id);
    const outcome = await new JobRetry(store).runBatch({ ids }, actionOrigin(by), true);
    if (outcome.done > 0 || !(await undo())) return outcome;
    throw rejection('Another job with the same debounce key is unfinished or newer, so this one cannot be retried.');
  };
  await activity.record(by, 'retryFromStep', { ids, step }, run, (outcome) => ({ outcome }));
  return result;
}

/** Discards the steps that started no earlier than this one. Only its own unknown outcome is remembered. */
function resetFrom(all: readonly StepRecord[], first: StepRecord): Reset {
  const repeated = withOuterSteps(all, all.slice(all.indexOf(first)));
  const remembered = isOutcomeUnknown(first) ? withOuterSteps(all, [first]) : [];
  const remaining = all.filter((step) => remembered.includes(step) || !repeated.includes(step));
  const afresh = (step: StepRecord): StepRecord => ({ ...restarted(step), seenFlow: undefined });
  return { repeated, records: remaining.map((step) => (remembered.includes(step) ? afresh(step) : step)) };
}

/** Gives new attempts to a failed step, and to the steps inside it that made it fail. */
function resetOnly(all: readonly StepRecord[], failed: StepRecord): Reset {
  const repeated = withOuterSteps(all, [failed, ...thrownSteps(all, failed.error, failed.name)]);
  const completed = all.filter(({ state }) => state === 'completed');
  const obstacle = failed.state === 'failed' ? repeated.find((step) => completed.includes(step)) : failed;
  if (obstacle !== undefined) {
    const problem =
      obstacle === failed ? 'has not failed' : `is inside the completed step ${describedValue(obstacle.name)}`;
    throw rejection(
      `The step ${describedValue(failed.name)} ${problem}, so it cannot be retried alone. Retry from it instead.`,
    );
  }
  return { repeated, records: withRestarted(all, repeated), completedLater: stepsAfter(all, repeated) };
}

/** Adds the steps around these, whose callbacks must run to reach them. */
function withOuterSteps(all: readonly StepRecord[], steps: readonly StepRecord[]): StepRecord[] {
  const repeated = new Set(steps);
  for (const { parent } of repeated) {
    const outer = all.find(({ name }) => name === parent);
    if (outer !== undefined) repeated.add(outer);
  }
  return all.filter((step) => repeated.has(step));
}

function rejection(problem: string): OperatorError {
  return new OperatorError('JOB_STATE', `${problem} Nothing was changed.`);
}

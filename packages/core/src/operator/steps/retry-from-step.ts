import type { ActionOutcome, JobDetail, JobStore, RetryFromBody, RetryFromResponse } from '@holdfast/contract';
import { hashOf, identityOf, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { describedValue } from '@holdfast/contract/rules';
import { endSpawned } from '../../steps/coordinator/spawn-pass.js';
import { replaceSteps } from '../../steps/storage/journal.js';
import { inOrder, readStored } from '../../steps/storage/read-steps.js';
import type { StepRecord } from '../../steps/storage/step-records.js';
import { supportsSteps } from '../../steps/storage/step-store.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { OperatorError, unsupported } from '../operator-error.js';
import { storedSteps } from '../views/job-steps.js';

type Preview = Omit<RetryFromResponse, 'serverTimeMs'>;

/**
 * Discards a dead job's records from a step on, and retries it. After a crash in between, the job is still dead, and
 * an ordinary retry starts from that step.
 * @throws OperatorError
 */
export async function retryFromStep(
  store: JobStore,
  activity: ActivityLog,
  job: JobDetail,
  { step, preview }: RetryFromBody,
  by: ActingPerson,
): Promise<Preview> {
  if (!supportsSteps(store)) throw unsupported('steps');
  if (job.state !== 'dead') throw rejection(`The job is ${job.state}, but only a dead job can be retried from a step.`);
  const names = (await storedSteps(store, job)).map(({ name }) => name);
  if (!names.includes(step))
    throw new OperatorError('INVALID_REQUEST', `The job has no recorded step ${describedValue(step)}.`, 'step');
  const identity = identityOf(job);
  const stored = await readStored(store, job.id, identity);
  const all = inOrder(stored.head!, stored.paged);
  const repeated = stepsFrom(all, step);
  const spawn = repeated.find(({ flowId, state }) => flowId !== undefined && state === 'waiting');
  if (spawn) throw rejection(`The step ${describedValue(spawn.name)} still waits for its jobs. Use an ordinary retry.`);
  const kept = all.filter((one) => !repeated.includes(one));
  const result = { repeated: repeated.map(({ name, kind, state }) => ({ name, kind, state })), kept: kept.length };
  if (preview) return result;

  const ids = [job.id];
  const run = async (): Promise<ActionOutcome> => {
    const isDead = async (): Promise<boolean> => (await store.jobStates(ids))[0] === 'dead';
    if (!(await isDead()) || !(await replaceSteps(store, stored, kept)))
      throw rejection('The job has been retried meanwhile.');
    const keys = repeated
      .filter(({ kind }) => kind === 'transaction')
      .map(({ name }) => stepKeys.transaction(hashOf(job.id, identity, name)));
    if (keys.length > 0)
      await store.commit({
        writes: keys.map((key) => ({ namespace: STEPS_NAMESPACE, key, value: null })),
        essential: true,
      });
    for (const { flowId } of repeated) if (flowId !== undefined) await endSpawned(store, flowId, job.id);
    const outcome = await store.redrive({ ids }, actionOrigin(by));
    if (outcome.done > 0 || !(await isDead())) return outcome;
    await replaceSteps(store, await readStored(store, job.id, identity), all);
    throw rejection('A newer job has the same debounce key, so this one cannot be retried.');
  };
  await activity.record(by, 'retryFromStep', { ids, step }, run, (outcome) => ({ outcome }));
  return result;
}

/** The steps that started no earlier than this one, and those around them, whose callbacks must run to reach them. */
function stepsFrom(all: readonly StepRecord[], first: string): StepRecord[] {
  const repeated = new Set(all.slice(all.findIndex(({ name }) => name === first)));
  for (const { parent } of repeated) {
    const outer = all.find(({ name }) => name === parent);
    if (outer !== undefined) repeated.add(outer);
  }
  return all.filter((step) => repeated.has(step));
}

function rejection(problem: string): OperatorError {
  return new OperatorError('JOB_STATE', `${problem} Nothing was changed.`);
}

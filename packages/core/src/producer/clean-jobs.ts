import { type ActionOrigin, type ActionOutcome, JOB_STATES, type JobState, type JobStore } from '@holdfast/contract';
import { checkedMs, checkOptions, optionOf, optionsOf, STORE_LIMITS, storeTime } from '@holdfast/contract/internal';
import { NO_OUTCOME, sumOfOutcomes } from '../flows/flow-actions.js';
import { JobDependencies } from '../flows/job-dependencies.js';
import { matchingPages } from '../job-files/matching-jobs.js';
import { checkState } from './queue-options.js';

/** The options of `Queue.clean`. */
export interface CleanOptions {
  /**
   * The state of the jobs to delete, which cannot be `leased`. Take care with `scheduled`, which includes jobs that
   * wait for a retry, a step or a dependency.
   */
  readonly state: Exclude<JobState, 'leased'>;
  /**
   * Deletes only the jobs that have been in that state for at least this long. For a finished job, that is the time
   * since it ended.
   *
   * An explicit `undefined` is an error, so that a missing setting cannot delete all jobs.
   * @defaultValue 0
   * @range At least 0 ms
   */
  readonly olderThanMs?: number;
}

const OPTIONS = optionsOf('clean');
const REMOVABLE_STATES = JOB_STATES.filter((state) => state !== 'leased');

export async function cleanJobs(
  store: JobStore<unknown>,
  queue: string,
  options: CleanOptions,
  by: ActionOrigin,
): Promise<ActionOutcome> {
  checkOptions(OPTIONS, options, ['state', 'olderThanMs']);
  const { state } = options;
  checkState(optionOf(OPTIONS, 'state'), state, REMOVABLE_STATES);
  // An age that is given but undefined is probably a missing setting, which must not delete everything.
  const ageMs =
    'olderThanMs' in options ? checkedMs('olderThanMs', options.olderThanMs, 0, STORE_LIMITS.runAtMsMax) : 0;

  // With `asOf`, the store spares a job that is retried or replaced after it was listed.
  const { asOf } = await store.plan({ all: { queue, state } });
  const age = ageMs > 0 && { updatedBeforeMs: Math.max(0, (await storeTime(store)) - ageMs + 1) };
  const remove = new JobDependencies(store).remover();
  let outcome = NO_OUTCOME;
  for await (const rows of matchingPages(store, { queue, state, ...age })) {
    outcome = sumOfOutcomes(outcome, await remove({ ids: rows.map(({ id }) => id), asOf }, by));
  }
  if (state === 'dead' && outcome.done > 0) await new JobDependencies(store).afterRemoval();
  return outcome;
}

import {
  JOB_STATES,
  type JobDetail,
  type JobId,
  type JobRow,
  type JobState,
  type JobStore,
  UndecodableJobsError,
} from '@holdfast/contract';
import { checkOptions, invalidValue, optionOf, optionsOf, realTime } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { jobDetails, matchingPages } from '../job-files/matching-jobs.js';
import { checkState } from './queue-options.js';
import { type EncodedJob, type StoredJob, toEncodedJob, toStoredJob } from './stored-job.js';

/** The options of `Queue.jobs`. */
export interface ListJobsOptions<Name extends string = string> {
  /**
   * Lists only the jobs in these states.
   *
   * With several states, the queue's jobs in all states are scanned and filtered. To find a few jobs in a large queue,
   * ask for one state at a time.
   * @defaultValue All states
   */
  readonly states?: readonly JobState[] | undefined;
  /**
   * Lists only the jobs with this name, which also determines the type of their payloads.
   * @defaultValue All names
   */
  readonly name?: Name | undefined;
  /**
   * Lists only the jobs of this group. An explicit `undefined` is an error, so that a missing tenant id cannot select
   * the jobs of all tenants.
   * @defaultValue All jobs
   */
  readonly group?: string;
  /**
   * A function `(job, error)` that receives each job that is left out because the codec cannot decode it.
   *
   * It is awaited, and an error that it throws ends the iteration.
   * @defaultValue Throws an `UndecodableJobsError` after the last job
   */
  readonly onUndecodable?: (job: EncodedJob, error: unknown) => unknown;
}

const OPTIONS = optionsOf('jobs');
const FEW_JOBS = 8;

export async function* listJobs(
  store: JobStore<unknown>,
  queue: string,
  readCodec: () => Promise<PayloadCodec>,
  options: ListJobsOptions,
): AsyncGenerator<StoredJob> {
  checkOptions(OPTIONS, options, ['states', 'name', 'group', 'onUndecodable']);
  const omitted: JobId[] = [];
  const { states = JOB_STATES, name, group, onUndecodable = ({ id }) => omitted.push(id) } = options;
  if (!Array.isArray(states)) throw invalidValue(optionOf(OPTIONS, 'states'), states, 'an array of states');
  for (const [index, state] of states.entries()) checkState(optionOf(OPTIONS, `states[${index}]`), state, JOB_STATES);
  if (typeof onUndecodable !== 'function')
    throw invalidValue(optionOf(OPTIONS, 'onUndecodable'), onUndecodable, 'a function');
  // A tenant id that is missing by mistake must not select the jobs of all tenants.
  if ('group' in options && typeof group !== 'string')
    throw invalidValue(optionOf(OPTIONS, 'group'), group, 'a string');
  if (states.length === 0) return;

  // Several states share one pass. With a pass for each, a job that moves between them would be missed or repeated.
  const filter = {
    queue,
    ...(name !== undefined && { name }),
    ...(group !== undefined && { group }),
    ...(states.length === 1 && { state: states[0] }),
  };
  const matches = (job: JobRow) =>
    job.queue === queue &&
    states.includes(job.state) &&
    job.name === (name ?? job.name) &&
    job.group === (group ?? job.group);
  const detailsOf = freshDetails(store);
  for await (const rows of matchingPages(store, filter)) {
    for await (const detail of detailsOf(rows.filter(matches).map(({ id }) => id))) {
      // The job may have changed since its page was read.
      if (!matches(detail)) continue;
      const codec = await readCodec();
      let job: StoredJob;
      try {
        job = toStoredJob(detail, codec);
      } catch (error) {
        await onUndecodable(toEncodedJob(detail), error);
        continue;
      }
      yield job;
    }
  }
  if (omitted.length > 0) throw new UndecodableJobsError(queue, omitted);
}

/**
 * Returns a form of `jobDetails` that reads a page in each call, until the application's loop waits for something. Jobs
 * may change during a wait, so such a loop gets only a few from each call.
 */
function freshDetails(store: JobStore<unknown>): (ids: JobId[]) => AsyncGenerator<JobDetail> {
  let ahead = FEW_JOBS;
  let growth = Number.POSITIVE_INFINITY;
  return async function* (ids) {
    if (store.jobDetails === undefined) return yield* jobDetails(store, ids);
    while (ids.length > 0) {
      const jobs = await store.jobDetails(ids.slice(0, ahead));
      let [used, hasWaited] = [0, false];
      realTime.setImmediate(() => {
        hasWaited = true;
      });
      for (const job of jobs) {
        if (hasWaited && used >= FEW_JOBS) break;
        used++;
        if (job !== undefined) yield job;
      }
      ids.splice(0, used);
      if (hasWaited) growth = 2;
      ahead = Math.max(FEW_JOBS, hasWaited ? used : used * growth);
    }
  };
}

import { JOB_STATES, type JobDetail, type JobRow, type JobState } from '@holdfast/contract';
import { invalidValue, optionOf, optionsOf } from '@holdfast/contract/internal';
import { checkKeys } from '@holdfast/contract/rules';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { jobDetails, matchingPages } from '../job-files/matching-jobs.js';
import { warnOnce } from '../runtime/warn-once.js';
import { checkState, type QueueStore, storeWith } from './queue-options.js';
import { type StoredJob, toStoredJob } from './stored-job.js';

/** The options of `Queue.jobs`. */
export interface ListJobsOptions<Name extends string = string> {
  /** Default: all states. */
  readonly states?: readonly JobState[] | undefined;
  /** Default: all names. */
  readonly name?: Name | undefined;
  /**
   * Receives each job that is left out because the codec cannot decode it. It is awaited, and an error that it throws
   * ends the iteration. Default: log a warning.
   */
  readonly onUndecodable?: (job: JobDetail, error: unknown) => unknown;
}

const OPTIONS = optionsOf('jobs');

export async function* listJobs(
  given: QueueStore<unknown>,
  queue: string,
  readCodec: () => Promise<PayloadCodec>,
  options: ListJobsOptions,
): AsyncGenerator<StoredJob> {
  checkKeys(OPTIONS, options, ['states', 'name', 'onUndecodable']);
  const store = storeWith(given, ['browse'], 'list jobs');
  const { states = JOB_STATES, name, onUndecodable = (job) => warnUndecodable(store, job) } = options;
  if (!Array.isArray(states)) throw invalidValue(optionOf(OPTIONS, 'states'), states, 'an array of states');
  for (const [index, state] of states.entries()) checkState(optionOf(OPTIONS, `states[${index}]`), state, JOB_STATES);
  if (typeof onUndecodable !== 'function')
    throw invalidValue(optionOf(OPTIONS, 'onUndecodable'), onUndecodable, 'a function');
  if (states.length === 0) return;

  // Several states share one pass. With a pass for each, a job that moves between them would be missed or repeated.
  const filter = { queue, ...(name !== undefined && { name }), ...(states.length === 1 && { state: states[0] }) };
  const matches = (job: JobRow) => job.queue === queue && states.includes(job.state) && job.name === (name ?? job.name);
  for await (const rows of matchingPages(store, filter)) {
    const ids = rows.filter(matches).map(({ id }) => id);
    for await (const detail of jobDetails(store, ids)) {
      // The job may have changed since its page was read.
      if (!matches(detail)) continue;
      let job: StoredJob;
      try {
        job = toStoredJob(detail, await readCodec());
      } catch (error) {
        await onUndecodable(detail, error);
        continue;
      }
      yield job;
    }
  }
}

/** Omits the codec's error, which may quote the payload. */
function warnUndecodable(store: object, { id, queue }: JobDetail): void {
  warnOnce(
    store,
    'undecodable jobs',
    `jobs() left out job ${id} of the queue ${JSON.stringify(queue)}, because the codec cannot decode it. ` +
      'Pass onUndecodable to handle such jobs.',
  );
}

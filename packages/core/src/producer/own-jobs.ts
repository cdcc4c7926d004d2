import { InvalidArgumentError, type JobId, type JobStore } from '@holdfast/contract';
import { keyAsIdProblem } from '../job-options/bull-leftovers.js';

/**
 * An id often comes from a request, so an action must not reach a job that `Queue.job` would not return. Unknown ids
 * pass, because their jobs may have been deleted.
 * @param target The queue of a transfer, where a repeated call finds its jobs.
 * @throws InvalidArgumentError if a job is in another queue, or the ids are dedupe keys
 */
export async function requireOwnJobs(
  store: JobStore<unknown>,
  queue: string,
  ids: readonly JobId[],
  target?: string,
): Promise<void> {
  const { queues, states } = await store.plan({ ids });
  const problem = states.missing ? await keyAsIdProblem(store, queue, ids[0]!) : undefined;
  if (problem !== undefined) throw new InvalidArgumentError('ids', problem);
  const other = queues.find((found) => found.queue !== queue && found.queue !== target);
  if (other === undefined) return;
  const jobs = other.count === 1 ? 'a job' : `${other.count} jobs`;
  throw new InvalidArgumentError(
    'ids',
    `The queue ${JSON.stringify(queue)} was given ${jobs} of the queue ${JSON.stringify(other.queue)}, and has ` +
      "changed nothing. Call the method on each job's own queue.",
  );
}

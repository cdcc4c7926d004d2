import type { JobFilter } from '../job-selection.js';
import type { ServerTime } from './shared.js';

/** GET facets: `state`, `retrying` and `upcoming` choose the jobs that are counted, and `queue` the names that are listed. */
export type FacetsQuery = Pick<JobFilter, 'state' | 'retrying' | 'upcoming' | 'queue'>;

export interface FacetsResponse extends ServerTime {
  /** Every queue in use, sorted by name, with the number of its jobs in the state. */
  readonly queues: readonly { readonly name: string; readonly count: number }[];
  /** The known job names of the queue, or of all queues, in any state. Sorted, and possibly incomplete. */
  readonly names: readonly { readonly name: string }[];
}

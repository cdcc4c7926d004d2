import { token } from './filter/filter-tokens.js';
import { formatJobsView } from './jobs-view.js';

/** The Jobs page, filtered to one group of a queue. */
export function groupJobsHref(queue: string, group: string): string {
  return `/jobs${formatJobsView({ queue, q: token('group', group) })}`;
}

import { token } from './filter/filter-tokens.js';
import { formatJobsView } from './jobs-view.js';

/** The Jobs page, filtered to one group of a queue. */
export function groupJobsHref(queue: string, group: string): string {
  return `/jobs${formatJobsView({ queue, q: token('group', group) })}`;
}

export function scheduleJobsHref(queue: string, key: string): string {
  return `/jobs${formatJobsView({ queue, q: token('schedule', key) })}`;
}

export function workerJobsHref(worker: string): string {
  return `/jobs${formatJobsView({ q: token('worker', worker) })}`;
}

export function stepJobsHref(queue: string, step: string): string {
  return `/jobs${formatJobsView({ queue, q: token('step', step) })}`;
}

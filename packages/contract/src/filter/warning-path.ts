import type { AttentionFact } from '../rest/attention.js';

/** @deprecated Use the `path` of the `AttentionItem`. */
export function warningPath(fact: AttentionFact): string {
  switch (fact.kind) {
    case 'newError':
      return path('/jobs', { state: 'dead', q: `cause:${fact.error.fingerprint}` });
    case 'failingSteps':
    case 'failingJobs':
      return path('/jobs', { queue: fact.queue, state: 'retrying', job: fact.jobId });
    case 'oldBacklog':
      return path('/jobs', { queue: fact.queue, state: 'ready', job: fact.jobId });
    case 'longRunning':
      return path('/jobs', { queue: fact.queue, state: 'leased', job: fact.jobId });
    case 'groupsHeldByDeadJobs':
      return path('/queue', { name: fact.queue, groups: 'held' });
    case 'failingSchedule':
    case 'blockedSchedule':
      return path('/schedule', { queue: fact.queue, key: fact.key });
    case 'overdueSchedules':
      return '/schedules?view=warnings';
    case 'stalledCoordinator':
      return '/flows';
    case 'crash':
    case 'silentWorker':
    case 'leaseExpiries':
      return '/leases';
    default:
      return 'queue' in fact ? path('/queue', { name: fact.queue }) : '/storage';
  }
}

function path(page: string, parameters: Readonly<Record<string, string | undefined>>): string {
  const pairs = Object.entries(parameters).flatMap(([name, value]) =>
    value ? `${name}=${encodeURIComponent(value)}` : [],
  );
  return `${page}?${pairs.join('&')}`;
}

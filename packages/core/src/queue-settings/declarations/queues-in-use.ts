import { JOB_STATES, type JobStore, type QueueSummary } from '@holdfast/contract';
import { isInternalQueue, LIMITS_NAMESPACE, limitKey, readPrefix } from '@holdfast/contract/internal';

interface QueueUses {
  /** The queues that this process has registered. */
  readonly registered?: { has(queue: string): boolean };
  /** Replaces `readConfiguredQueues`, for a caller that caches it. */
  readonly readConfigured?: (store: JobStore) => Promise<ReadonlySet<string>>;
}

/**
 * The queues that belong in lists and metrics. A store never forgets a queue, so this leaves out those that have no
 * jobs, registration, worker or settings, as well as the internal ones.
 */
export async function queuesInUse<Summary extends QueueSummary>(
  store: JobStore,
  all: readonly Summary[],
  { registered, readConfigured = readConfiguredQueues }: QueueUses = {},
): Promise<Summary[]> {
  const queues = all.filter(({ name }) => !isInternalQueue(name));
  const isKept = (queue: QueueSummary) => isActive(queue) || registered?.has(queue.name);
  if (queues.every(isKept)) return queues;
  // A failed read must not hide a queue.
  const configured = await readConfigured(store).catch(() => undefined);
  return queues.filter((queue) => isKept(queue) || (configured?.has(queue.name) ?? true));
}

/** The queues that have a recent worker, limits or a retention of their own. */
export async function readConfiguredQueues(store: JobStore): Promise<Set<string>> {
  const [workers, retention] = await Promise.all([store.workers(), store.retentionInForce()]);
  const names = new Set([...workers.flatMap(({ queues }) => queues), ...Object.keys(retention.queues ?? {})]);
  for (const kind of ['queue', 'groups'] as const) {
    const prefix = limitKey({ kind, queue: '' });
    for await (const { entries } of readPrefix(store, LIMITS_NAMESPACE, prefix)) {
      for (const { key } of entries) names.add(key.slice(prefix.length));
    }
  }
  return names;
}

/** Recent attempts count too, because a queue that retains nothing is empty between its jobs. */
function isActive({ counts, paused, throughput: { completed, failed } }: QueueSummary): boolean {
  const hasJobs = JOB_STATES.some((state) => counts[state] > 0);
  return hasJobs || paused !== undefined || completed.some(Boolean) || failed.some(Boolean);
}

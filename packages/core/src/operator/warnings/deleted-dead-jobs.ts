import type { AttentionFact, JobStore, QueueSummary, Retention } from '@holdfast/contract';
import { retentionOf } from '@holdfast/contract/rules';
import type { HistoryReader } from '../views/history-reader.js';
import { NEW_ERROR_MS } from './attention.js';
import { counted, duration } from './phrases.js';

interface Sources {
  readonly store: JobStore;
  readonly history: HistoryReader;
  readonly queues: readonly QueueSummary[];
  readonly nowMs: number;
}

/** Finds the recent deaths that only history knows about, because retention has already deleted the jobs. */
export async function deletedDeadJobs({ store, history, queues, nowMs }: Sources): Promise<AttentionFact[]> {
  const retention = await store.retentionInForce?.();
  const deletesEarly = (queue: string): boolean => deadJobsKeptMs(retention, queue) < NEW_ERROR_MS;
  // No queue has the empty name, so it stands for the default retention.
  if (!['', ...Object.keys(retention?.queues ?? {})].some(deletesEarly)) return [];
  const fromMs = Math.max(0, nowMs - NEW_ERROR_MS);
  const facts: AttentionFact[] = [];
  for (const { queue, failed } of (await history.series({ fromMs })).queues) {
    const hasDeadJobs = queues.some(({ name, counts }) => name === queue && counts.dead > 0);
    if (failed === 0 || hasDeadJobs || !deletesEarly(queue)) continue;
    const { dead } = (await history.series({ fromMs, queue })).totals;
    if (dead === 0) continue;
    const problem = `${counted(dead, 'job')} in ${queue} died within ${duration(NEW_ERROR_MS)}.`;
    const text = `${problem} The queue does not keep its dead jobs, so look for the cause in the application's log.`;
    facts.push({ kind: 'deletedDeadJobs', queue, text });
  }
  return facts;
}

/** How long retention keeps the newest dead job of a queue. */
export function deadJobsKeptMs(retention: Retention | undefined, queue: string): number {
  const bounds = retention && retentionOf(retention, queue).dead;
  return bounds?.count === 0 || bounds?.bytes === 0 ? 0 : (bounds?.ageMs ?? Number.POSITIVE_INFINITY);
}

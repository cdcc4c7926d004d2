import type { AttentionFact, JobStore } from '@holdfast/contract';
import { backgroundTasksOf, publishedFailures } from '@holdfast/contract/internal';
import type { Finding } from './finding.js';

/** One item for each task that is failing in this process or in others, oldest first. */
export async function failingTasksOf(store: JobStore, processName: string): Promise<Finding[]> {
  const own = backgroundTasksOf(store).failing.map((failure) => ({ ...failure, process: processName }));
  const all = [...own, ...(await publishedFailures(store))].sort((one, other) => one.sinceMs - other.sinceMs);
  const items = new Map<string, Extract<AttentionFact, { kind: 'failingTask' }>>();
  for (const { process, ...failure } of all) {
    const item = items.get(failure.task) ?? { kind: 'failingTask', failure, processes: [] };
    items.set(failure.task, { ...item, processes: [...new Set([...item.processes, process])] });
  }
  return [...items.values()].map((item) => {
    const { task, message, critical } = item.failure;
    const where = item.processes.length === 1 ? `process ${item.processes[0]}` : `${item.processes.length} processes`;
    const text = `Background task "${task}" keeps failing in ${where}: ${message}`;
    return { ...item, subject: task, severity: critical ? 'critical' : 'warning', text, path: '/storage' };
  });
}

import type { QueueSummary, WorkerSummary } from '@holdfast/contract';

/** A worker counts as gone if it has no jobs, no pending claim, and has not been seen for this long. */
const ABSENT_MS = 60_000;

/** The workers that still claim from a queue. */
export function presentWorkers(workers: readonly WorkerSummary[], queue: string, nowMs: number): WorkerSummary[] {
  return workers.filter(
    ({ queues, waiting, busy, lastSeenAtMs }) =>
      queues.includes(queue) && (waiting || busy > 0 || nowMs - lastSeenAtMs < ABSENT_MS),
  );
}

/** Whether the queue's oldest ready job has waited over a minute while none of its jobs is running. */
export function isIdle({ counts, paused, oldestReadyAtMs }: QueueSummary, nowMs: number): boolean {
  return paused === undefined && counts.leased === 0 && nowMs - (oldestReadyAtMs ?? nowMs) > ABSENT_MS;
}

export function handlesName({ names }: WorkerSummary, name: string): boolean {
  return names === undefined || names.includes(name);
}

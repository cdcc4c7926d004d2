import type { LeaseRow, QueueSummary, WorkerSummary } from '@holdfast/contract';
import { HEARTBEATS, isAlive } from '@holdfast/contract/internal';

const IDLE_MS = 60_000;

/** Whether a worker has neither a pending claim nor a recent call. */
export function isSilent({ waiting, busy, lastSeenAtMs }: WorkerSummary, nowMs: number): boolean {
  const heartbeat = busy > 0 ? HEARTBEATS.busyWorker : HEARTBEATS.idleWorker;
  // The store's clock may be ahead of this process's.
  return !waiting && !isAlive(heartbeat, Math.min(lastSeenAtMs, nowMs), nowMs);
}

/** A worker that shut down cleanly holds no jobs, and one with long leases has no reason to call often. */
export function isUnresponsive(worker: WorkerSummary, leases: readonly LeaseRow[], nowMs: number): boolean {
  if (worker.busy === 0 || !isSilent(worker, nowMs)) return false;
  return !leases.some((lease) => lease.worker === worker.name && lease.remainingMs > lease.leaseMs / 2);
}

/** The workers that still claim from a queue, or hold its leases. */
export function presentWorkers(workers: readonly WorkerSummary[], queue: string, nowMs: number): WorkerSummary[] {
  return workers.filter((worker) => worker.queues.includes(queue) && isPresent(worker, nowMs));
}

export function isPresent(worker: WorkerSummary, nowMs: number): boolean {
  return worker.busy > 0 || !isSilent(worker, nowMs);
}

/** When the longest-waiting job became due, whether it is ready or overdue. Infinity if no job is due. */
export function oldestDueAtMs({ oldestReadyAtMs = Infinity, overdue }: QueueSummary): number {
  return Math.min(oldestReadyAtMs, overdue?.sinceMs ?? Infinity);
}

export function hasDueJobs({ paused, counts, overdue }: QueueSummary): boolean {
  return paused === undefined && (counts.ready > 0 || overdue !== undefined);
}

/** Whether the queue's oldest ready job has waited over a minute while none of its jobs is running. */
export function isIdle({ counts, paused, oldestReadyAtMs }: QueueSummary, nowMs: number): boolean {
  return paused === undefined && counts.leased === 0 && nowMs - (oldestReadyAtMs ?? nowMs) > IDLE_MS;
}

export function handlesName({ names }: { readonly names?: readonly string[] | undefined }, name: string): boolean {
  return names === undefined || names.includes(name);
}

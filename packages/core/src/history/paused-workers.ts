/**
 * The entry that lists the workers with a concurrency of 0. They make no claims, so the store soon forgets them. It is
 * separate from the recent work, whose presence affects alerts.
 */
import type { Entry, JobStore, WorkerName, WorkerSummary } from '@holdfast/contract';
import { HEARTBEATS, isAlive, HISTORY_NAMESPACE as namespace, perStore } from '@holdfast/contract/internal';
import { localWorkersOf } from '../worker/attempts/ended-attempts.js';

export const PAUSED_WORKERS_KEY = 'paused-workers';
const ENTRY_BYTES_MAX = 256 * 1024;
const ATTEMPTS_MAX = 5;

export type PausedWorker = Pick<WorkerSummary, 'name' | 'queues' | 'names' | 'lastSeenAtMs'>;

/** The workers of this process that the entry may list. */
const reportedOf = perStore(() => ({ names: new Set<WorkerName>() }));

/** Replaces this process's reports. Makes no call unless one of its workers is paused, or was at the last call. */
export async function reportPausedWorkers(store: JobStore, nowMs: number): Promise<void> {
  const reported = reportedOf(store);
  const own = pausedLocally(store, nowMs);
  for (const { name } of own) reported.names.add(name);
  for (let attempt = 0; reported.names.size > 0 && attempt < ATTEMPTS_MAX; attempt++) {
    const page = await store.entries({ namespace, keys: [PAUSED_WORKERS_KEY] });
    const [entry] = page.entries;
    let bytes = 0;
    const workers = [...pausedElsewhere(store, entry, nowMs), ...own].filter((worker) => {
      bytes += Buffer.byteLength(JSON.stringify(worker));
      return bytes <= ENTRY_BYTES_MAX;
    });
    const dueAtMs = Math.ceil(page.nowMs + HEARTBEATS.history.timeoutMs);
    const value = JSON.stringify(workers);
    const writes = [{ namespace, key: PAUSED_WORKERS_KEY, value, dueAtMs, ifVersion: entry?.version ?? null }];
    if ((await store.commit({ writes })).outcome !== 'committed') continue;
    reported.names = new Set(own.map(({ name }) => name));
    return;
  }
}

export async function readPausedWorkers(store: JobStore, nowMs: number): Promise<PausedWorker[]> {
  const page = await store.entries({ namespace, keys: [PAUSED_WORKERS_KEY] });
  return pausedWorkersOf(store, page.entries[0], nowMs);
}

/** Like `readPausedWorkers`, for a caller that has read the entry together with others. */
export function pausedWorkersOf(store: JobStore, entry: Entry | undefined, nowMs: number): PausedWorker[] {
  return [...pausedElsewhere(store, entry, nowMs), ...pausedLocally(store, nowMs)];
}

/** By name. A waiting claim shows that a worker has resumed before its process reports that. */
export function stillPaused(
  paused: readonly PausedWorker[],
  workers: readonly WorkerSummary[],
): Map<WorkerName, PausedWorker> {
  const byName = new Map(paused.map((worker) => [worker.name, worker]));
  for (const { name, waiting } of workers) if (waiting) byName.delete(name);
  return byName;
}

function pausedElsewhere(store: object, entry: Entry | undefined, nowMs: number): PausedWorker[] {
  const stored: PausedWorker[] = entry ? JSON.parse(entry.value) : [];
  const { names } = reportedOf(store);
  return stored.filter(
    ({ name, lastSeenAtMs }) => !names.has(name) && isAlive(HEARTBEATS.history, lastSeenAtMs, nowMs),
  );
}

/** A store lists workers with the same name as one, which is paused only if none of them claims. */
function pausedLocally(store: object, nowMs: number): PausedWorker[] {
  const workers = [...localWorkersOf(store)];
  const claiming = new Set(workers.filter((worker) => worker.state() === 'claiming').map(({ name }) => name));
  return workers
    .filter((worker) => worker.state() === 'paused' && !claiming.has(worker.name))
    .map(({ name, queues, names }) => ({ name, queues, ...(names && { names }), lastSeenAtMs: nowMs }));
}

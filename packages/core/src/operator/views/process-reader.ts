import type {
  Clock,
  JobStore,
  LeaseExpiry,
  LostLease,
  ProcessIdentity,
  WorkerProcess,
  WorkerSummary,
} from '@holdfast/contract';
import { knowsWorkers, logReport, STORE_LIMITS } from '@holdfast/contract/internal';
import { lostAtMs, readIncidents, readLeaseExpiries } from '../../history/incidents/incident-table.js';
import { processOf } from '../../history/incidents/losses.js';
import { type PausedWorker, readPausedWorkers, stillPaused } from '../../history/paused-workers.js';
import { MINUTE_MS } from '../../history/slots.js';
import { isSilent, isUnresponsive } from '../../worker/present-workers.js';
import { unsupported } from '../operator-error.js';
import { RECENT_MS } from '../warnings/thresholds.js';
import { visibleWorkers } from './visible-queues.js';

const STATUSES: readonly WorkerProcess['status'][] = ['unresponsive', 'crashed', 'running', 'stopped'];
/** Shorter silences are usual while a handler computes. */
const FROZEN_MS = 10_000;
const WORKERS_SHOWN_MAX = 20;
/** An SQL store derives a worker's last call from a heartbeat, which takes a moment to arrive. */
const LAST_SEEN_TOLERANCE_MS = 1000;

type ListedWorker = WorkerProcess['workers'][number];

/** The recorded end of a process. */
interface ProcessEnd {
  readonly name: string;
  readonly status: 'crashed' | 'stopped';
  readonly lastSeenAtMs: number;
  readonly recordedAtMs: number;
  /** Whether a later process has the same host and id, as after the restart of a container. */
  readonly isReplaced: boolean;
}

/** Joins the store's workers and lease expiries with the starts, stops and crashes that the history has recorded. */
export class ProcessReader {
  readonly #store: JobStore;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(store: JobStore, clock: Pick<Clock, 'now'>) {
    this.#store = store;
    this.#clock = clock;
  }

  /** @param queue Omits the workers of other queues. */
  async list(queue?: string): Promise<WorkerProcess[]> {
    const store = this.#store;
    if (!knowsWorkers(store)) throw unsupported('listing workers');
    const nowMs = this.#clock.now();
    const recent = { fromMs: nowMs - RECENT_MS };
    const [active, paused, frozen, ends, expired, interrupted] = await Promise.all([
      store.workers(),
      readPausedWorkers(store, nowMs),
      this.#readFrozen(),
      this.#readEnds(recent.fromMs),
      readLeaseExpiries(store, recent),
      readLeaseExpiries(store, recent, 'leaseInterrupted'),
    ]);
    const all = visibleWorkers(withPaused(active, paused));
    const hasSuspects = all.some((worker) => isUnresponsive(worker, [], nowMs));
    const leases = hasSuspects ? await store.leases(STORE_LIMITS.settleItemsMax) : [];
    const hasLost = (worker: WorkerSummary, expiries: readonly LeaseExpiry[]): boolean =>
      !worker.waiting && expiries.some((each) => each.worker === worker.name && each.atMs > worker.lastSeenAtMs);
    const isLost = (worker: WorkerSummary): boolean =>
      isUnresponsive(worker, leases, nowMs) || hasLost(worker, expired) || hasLost(worker, interrupted);
    const processes: WorkerProcess[] = [];
    for (const [name, workers] of byProcess(
      all.filter(({ queues }) => queue === undefined || queues.includes(queue)),
    )) {
      const end = ends.find((each) => each.name === name && !each.isReplaced && hasEnded(workers, each));
      // An idle worker that has gone silent was closed, or has ended without harm.
      const open = workers.filter((worker) => worker.busy > 0 || !isSilent(worker, nowMs) || isLost(worker));
      const hasLostWorkers = open.some(isLost) && !open.some(({ waiting }) => waiting);
      const hasCrashed = hasLostWorkers && open.some((worker) => hasLost(worker, interrupted));
      const status = hasLostWorkers || frozen.includes(name) ? 'unresponsive' : 'running';
      if (end !== undefined) processes.push(summarise(end, workers));
      else if (open.length > 0) processes.push(summarise({ name, status: hasCrashed ? 'crashed' : status }, open));
    }
    // A log forgets its workers when its owner crashes, so a crash is also listed without any.
    for (const end of queue === undefined ? ends : []) {
      const isListed = processes.some(({ name, status }) => name === end.name && status === end.status);
      if (end.status === 'crashed' && !isListed) processes.push(summarise(end, []));
    }
    return processes.sort((one, other) => STATUSES.indexOf(one.status) - STATUSES.indexOf(other.status));
  }

  /** Dates lost leases by their last sign of life, newest first, and adds their processes and whether those crashed. */
  async explain(expiries: readonly LeaseExpiry[]): Promise<LostLease[]> {
    // A log reports the cause itself.
    const needsCauses = expiries.length > 0 && this.#store.capabilities.kind !== 'log';
    const ends = needsCauses ? await this.#readEnds(0) : [];
    const explained = expiries.map((expiry): LostLease => {
      const process = processOf(expiry.worker);
      const end = ends.find(({ name, lastSeenAtMs }) => name === process && lastSeenAtMs <= expiry.atMs);
      const isCrash = end?.status === 'crashed' && (!end.isReplaced || expiry.atMs < end.recordedAtMs + MINUTE_MS);
      const { lastSeenAtMs: _, ...lease } = expiry;
      // A long lease is renewed less often than the presence of its process.
      const atMs = isCrash ? Math.max(expiry.lastSeenAtMs ?? 0, end.lastSeenAtMs) : lostAtMs(expiry);
      return { ...lease, atMs, noticedAtMs: expiry.atMs, process, ...(isCrash && { cause: 'processEnded' }) };
    });
    return explained.sort((one, other) => other.atMs - one.atMs);
  }

  /** A log pings its processes. The claim of a frozen one keeps waiting, so its workers seem healthy. */
  async #readFrozen(): Promise<string[]> {
    const sharing = (await logReport(this.#store))?.sharing;
    const frozen = sharing?.processes.filter(({ unresponsiveMs = 0 }) => unresponsiveMs >= FROZEN_MS) ?? [];
    return frozen.map((process) => nameOf({ process }));
  }

  /** Newest first. */
  async #readEnds(fromMs: number): Promise<ProcessEnd[]> {
    const [stops, crashes] = await Promise.all([
      readIncidents(this.#store, 'stopped', { fromMs }),
      readIncidents(this.#store, 'crashed', { fromMs }),
    ]);
    const ends = [...stops.map((stop) => ({ ...stop, lastSeenAtMs: stop.atMs })), ...crashes];
    if (ends.length === 0) return [];
    ends.sort((one, other) => other.lastSeenAtMs - one.lastSeenAtMs);
    const starts = await readIncidents(this.#store, 'started', { fromMs: ends.at(-1)!.lastSeenAtMs });
    const latestStartMs = new Map(starts.toReversed().map((start) => [nameOf(start), start.atMs]));
    return ends.map((end) => ({
      name: nameOf(end),
      status: end.kind,
      lastSeenAtMs: end.lastSeenAtMs,
      recordedAtMs: end.atMs,
      isReplaced: (latestStartMs.get(nameOf(end)) ?? 0) > end.lastSeenAtMs,
    }));
  }
}

/** Marks the paused workers, and adds those that the store has forgotten. */
function withPaused(workers: readonly WorkerSummary[], paused: readonly PausedWorker[]): ListedWorker[] {
  const byName = new Map<string, ListedWorker>(workers.map((worker) => [worker.name, worker]));
  for (const [name, report] of stillPaused(paused, workers)) {
    byName.set(name, { ...report, busy: byName.get(name)?.busy ?? 0, free: 0, waiting: false, isPaused: true });
  }
  return [...byName.values()];
}

function nameOf({ process }: { readonly process: ProcessIdentity }): string {
  return `${process.host}:${process.pid}`;
}

function byProcess(workers: readonly WorkerSummary[]): Map<string, WorkerSummary[]> {
  const groups = new Map<string, WorkerSummary[]>();
  for (const worker of workers) groups.getOrInsert(processOf(worker.name), []).push(worker);
  return groups;
}

/** Workers can outlive the recording of their process, for example while a handler blocks the event loop. */
function hasEnded(workers: readonly WorkerSummary[], { recordedAtMs }: ProcessEnd): boolean {
  return workers.every(({ lastSeenAtMs }) => lastSeenAtMs <= recordedAtMs + LAST_SEEN_TOLERANCE_MS);
}

function summarise(
  { name, status, lastSeenAtMs = 0 }: Pick<WorkerProcess, 'name' | 'status'> & { readonly lastSeenAtMs?: number },
  workers: readonly ListedWorker[],
): WorkerProcess {
  const pausedWorkers = workers.filter(({ isPaused }) => isPaused).length;
  return {
    name,
    status,
    lastSeenAtMs: Math.max(lastSeenAtMs, ...workers.map((worker) => worker.lastSeenAtMs)),
    busy: workers.reduce((sum, { busy }) => sum + busy, 0),
    free: workers.reduce((sum, { free }) => sum + free, 0),
    workerCount: workers.length,
    ...(pausedWorkers > 0 && { pausedWorkers }),
    workers: workers
      .toSorted((one, other) => Number(!one.isPaused) - Number(!other.isPaused) || other.busy - one.busy)
      .slice(0, WORKERS_SHOWN_MAX),
  };
}

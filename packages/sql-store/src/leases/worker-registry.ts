import type { WorkerName, WorkerSummary } from '@holdfast/contract';
import {
  type BackgroundTask,
  type CheckedClaim,
  HEARTBEATS,
  isAlive,
  STORE_LIMITS as LIMITS,
  realTime,
} from '@holdfast/contract/internal';
import type { BusyWorkerRow, SqlDatabase, Statements } from '../statements.js';

/** The delay of the extra heartbeat for a new worker. */
const NEW_WORKER_HEARTBEAT_MS = 500;
/** No process has this id, so `crews` leaves none out. */
const NO_PROCESS = 0;

interface SeenWorker {
  readonly queues: readonly string[];
  /** `undefined` means all job names. */
  readonly names: readonly string[] | undefined;
  /** The lists of the latest claim, which are already merged into those above. */
  readonly latest: Pick<CheckedClaim, 'queues' | 'names'>;
  readonly slots: number;
  readonly seenAtMs: number;
}

/** A worker in a heartbeat. This is a stored format. */
interface ReportedWorker {
  readonly name: WorkerName;
  readonly queues: readonly string[];
  readonly names?: readonly string[];
  /** The worker's concurrency. The field name is part of the stored format, which other versions read. */
  readonly free: number;
  readonly waiting: boolean;
  readonly seenAgoMs: number;
}

type Shown = Omit<WorkerSummary, 'busy' | 'free'> & { readonly slots: number };

export interface WorkerRegistryOptions {
  readonly database: SqlDatabase;
  readonly processId: number;
  readonly task: BackgroundTask;
  /** The workers of this process that have a waiting claim. */
  readonly waiting: () => ReadonlySet<WorkerName>;
  readonly isLimited: (queue: string) => boolean;
}

/** Tracks workers: local ones from their claims, and those of other processes from heartbeats. */
export class WorkerRegistry {
  readonly #options: WorkerRegistryOptions;
  /** Ordered from least to most recently seen. */
  readonly #seen = new Map<WorkerName, SeenWorker>();
  #contested: ReadonlySet<string> = new Set();
  #timer: NodeJS.Timeout | undefined;
  #isNew = false;
  #stopped = false;

  constructor(options: WorkerRegistryOptions) {
    this.#options = options;
  }

  claimed({ worker, queues, names, limit, concurrency = limit }: CheckedClaim): void {
    const known = this.#seen.get(worker);
    const takesAll = names === undefined || (known !== undefined && known.names === undefined);
    const lists =
      known?.latest.queues === queues && known.latest.names === names
        ? known
        : { queues: joined(known?.queues, queues), names: takesAll ? undefined : joined(known?.names, names) };
    this.#keep(worker, { ...lists, latest: { queues, names }, slots: concurrency, seenAtMs: realTime.monotonicMs() });
    if (this.#seen.size > LIMITS.workersMax) this.#dropFirst();
    if (known === undefined && !this.#isNew) {
      this.#isNew = true;
      this.#scheduleHeartbeat(NEW_WORKER_HEARTBEAT_MS);
    }
  }

  seen(worker: WorkerName): void {
    const known = this.#seen.get(worker);
    if (known !== undefined) this.#keep(worker, { ...known, seenAtMs: realTime.monotonicMs() });
  }

  /** Whether the queue has limits, and processes that handle different job names, as of the latest heartbeat. */
  isContested(queue: string): boolean {
    return this.#contested.has(queue);
  }

  stop(): void {
    this.#stopped = true;
    realTime.clearTimeout(this.#timer);
  }

  /** Sorted by name. */
  async list(): Promise<WorkerSummary[]> {
    const { database, processId } = this.#options;
    const [busyRows, heartbeats] = await Promise.all([
      database.run('busyWorkers', []),
      database.run('crews', [processId]),
    ]);
    const nowMs = busyRows[0]?.at_ms ?? 0;
    const busy = new Map(busyRows.map((row) => [row.worker ?? '', row.busy]));
    const shown = new Map<WorkerName, Shown>();
    for (const { workers, told_at_ms } of heartbeats) {
      const isSilent = !isAlive(HEARTBEATS.process, told_at_ms, nowMs);
      for (const worker of JSON.parse(workers) as ReportedWorker[]) {
        add(shown, summary(worker, told_at_ms, worker.waiting && !isSilent));
      }
    }
    for (const worker of this.#own()) add(shown, summary(worker, nowMs, worker.waiting));
    // A crashed process may hold leases for workers that were in none of its heartbeats.
    for (const row of busyRows) if (!shown.has(row.worker ?? '')) addBusy(shown, row);
    return [...shown.values()]
      .map((worker) => withLoad(worker, busy.get(worker.name) ?? 0))
      .filter(({ lastSeenAtMs, waiting, busy }) => waiting || busy > 0 || lastSeenAtMs >= nowMs - LIMITS.workerSeenMs)
      .sort((one, other) => other.lastSeenAtMs - one.lastSeenAtMs)
      .slice(0, LIMITS.workersMax)
      .sort((one, other) => (one.name < other.name ? -1 : 1));
  }

  /** Heartbeats are sent even without changes, because a silent process is considered gone. */
  #scheduleHeartbeat(ms: number): void {
    realTime.clearTimeout(this.#timer);
    if (this.#stopped) return;
    this.#timer = realTime
      .setTimeout(() => {
        this.#isNew = false;
        this.#scheduleHeartbeat(HEARTBEATS.process.renewalMs);
        void this.#options.task.watch(this.#sendHeartbeat());
      }, ms)
      .unref();
  }

  async #sendHeartbeat(): Promise<void> {
    const { database, processId, isLimited } = this.#options;
    const own = this.#own();
    await database.run('tellWorkers', [processId, JSON.stringify(own), LIMITS.workerSeenMs]);
    const limited = [...new Set(own.flatMap(({ queues }) => queues))].filter(isLimited);
    const heartbeats = limited.length === 0 || this.#stopped ? [] : await database.run('crews', [NO_PROCESS]);
    this.#contested = contestedQueues(new Set(limited), heartbeats);
  }

  #own(): ReportedWorker[] {
    const waiting = this.#options.waiting();
    const nowMs = realTime.monotonicMs();
    return [...this.#seen].map(([name, { queues, names, slots, seenAtMs }]) => ({
      name,
      queues,
      ...(names === undefined ? {} : { names }),
      free: slots,
      waiting: waiting.has(name),
      seenAgoMs: Math.round(nowMs - seenAtMs),
    }));
  }

  #keep(worker: WorkerName, seen: SeenWorker): void {
    this.#seen.delete(worker);
    this.#seen.set(worker, seen);
  }

  #dropFirst(): void {
    for (const name of this.#seen.keys()) {
      this.#seen.delete(name);
      return;
    }
  }
}

/** Returns those of the queues for which the live processes differ in the job names that they handle. */
function contestedQueues(queues: ReadonlySet<string>, heartbeats: readonly Statements['crews']['row'][]): Set<string> {
  const nowMs = Math.max(...heartbeats.map(({ told_at_ms }) => told_at_ms));
  const processes = heartbeats
    .filter(({ told_at_ms }) => isAlive(HEARTBEATS.process, told_at_ms, nowMs))
    .map(({ workers }) => namesByQueue(queues, JSON.parse(workers) as ReportedWorker[]));
  const differs = (queue: string) =>
    new Set(processes.flatMap((names) => (names.has(queue) ? [JSON.stringify(names.get(queue))] : []))).size > 1;
  return new Set([...queues].filter(differs));
}

/** The names that the live workers of one process handle in each of the queues. `null` means all names. */
function namesByQueue(queues: ReadonlySet<string>, workers: readonly ReportedWorker[]): Map<string, string[] | null> {
  const handled = new Map<string, string[] | null>();
  for (const worker of workers) {
    if (!worker.waiting && worker.seenAgoMs > HEARTBEATS.busyWorker.timeoutMs) continue;
    for (const queue of worker.queues.filter((name) => queues.has(name))) {
      const known = handled.get(queue);
      handled.set(queue, known === null || worker.names === undefined ? null : joined(known, worker.names));
    }
  }
  return handled;
}

function summary({ seenAgoMs, free: slots, ...worker }: ReportedWorker, atMs: number, waiting: boolean): Shown {
  return { ...worker, slots, waiting, lastSeenAtMs: atMs - seenAgoMs };
}

function withLoad({ slots, ...worker }: Shown, busy: number): WorkerSummary {
  return { ...worker, busy, free: Math.max(0, slots - busy) };
}

function addBusy(shown: Map<WorkerName, Shown>, { worker, queues, leased_at_ms }: BusyWorkerRow): void {
  if (worker === null) return;
  const seen = { slots: 0, waiting: false, lastSeenAtMs: leased_at_ms };
  shown.set(worker, { name: worker, queues: [...queues].sort(), ...seen });
}

/** Merges workers that have the same name in several processes. */
function add(shown: Map<WorkerName, Shown>, worker: Shown): void {
  const known = shown.get(worker.name);
  if (known === undefined) {
    shown.set(worker.name, worker);
    return;
  }
  const { names: knownNames, ...rest } = known;
  const names =
    knownNames === undefined || worker.names === undefined ? {} : { names: joined(knownNames, worker.names) };
  shown.set(worker.name, {
    ...rest,
    ...names,
    queues: joined(known.queues, worker.queues),
    slots: known.lastSeenAtMs > worker.lastSeenAtMs ? known.slots : worker.slots,
    waiting: known.waiting || worker.waiting,
    lastSeenAtMs: Math.max(known.lastSeenAtMs, worker.lastSeenAtMs),
  });
}

function joined(some: readonly string[] = [], more: readonly string[] = []): string[] {
  return [...new Set([...some, ...more])].sort();
}

import { describedValue } from '../../described-value.js';
import { StoreFailedError } from '../../errors.js';
import type { FailingTask, StoreHealth } from '../../store-report.js';
import { Listeners } from '../listeners.js';
import { realTime } from '../real-time.js';
import { perStore } from '../store-views.js';

/** Fewer failures in a row are transient. */
const FAILURES_MIN = 3;
const REMINDER_MS = 600_000;
/** Limits the log lines of a task whose error changes, or that alternates between failing and recovering. */
const NEW_CAUSE_MS = 60_000;
const CAUSES_MAX = 10;
const MESSAGE_LENGTH_MAX = 1000;

interface TaskLogger {
  log(message: string): void;
  warn?(message: string): void;
  error(message: string): void;
}

interface TaskOptions {
  /** See `FailingTask`. Default: false. */
  readonly critical?: boolean;
  /** Counts every failure while the store is unavailable. For the task that reports the outage itself. */
  readonly reportsOutages?: boolean;
}

interface TaskStore {
  readonly backgroundTasks?: BackgroundTasks;
  health?(): StoreHealth;
}

const emitWarning = (message: string): void =>
  process.emitWarning(message, { type: 'HoldfastWarning', code: 'BACKGROUND_TASK' });

/** The background work of one process on one store. The log, health checks and the dashboard read its failures here. */
export class BackgroundTasks {
  logger: TaskLogger = { log: emitWarning, error: emitWarning };
  /** Notified when a task enters or leaves `failing`. */
  readonly changes = new Listeners<void>();
  readonly storeHealth: () => StoreHealth | undefined;
  readonly #failing = new Map<BackgroundTask, FailingTask>();

  constructor(storeHealth: () => StoreHealth | undefined = () => undefined) {
    this.storeHealth = storeHealth;
  }

  get failing(): FailingTask[] {
    return [...this.#failing.values()];
  }

  /** A task is referenced only while it is failing, so it need not be removed. */
  create(name: string, options: TaskOptions = {}): BackgroundTask {
    const task: BackgroundTask = new BackgroundTask(name, options, this, (failure) => {
      const { size } = this.#failing;
      if (failure === undefined) this.#failing.delete(task);
      else this.#failing.set(task, failure);
      if (this.#failing.size !== size) this.changes.emit();
    });
    return task;
  }

  addTo(health: StoreHealth): StoreHealth {
    return this.#failing.size === 0 || health.status === 'closed' ? health : { ...health, failingTasks: this.failing };
  }
}

/** Receives the outcome of each run of one loop. Retrying is left to the loop. */
export class BackgroundTask {
  readonly #name: string;
  readonly #options: TaskOptions;
  readonly #tasks: BackgroundTasks;
  readonly #report: (failure: FailingTask | undefined) => void;
  /** The current run of failures. `outage` identifies the last outage that was counted. */
  #streak: { readonly sinceMs: number; count: number; logged: Set<string>; outage?: number } | undefined;
  #loggedAtMs = Number.NEGATIVE_INFINITY;

  constructor(name: string, options: TaskOptions, tasks: BackgroundTasks, report: (failure?: FailingTask) => void) {
    this.#name = name;
    this.#options = options;
    this.#tasks = tasks;
    this.#report = report;
  }

  /** Whether the latest run failed. */
  get hasFailed(): boolean {
    return this.#streak !== undefined;
  }

  /** Records the outcome of `work`. Never rejects. */
  watch(work: Promise<unknown>): Promise<void> {
    return work.then(
      () => this.succeeded(),
      (error: unknown) => this.failed(error),
    );
  }

  /**
   * An outage of the store counts as one failure, because it affects every task and is reported on its own. A task that
   * breaks its connection on each run causes a new outage each time, and so is still reported.
   */
  failed(error: unknown): void {
    const { critical = false, reportsOutages = false } = this.#options;
    const [nowMs, health] = [realTime.now(), this.#tasks.storeHealth()];
    this.#streak ??= { sinceMs: nowMs, count: 0, logged: new Set() };
    const streak = this.#streak;
    if (health !== undefined && health.status !== 'open' && !reportsOutages) {
      if (streak.outage === health.reopened) return;
      streak.outage = health.reopened;
    }
    if (++streak.count < FAILURES_MIN) return;
    const message = messageOf(error).slice(0, MESSAGE_LENGTH_MAX);
    this.#report({ task: this.#name, critical, message, sinceMs: streak.sinceMs });
    const cause = message.replace(/\d+/g, '');
    const isNew = !streak.logged.has(cause) && streak.logged.size < CAUSES_MAX;
    // The difference is negative if the clock was set back.
    if (Math.abs(nowMs - this.#loggedAtMs) < (isNew ? NEW_CAUSE_MS : REMINDER_MS)) return;
    this.#loggedAtMs = nowMs;
    if (isNew) streak.logged.add(cause);
    this.#tasks.logger.error(`Background task "${this.#name}" has failed ${streak.count} times in a row: ${message}`);
  }

  succeeded(): void {
    if (this.#streak?.logged.size) this.#tasks.logger.log(`Background task "${this.#name}" has recovered.`);
    this.reset();
  }

  /** Forgets the failures of a task that no longer runs. */
  reset(): void {
    if (this.#streak === undefined) return;
    this.#streak = undefined;
    this.#report(undefined);
  }
}

/** Omits the advice of a `StoreFailedError`, which is meant for the caller. */
function messageOf(error: unknown): string {
  if (error instanceof StoreFailedError) return error.detail;
  return error instanceof Error ? error.message : describedValue(error);
}

/** Stores with background work of their own have a `backgroundTasks` property, which any proxy of theirs shares. */
export function backgroundTasksOf(store: object): BackgroundTasks {
  const known: TaskStore = store;
  return known.backgroundTasks ?? tasksOfOtherStore(store);
}

const tasksOfOtherStore = perStore((store: TaskStore) => new BackgroundTasks(() => store.health?.()));

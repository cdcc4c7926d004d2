import type { Clock, JobStore, TickOutcome } from '@holdfast/contract';
import {
  type BackgroundTask,
  backgroundTasksOf,
  checkedStore,
  checkInteger,
  checkText,
  type OptionKinds,
  optionsFor,
  readOptions,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { runInCurrentContext } from '../../runtime/context-runner.js';
import { endsWithin } from '../../runtime/delays.js';
import { Emitter, warn } from '../../runtime/emitter.js';
import { idleFor, PassLoop } from '../../runtime/pass-loop.js';
import type { ScheduleDraft, ScheduleOptions } from '../schedule-options.js';
import { dueAtMsOf, withJobIds } from '../storage/schedule-record.js';
import { SCHEDULES_NAMESPACE, ScheduleTable, type StoredPage, type StoredSchedule } from '../storage/schedule-table.js';
import { isDue } from '../ticks.js';
import { AwaitedJobs } from './awaited-jobs.js';
import { replanAfterClockReset } from './clock-check.js';
import { Declarations } from './declarations.js';
import { BATCH_SCHEDULES, type DueSchedule, planBatch } from './tick-batch.js';

/** The part of `Queue` that a scheduler uses. */
interface ScheduledQueue<Jobs extends object> {
  draftSchedule<Key extends string>(key: Key, options: ScheduleOptions<Jobs, Key>): Promise<ScheduleDraft>;
}

export interface SchedulerOptions {
  /** An open store. Closing the scheduler does not close it. */
  readonly store: JobStore;
  /**
   * The source of timers, which a test can replace. The store's own clock decides when a tick is due.
   * @defaultValue The system clock
   */
  readonly clock: Clock;
  /**
   * Identifies this scheduler. It must be unique among the running schedulers that declare schedules.
   * @defaultValue Random
   * @range At most 100 bytes
   */
  readonly id: string;
  /**
   * Lets the process exit while the scheduler is waiting for a tick.
   * @defaultValue `false`
   */
  readonly unref?: boolean;
  /**
   * The longest time between two checks of the schedules. The schedules that this scheduler declares are renewed at
   * this interval.
   *
   * It bounds the effect of a clock change or a lost notification. If the process crashes, its declarations expire
   * after at most two and a half intervals.
   * @defaultValue 60 s
   * @range 1 s to 6 h
   */
  readonly maintenanceMs?: number;
}

export interface SchedulerEvents {
  /** This scheduler has handled a tick, or counted missed ones. The outcome is durable. */
  readonly tick: { readonly queue: string; readonly key: string; readonly outcome: TickOutcome };
  /** The store's clock was set back, so this many schedules were planned again. */
  readonly clockReset: { readonly schedules: number };
  /**
   * Ticks could not be handled. They stay due, and the scheduler keeps trying. A failure of the store is emitted once
   * until it recovers. `schedule` is set if only that schedule is affected.
   */
  readonly error: { readonly error: unknown; readonly schedule?: { readonly queue: string; readonly key: string } };
}

const OPTIONS: OptionKinds<SchedulerOptions> = {
  store: 'other',
  clock: 'other',
  id: 'other',
  unref: 'flag',
  maintenanceMs: 'number',
};
const MAINTENANCE_MS = 60_000;
/** Declarations must expire within a day, or they are taken for the result of a wrong clock. */
const MAINTENANCE_MS_MAX = 6 * 3_600_000;
/** Two batches, so that the store commits the first while the second is being planned. */
const PASS_SCHEDULES = 2 * BATCH_SCHEDULES;
/** How long `close` waits for the store, in case it is unavailable. */
const CLOSE_MS = 2000;

/**
 * Turns the due ticks of a store's schedules into jobs. Any number of schedulers can run at once, without a leader:
 * enqueueing a tick's job and advancing its schedule are one commit, which only one of them wins. Create one with
 * `startScheduler` or `createScheduler`. Workers and the Nest module run one already.
 */
export class Scheduler {
  readonly #clock: Clock;
  readonly #maintenanceMs: number;
  readonly #table: ScheduleTable;
  readonly #declarations: Declarations;
  readonly #awaited: AwaitedJobs;
  readonly #loop: PassLoop;
  readonly #upkeep: BackgroundTask;
  readonly #events: Emitter<SchedulerEvents>;
  readonly #stopped = new AbortController();
  #maintainedAtMs = Number.NEGATIVE_INFINITY;
  #closed: Promise<void> | undefined;

  constructor(options: SchedulerOptions, runInContext = runInCurrentContext) {
    const {
      store,
      clock,
      id,
      unref = false,
      maintenanceMs = MAINTENANCE_MS,
    } = readOptions(optionsFor('Scheduler'), options, OPTIONS);
    checkText('id', id, STORE_LIMITS.workerNameBytesMax);
    checkInteger('maintenanceMs', maintenanceMs, 1000, MAINTENANCE_MS_MAX);
    this.#events = new Emitter(runInContext);
    this.#clock = clock;
    this.#maintenanceMs = maintenanceMs;
    this.#table = new ScheduleTable(checkedStore(store));
    this.#declarations = new Declarations(this.#table, id, maintenanceMs);
    this.#upkeep = backgroundTasksOf(store).create('schedule maintenance');
    this.#loop = new PassLoop(
      { task: 'scheduler', critical: true, namespaces: [SCHEDULES_NAMESPACE], run: () => this.#pass().then(idleFor) },
      { store, clock, unref, onError: (error) => this.#report({ error }), onStoreClosed: () => this.stop() },
    );
    this.#awaited = new AwaitedJobs(store, () => this.#loop.wake());
  }

  /** Adds an event listener and returns a function that removes it. Unobserved errors become process warnings. */
  on<Name extends keyof SchedulerEvents>(name: Name, listener: (event: SchedulerEvents[Name]) => void): () => void {
    return this.#events.on(name, listener);
  }

  /**
   * Declares a schedule that belongs to the application's code, as `@Scheduled` does. It ticks only while a running
   * scheduler declares it. Resolves once the options are validated; the started scheduler then stores the schedule.
   * @throws the errors of `Queue.draftSchedule`, or InvalidArgumentError if this scheduler already declares the key
   */
  async declare<Jobs extends object, Key extends string>(
    queue: ScheduledQueue<Jobs>,
    key: Key,
    options: NoInfer<ScheduleOptions<Jobs, Key>>,
  ): Promise<void> {
    this.#declarations.add(await queue.draftSchedule(key, options));
    this.#loop.wake();
  }

  /**
   * Starts handling ticks, unless it was already started or closed. Resolves after the first attempt to store the
   * declared schedules, and never rejects: a failure is emitted as an `error` event and retried.
   */
  start(): Promise<void> {
    return this.#loop.start();
  }

  /** Stops handling ticks without waiting for the store. A commit that is already under way may still succeed. */
  stop(): void {
    this.#stopped.abort();
    this.#loop.stop();
    this.#upkeep.reset();
    this.#awaited.stop();
  }

  /** Stops, and withdraws this scheduler's declarations. Resolves within 2 seconds even if the store hangs. */
  close(): Promise<void> {
    this.stop();
    // If the withdrawal fails, the declarations expire.
    const withdraw = () => this.#loop.close(() => this.#declarations.withdraw());
    this.#closed ??= endsWithin(this.#clock, CLOSE_MS, withdraw()).then(() => undefined);
    return this.#closed;
  }

  /** Does any maintenance that is due, then handles one batch of schedules. @returns how long to sleep */
  async #pass(): Promise<number> {
    let due = await this.#table.due(PASS_SCHEDULES);
    if (!this.#stopped.signal.aborted && this.#needsMaintenance(due.nowMs)) {
      await this.#maintain(due.nowMs);
      if (!this.#stopped.signal.aborted) due = await this.#table.due(PASS_SCHEDULES);
    }
    if (this.#stopped.signal.aborted) return 0;
    const { nowMs } = due;
    const ended = new Set(this.#awaited.ended);
    const schedules = await this.#withOwn(due, ended);
    const ready = schedules.filter(
      (schedule): schedule is DueSchedule =>
        isDue(schedule.record, nowMs) && (ended.has(schedule.id) || dueAtMsOf(schedule.record)! <= nowMs),
    );
    const readyIds = new Set(ready.map(({ id }) => id));
    for (const id of ended) if (!readyIds.has(id)) this.#awaited.ended.delete(id);
    if (ready.length > 0) {
      await this.#handleInBatches(ready, nowMs, ended);
      return 0;
    }
    const wakeAtMs = schedules.reduce(
      (earliestMs, { record }) => Math.min(earliestMs, dueAtMsOf(record) ?? earliestMs),
      Math.min(
        due.nextDueAtMs ?? Number.POSITIVE_INFINITY,
        Math.min(this.#maintainedAtMs, nowMs) + this.#maintenanceMs,
      ),
    );
    return wakeAtMs - nowMs;
  }

  #needsMaintenance(nowMs: number): boolean {
    const elapsedMs = nowMs - this.#maintainedAtMs;
    return elapsedMs >= this.#maintenanceMs || elapsedMs < 0 || this.#declarations.hasUnwritten;
  }

  async #maintain(nowMs: number): Promise<void> {
    await this.#declarations.renew(nowMs, this.#stopped.signal);
    // Set first, so that a failure below is not retried at the expense of ticks.
    this.#maintainedAtMs = nowMs;
    try {
      const schedules = await replanAfterClockReset(this.#table, nowMs);
      if (schedules > 0) this.#events.emit('clockReset', { schedules });
      await this.#table.notes.deleteExpired();
      this.#upkeep.succeeded();
    } catch (error) {
      if (!this.#stopped.signal.aborted) this.#upkeep.failed(error);
      throw error;
    }
  }

  /** Adds the schedules that the due list omits: those that this process declares, and those whose job has ended. */
  async #withOwn(due: StoredPage, ended: ReadonlySet<string>): Promise<readonly StoredSchedule[]> {
    const ids = new Set([...this.#declarations.ids, ...ended]);
    if (ids.size === 0) return due.schedules;
    const { schedules } = await this.#table.get([...ids]);
    const own = schedules.filter(({ id, record }) => !record.declared || this.#declarations.has(id));
    return [...own, ...due.schedules.filter(({ id }) => !ids.has(id))];
  }

  /** Waits for both batches even if one fails, so that no commit outlives its pass. */
  async #handleInBatches(schedules: readonly DueSchedule[], nowMs: number, ended: ReadonlySet<string>): Promise<void> {
    const batches = [schedules.slice(0, BATCH_SCHEDULES), schedules.slice(BATCH_SCHEDULES, PASS_SCHEDULES)];
    const handled = batches.filter(({ length }) => length > 0).map((batch) => this.#handle(batch, nowMs, ended));
    await Promise.allSettled(handled);
    await Promise.all(handled);
  }

  /** After a conflict nothing was saved, and the next pass reads what the other process wrote. */
  async #handle(schedules: readonly DueSchedule[], nowMs: number, ended: ReadonlySet<string>): Promise<void> {
    const changes = planBatch(schedules, {
      nowMs,
      previous: await this.#table.previousJobs(schedules.map(({ record }) => record)),
      clock: this.#clock,
      onError: (error, { record: { queue, key } }) => this.#report({ error, schedule: { queue, key } }),
    });
    const jobIds = this.#stopped.signal.aborted ? undefined : await this.#table.save(changes, nowMs);
    if (jobIds === undefined) return;
    for (const [index, { record, outcomes = [] }] of changes.entries()) {
      const { id, record: before } = schedules[index]!;
      const { queue, key } = record;
      const jobId = record.delayed?.jobId;
      // Waiting for a job that was moved to another queue ends at once, although it is live. Waiting again would spin.
      const wasJustAwaited = ended.has(id) && before.delayed?.jobId === jobId;
      if (ended.has(id)) this.#awaited.ended.delete(id);
      if (jobId !== undefined && !wasJustAwaited && !this.#stopped.signal.aborted)
        this.#awaited.watch(id, queue, jobId);
      for (const outcome of withJobIds(outcomes, jobIds[index]!).reverse()) {
        this.#events.emit('tick', { queue, key, outcome });
      }
    }
  }

  #report(event: SchedulerEvents['error']): void {
    if (!this.#events.emit('error', event)) warn(event.error);
  }
}

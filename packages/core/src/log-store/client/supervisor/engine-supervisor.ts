import { HoldfastError, StoreClosedError, StoreFailedError, type TimerHandle } from '@holdfast/contract';
import type { CallTable } from '../../protocol/messages.js';
import { EngineRun, type EngineRunOptions, errorDetail } from './engine-run.js';
import { HealthReport } from './health-report.js';

/** What keeps a running engine from serving calls normally. Each field is the detail for the store's health. */
export interface EngineCondition {
  /** New jobs are rejected. */
  readonly full: string | undefined;
  /** Calls wait for the owner of a shared log. */
  readonly unresponsive: string | undefined;
}

const HEALTHY: EngineCondition = { full: undefined, unresponsive: undefined };

export interface EngineSupervisorOptions<Calls extends CallTable> extends Omit<EngineRunOptions<Calls>, 'onNotice'> {
  /** Called with the greeting each time an engine has opened. */
  onOpened(greeting: unknown): void;
  /** Handles a notice. Returns the change in the engine's condition, if the notice reports one. */
  readNotice(notice: unknown): Partial<EngineCondition> | undefined;
  /** Sends the `close` call, which syncs the log and stops the engine. */
  requestClose(): Promise<void>;
}

/**
 * After the engine is lost, calls wait for a reopen until this much time has passed. Later calls are rejected
 * immediately.
 */
const WAIT_FOR_REOPEN_MS = 10_000;
/** Maximum size in bytes of the calls that wait for a reopen. */
const WAIT_FOR_REOPEN_WEIGHT_MAX = 64 * 1024 * 1024;
const REOPEN_DELAY_MS_MIN = 100;
const REOPEN_DELAY_MS_MAX = 5000;
/** If an engine ran for this long, the reopen backoff is reset. */
const STEADY_MS = 10_000;
/** An engine that does not close within this time is killed. */
const CLOSE_MS_MAX = 30_000;

/** Errors that need an operator, so reopening is not retried. */
const PERMANENT_ERRORS = new Set<HoldfastError['code']>(['LOG_CORRUPT', 'LOG_VERSION', 'STORE_SEALED']);

/**
 * Opens the engine, reopens it with backoff when it is lost, and closes it. All state is in the log, so losing an
 * engine fails only the calls in flight.
 */
export class EngineSupervisor<Calls extends CallTable> {
  readonly health = new HealthReport();
  readonly #options: EngineSupervisorOptions<Calls>;
  #run: EngineRun<Calls> | undefined;
  #openedAtMs = 0;
  /** Whether an engine takes calls, whatever its condition. */
  #isOpen = false;
  #condition = HEALTHY;
  #reopenDelayMs = REOPEN_DELAY_MS_MIN;
  #reopenTimer: TimerHandle | undefined;
  #waitTimer: TimerHandle | undefined;
  #holdTimer: TimerHandle | undefined;
  /** True while the engine is open, and for `WAIT_FOR_REOPEN_MS` after it was lost. */
  #accepting = false;
  #closing: Promise<void> | undefined;

  constructor(options: EngineSupervisorOptions<Calls>) {
    this.#options = options;
  }

  /** Opens the engine for the first time. */
  async open(): Promise<void> {
    try {
      await this.#start(0);
    } catch (error) {
      this.health.change({ status: 'closed', detail: 'The store could not be opened.' });
      throw error;
    }
  }

  /** Returns the error for a new call if calls cannot be accepted now. */
  rejection(): HoldfastError | undefined {
    if (this.#closing !== undefined) return new StoreClosedError();
    const { calls } = this.#options;
    if (this.#accepting && (this.#isOpen || calls.waitingWeight < WAIT_FOR_REOPEN_WEIGHT_MAX)) return;
    return new StoreFailedError('rejected', this.health.now.detail ?? 'The engine is unavailable.');
  }

  /** Keeps the process alive while calls are pending. An idle store lets it exit. */
  setBusy(busy: boolean): void {
    if (this.#isOpen) this.#run?.hold(busy);
    else this.#holdWhileWaiting(busy);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #start(reopened: number): Promise<void> {
    const run = new EngineRun({ ...this.#options, onNotice: (notice) => this.#noticed(notice) });
    this.#run = run;
    this.#condition = HEALTHY;
    this.#options.onOpened(await run.ready);
    if (this.#closing !== undefined) return;
    this.#openedAtMs = this.#options.clock.monotonicMs();
    this.#clearTimers();
    this.#accepting = true;
    this.#isOpen = true;
    run.hold(this.#options.calls.busy);
    this.#reportOpen(reopened);
    void run.lost.then((why) => this.#lost(run, why));
  }

  /** A notice may arrive before the greeting has been processed. */
  #noticed(notice: unknown): void {
    const read = this.#options.readNotice(notice);
    if (read === undefined) return;
    this.#condition = { ...this.#condition, ...read };
    if (this.#isOpen) this.#reportOpen(this.health.now.reopened);
  }

  #reportOpen(reopened: number): void {
    const { full, unresponsive } = this.#condition;
    if (unresponsive !== undefined) this.health.change({ status: 'failed', detail: unresponsive, reopened });
    else if (full !== undefined) this.health.change({ status: 'full', detail: full, reopened });
    else this.health.change({ status: 'open', reopened });
  }

  #lost(run: EngineRun<Calls>, why: string): void {
    this.#options.calls.detach(why);
    // No other engine will start, and the `close` call itself may still be unsent.
    if (this.#closing !== undefined) this.#options.calls.rejectWaiting(new StoreFailedError('rejected', why));
    if (run !== this.#run || this.#closing !== undefined) return;
    const { clock } = this.#options;
    if (clock.monotonicMs() - this.#openedAtMs >= STEADY_MS) this.#reopenDelayMs = REOPEN_DELAY_MS_MIN;
    this.#waitTimer = clock.setTimer(WAIT_FOR_REOPEN_MS, () => this.#stopAccepting(), true);
    this.#holdWhileWaiting(this.#options.calls.busy);
    this.#fail(`${why} The store is reopening from its log; calls wait up to ${WAIT_FOR_REOPEN_MS} ms.`);
    // The old engine may hold the directory lock until it is gone.
    void run.gone.then(() => this.#reopenLater());
  }

  /** Uses a no-op timer to keep the process alive while calls wait for a reopen. */
  #holdWhileWaiting(waiting: boolean): void {
    const { clock } = this.#options;
    if (this.#holdTimer !== undefined) clock.clearTimer(this.#holdTimer);
    this.#holdTimer = waiting ? clock.setTimer(WAIT_FOR_REOPEN_MS, () => {}) : undefined;
  }

  #reopenLater(): void {
    // A health listener may have closed the store.
    if (this.#closing !== undefined) return;
    this.#reopenTimer = this.#options.clock.setTimer(this.#reopenDelayMs, () => void this.#reopen(), true);
    this.#reopenDelayMs = Math.min(this.#reopenDelayMs * 2, REOPEN_DELAY_MS_MAX);
  }

  async #reopen(): Promise<void> {
    try {
      await this.#start(this.health.now.reopened + 1);
    } catch (error) {
      if (this.#closing === undefined) this.#reopenFailed(error);
    }
  }

  #reopenFailed(error: unknown): void {
    this.#options.calls.detach('The engine could not be reopened.');
    const known = error instanceof HoldfastError ? error : undefined;
    const why = known === undefined ? String(error) : errorDetail(known);
    if (known !== undefined && PERMANENT_ERRORS.has(known.code)) {
      this.#fail(why);
      this.#stopAccepting();
    } else {
      this.#fail(`${why.replace(/\.$/, '')}. Retrying in ${this.#reopenDelayMs} ms.`);
      this.#reopenLater();
    }
  }

  #fail(detail: string): void {
    this.#isOpen = false;
    this.health.change({ status: 'failed', detail });
  }

  #stopAccepting(): void {
    this.#accepting = false;
    this.#options.calls.rejectWaiting(
      new StoreFailedError('rejected', this.health.now.detail ?? 'The engine is unavailable.'),
    );
  }

  async #close(): Promise<void> {
    const run = this.#run;
    const open = this.#isOpen;
    this.#clearTimers();
    try {
      if (run !== undefined && open) await this.#closeRun(run);
    } finally {
      this.#options.calls.rejectWaiting(new StoreClosedError());
      await this.#run?.kill();
      this.#options.calls.detach('The store was closed.');
      this.#isOpen = false;
      this.health.change({ status: 'closed', detail: 'The store was closed. Open a new one to continue.' });
    }
  }

  async #closeRun(run: EngineRun<Calls>): Promise<void> {
    run.hold(true);
    const timer = this.#options.clock.setTimer(CLOSE_MS_MAX, () => void run.kill());
    try {
      // If the engine is lost meanwhile, `#lost` settles this call.
      await this.#options.requestClose();
      await run.gone;
    } finally {
      this.#options.clock.clearTimer(timer);
    }
  }

  #clearTimers(): void {
    for (const timer of [this.#reopenTimer, this.#waitTimer]) {
      if (timer !== undefined) this.#options.clock.clearTimer(timer);
    }
    this.#holdWhileWaiting(false);
  }
}

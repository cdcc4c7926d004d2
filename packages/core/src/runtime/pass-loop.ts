import { randomInt } from 'node:crypto';
import { type Clock, HoldfastError, type JobStore } from '@holdfast/contract';
import { type BackgroundTask, backgroundTasksOf, SerialQueue } from '@holdfast/contract/internal';
import { Alarm } from './alarm.js';
import { retryPauseMs } from './delays.js';

const CONFLICT_PAUSE_MS_MAX = 250;

export type PassResult =
  | { readonly outcome: 'progress' | 'conflict' }
  | { readonly outcome: 'idle'; readonly nextDueInMs: number; readonly hadWork?: boolean };

/** One round of a background task. */
export interface Pass {
  /** See `FailingTask`. */
  readonly task: string;
  readonly critical?: boolean;
  /** A change to one of these starts a pass. */
  readonly namespaces?: readonly string[];
  /** The minimum time between an idle pass and the next. Default 0. */
  readonly pauseMs?: number;
  /** The sleep after a failure. Default: a backoff that grows to 5 seconds, and that `wake` does not cut short. */
  readonly retryMs?: number;
  run(inBackground: boolean): Promise<PassResult>;
  onChange?(namespace: string): void;
}

interface LoopParts {
  /** Failures are reported as background tasks of this store. */
  /** A pass that watches no namespace may have a placeholder. */
  readonly store: object & Partial<Pick<JobStore, 'onEntriesChanged'>>;
  readonly clock: Clock;
  /** Lets the process exit between passes. Default: true. */
  readonly unref?: boolean;
  /** The longest sleep. */
  readonly maintenanceMs?: number;
  /** Receives the first of consecutive failures, before `hasFailed` is set. */
  onError?(error: unknown): void;
  onStoreClosed?(): void;
}

export function idleFor(nextDueInMs: number): PassResult {
  return { outcome: 'idle', nextDueInMs };
}

/** A pass that is repeated at a fixed interval, whether or not it fails. */
export function periodicPass(task: string, intervalMs: number, work: () => Promise<unknown>): Pass {
  return { task, retryMs: intervalMs, run: () => work().then(() => idleFor(intervalMs)) };
}

/**
 * The loop of every background task: it repeats a pass while that has work, sleeps while it has none, and backs off
 * after conflicts and failures. Passes never overlap.
 */
export class PassLoop {
  readonly pass: Pass;
  readonly #parts: LoopParts;
  readonly #task: BackgroundTask;
  readonly #changes: Alarm;
  /** Rung only by `stop`, so that changes do not cut a pause short. */
  readonly #backoff: Alarm;
  readonly #passes = new SerialQueue();
  #subscriptions: (() => void)[] | undefined;
  #firstPass: Promise<void> | undefined;
  #failures = 0;
  #isStopped = false;

  constructor(pass: Pass, parts: LoopParts) {
    const { store, clock, unref = true } = parts;
    this.pass = pass;
    this.#parts = parts;
    this.#task = backgroundTasksOf(store).create(pass.task, { critical: pass.critical === true });
    this.#changes = new Alarm(clock, unref);
    this.#backoff = new Alarm(clock, unref);
  }

  get hasFailed(): boolean {
    return this.#task.hasFailed;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** Runs passes until `stop`. Resolves after the first, and never rejects. Idempotent. */
  start(delayMs = 0): Promise<void> {
    this.#firstPass ??= new Promise((resolve) => void this.#run(delayMs, resolve).then(resolve));
    return this.#firstPass;
  }

  /** Runs passes until one is idle, without timers. Returns whether there was anything to do. */
  async drain(): Promise<boolean> {
    for (let hadWork = false; ; hadWork = true) {
      const result = await this.#runPass(false);
      if (result.outcome === 'idle') return hadWork || result.hadWork === true;
    }
  }

  /** Runs other work so that it overlaps no pass, also after `stop`. */
  betweenPasses<Result>(work: () => Promise<Result>): Promise<Result> {
    return this.#passes.take(work);
  }

  wake(): void {
    this.#changes.ring();
  }

  /** Starts no further pass, and leaves no timer. */
  stop(): void {
    this.#isStopped = true;
    this.#task.reset();
    for (const unsubscribe of this.#subscriptions?.splice(0) ?? []) unsubscribe();
    this.#changes.ring();
    this.#backoff.ring();
  }

  /** Stops, waits for the current pass, and then runs `finalWork`. */
  close(finalWork = async (): Promise<void> => {}): Promise<void> {
    this.stop();
    return this.betweenPasses(finalWork);
  }

  async #run(delayMs: number, afterPass: () => void): Promise<void> {
    if (delayMs > 0) await this.#changes.sleep(delayMs);
    for (let conflicts = 0; !this.#isStopped;) {
      const result = await this.#tryPass();
      afterPass();
      conflicts = result?.outcome === 'conflict' ? conflicts + 1 : 0;
      if (result === undefined) await this.#backoff.sleep(retryPauseMs(this.#failures));
      else if (result.outcome === 'idle') await this.#sleep(result.nextDueInMs);
      else if (conflicts > 1) await this.#backoff.sleep(conflictPauseMs(conflicts));
    }
  }

  /** Returns `undefined` after a failure that needs a backoff. */
  async #tryPass(): Promise<PassResult | undefined> {
    try {
      this.#subscriptions ??= this.pass.namespaces?.flatMap((namespace) => this.#subscribe(namespace) ?? []);
      this.#changes.reset();
      const result = await this.#runPass(true);
      this.#failures = 0;
      this.#task.succeeded();
      return result;
    } catch (error) {
      if (error instanceof HoldfastError && error.code === 'STORE_CLOSED') this.#parts.onStoreClosed?.();
      if (this.#failures++ === 0 && !this.#isStopped) this.#parts.onError?.(error);
      if (!this.#isStopped) this.#task.failed(error);
      return this.pass.retryMs === undefined ? undefined : idleFor(this.pass.retryMs);
    }
  }

  #subscribe(namespace: string): (() => void) | undefined {
    return this.#parts.store.onEntriesChanged?.(namespace, () => {
      this.pass.onChange?.(namespace);
      this.wake();
    });
  }

  async #sleep(ms: number): Promise<void> {
    const { clock, maintenanceMs = ms } = this.#parts;
    const pausedUntilMs = clock.monotonicMs() + (this.pass.pauseMs ?? 0);
    await this.#changes.sleep(Math.min(ms, maintenanceMs));
    if (pausedUntilMs > clock.monotonicMs()) await this.#backoff.sleep(pausedUntilMs - clock.monotonicMs());
  }

  #runPass(inBackground: boolean): Promise<PassResult> {
    return this.#passes.take(async () => (this.#isStopped ? idleFor(0) : this.pass.run(inBackground)));
  }
}

/**
 * Repeated conflicts mean that another process is doing the work. The jitter keeps the losers from returning together.
 */
function conflictPauseMs(conflicts: number): number {
  const longestMs = Math.min(CONFLICT_PAUSE_MS_MAX, 5 * 2 ** conflicts);
  return randomInt(longestMs / 2, longestMs);
}

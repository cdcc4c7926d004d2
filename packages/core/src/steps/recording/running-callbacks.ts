import { Snooze } from '@holdfast/contract';
import { ABORT_MS, endsWithin } from '../../runtime/delays.js';
import { TimeLimit } from '../../runtime/time-limit.js';
import type { CallbackStart, CallbackTimeout } from '../handler/step-backend.js';
import type { StepAttempt, StepParts } from './step-parts.js';

/** One call of a step's callback. */
export interface RunningCallback {
  readonly start: CallbackStart;
  readonly onTimeout: (timeout: CallbackTimeout) => void;
  readonly startedAtMs: number;
  readonly outer: RunningCallback | undefined;
  /** The callbacks of its inner steps that are running. */
  readonly inner: Set<RunningCallback>;
  /** How many of its inner steps wait for their next attempt. */
  backoffs: number;
  limit?: TimeLimit;
  timeout?: CallbackTimeout;
  /** After a timeout: resolves when the callback has ended or has become a runaway. */
  stopped?: Promise<void>;
  onEnd?: () => void;
}

/**
 * Enforces the time limits of one run's callbacks from the worker's thread, which an isolated callback cannot block.
 * No limit, the job's included, counts the time spent in a backoff or waiting for the store.
 */
export class RunningCallbacks {
  /** Whether the run was aborted in order to kill the isolate of a callback. */
  hasAbortedRun = false;
  readonly #attempt: StepAttempt;
  readonly #parts: StepParts;
  /** The latest call of each step, until its outcome is recorded. */
  readonly #unrecorded = new Map<string, RunningCallback>();
  readonly #handler = { inner: new Set<RunningCallback>(), backoffs: 0 };
  #isStoreBlocked = false;

  constructor(attempt: StepAttempt, parts: StepParts) {
    this.#attempt = attempt;
    this.#parts = parts;
  }

  get hasTimeLimit(): boolean {
    return [...this.#unrecorded.values()].some(({ limit }) => limit !== undefined);
  }

  /** The steps whose outcomes are not being recorded yet, and which have no running step inside them. */
  innermost(): string[] {
    const names: string[] = [];
    for (const [name, { inner }] of this.#unrecorded) if (inner.size === 0) names.push(name);
    return names;
  }

  get(name: string | undefined): RunningCallback | undefined {
    return name === undefined ? undefined : this.#unrecorded.get(name);
  }

  /** See `StepBackend.start`. */
  start(start: CallbackStart, onTimeout: RunningCallback['onTimeout']): () => void {
    const { clock } = this.#parts;
    const { name: step, parent, policy } = start;
    const { timeoutMs } = policy;
    const [outer, startedAtMs] = [this.get(parent), clock.monotonicMs()];
    const call: RunningCallback = { start, onTimeout, startedAtMs, outer, inner: new Set(), backoffs: 0 };
    this.#unrecorded.set(step, call);
    (outer ?? this.#handler).inner.add(call);
    if (outer?.timeout !== undefined) this.#timeOut(call, outer.timeout);
    else if (timeoutMs !== undefined)
      call.limit = new TimeLimit(clock, timeoutMs, () => this.#timeOut(call, { step, timeoutMs }), true);
    this.#updateLimits(call);
    return () => {
      this.#detach(call);
      call.onEnd?.();
    };
  }

  /** Call when the outcome of the step's attempt is about to be recorded. */
  take(name: string): RunningCallback | undefined {
    const call = this.#unrecorded.get(name);
    this.#unrecorded.delete(name);
    if (call !== undefined) this.#detach(call);
    return call;
  }

  takeAll(): RunningCallback[] {
    return [...this.#unrecorded.keys()].map((name) => this.take(name)!);
  }

  /** See `StepBackend.countBackoffs`. */
  countBackoffs(parent: string, change: number): void {
    const outer = this.get(parent);
    if (outer !== undefined) outer.backoffs += change;
    this.#updateLimits(outer);
  }

  setStoreBlocked(isBlocked: boolean): void {
    this.#isStoreBlocked = isBlocked;
    for (const call of [undefined, ...this.#unrecorded.values()]) this.#updateLimits(call);
  }

  #detach(call: RunningCallback): void {
    const { outer } = call;
    if (!(outer ?? this.#handler).inner.delete(call)) return;
    call.limit?.clear();
    if (outer?.start.policy.isDefaultTimeout) outer.limit?.restart();
    this.#updateLimits(outer);
  }

  /** Pauses or resumes time limits. A default limit is paused during inner steps, because each has its own. */
  #updateLimits(innermost: RunningCallback | undefined): void {
    for (let call = innermost; call !== undefined; call = call.outer) {
      const isLeftToInner = call.start.policy.isDefaultTimeout && call.inner.size > 0;
      call.limit?.setPaused(this.#isStoreBlocked || isLeftToInner || isInBackoff(call));
    }
    this.#attempt.timeLimit?.setPaused(this.#isStoreBlocked || isInBackoff(this.#handler));
  }

  #timeOut(call: RunningCallback, timeout: CallbackTimeout): void {
    if (call.timeout !== undefined) return;
    call.timeout = timeout;
    for (const inner of call.inner) this.#timeOut(inner, timeout);
    call.stopped = this.#stop(call, timeout);
    call.onTimeout(timeout);
  }

  async #stop(call: RunningCallback, { timeoutMs }: CallbackTimeout): Promise<void> {
    const { name: step, isIsolated } = call.start;
    const attempt = this.#attempt;
    const ended = new Promise<void>((resolve) => {
      call.onEnd = resolve;
    });
    await Promise.all([...call.inner].map(({ stopped }) => stopped));
    if (await endsWithin(this.#parts.clock, ABORT_MS, ended)) return;
    if (!isIsolated)
      return this.#parts.runaways.add({ job: attempt.eventJob, step, timeoutMs }, call.startedAtMs, ended);
    if (attempt.aborted === undefined) {
      this.hasAbortedRun = true;
      attempt.call.interruption ??= { error: new Snooze(0, 'A step has timed out, and its isolate was killed.') };
      attempt.abort('timeout');
    }
    // The handler must not continue beside the callback. The job is replayed once the isolate is dead.
    await new Promise(() => {});
  }
}

/** Whether all unfinished steps inside a callback are waiting for their next attempts. */
function isInBackoff({ inner, backoffs }: Pick<RunningCallback, 'inner' | 'backoffs'>): boolean {
  for (const call of inner) if (!isInBackoff(call)) return false;
  return backoffs > 0 || inner.size > 0;
}

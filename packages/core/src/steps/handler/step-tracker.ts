import { CancelJob, type Clock, type JobStep, Snooze, StepUsageError, type TimerHandle } from '@holdfast/contract';
import { describedValue, realTime, STORE_LIMITS } from '@holdfast/contract/internal';
import { toJobError, withoutFrames } from '../../errors/job-error.js';
import { listenForAbort } from '../../runtime/abort-listener.js';
import { afterMicrotasks } from '../../runtime/delays.js';
import { hasCallback } from '../storage/step-records.js';
import { CallbackCall } from './callback-call.js';
import type { HandlerCall } from './handler-call.js';
import type { StepBackend } from './step-backend.js';
import { type CalledStep, type SeenFailure, StepScope, scopesAround } from './step-scope.js';

export interface TrackerParts {
  readonly backend: StepBackend;
  readonly call: HandlerCall;
  readonly clock: Clock;
  readonly context: { readonly signal: AbortSignal };
}

type Work = (step: CalledStep) => Promise<unknown>;

interface Pause {
  readonly step: CalledStep;
  /** Monotonic time. */
  readonly endsAtMs: number;
  cancel(): void;
  end(): void;
}

/** The promise of a step. It can be awaited long after it has rejected, and it knows whether it has been awaited. */
class StepPromise<Result> extends Promise<Result> {
  isAwaited = false;

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  constructor(executor: ConstructorParameters<typeof Promise<Result>>[0]) {
    super(executor);
    void super.then(undefined, () => {});
  }

  // biome-ignore lint/suspicious/noThenProperty: `await` calls this method of a subclass.
  override then<Value = Result, Recovered = never>(
    onResult?: ((result: Result) => Value | PromiseLike<Value>) | null,
    onError?: ((error: unknown) => Recovered | PromiseLike<Recovered>) | null,
  ): Promise<Value | Recovered> {
    this.isAwaited = true;
    return super.then(onResult, onError);
  }
}

/** Tracks the unfinished steps of one attempt, and suspends the job when all of them are waiting. */
export class StepTracker {
  readonly #backend: StepBackend;
  readonly #call: HandlerCall;
  readonly #clock: Clock;
  readonly #context: TrackerParts['context'];
  readonly #handler = new StepScope();
  readonly #called = new Map<string, CalledStep>();
  readonly #unfinished = new Map<string, JobStep['kind']>();
  readonly #pauses = new Set<Pause>();
  /** Each is called once no step of its scope is running. */
  readonly #idleListeners = new Map<() => void, StepScope>();
  #hasReceive = false;
  #hasParallelFailure = false;
  /** Whether the latest top-level step to end left others running. */
  #hasRaceLosers = false;

  constructor({ backend, call, clock, context }: TrackerParts) {
    this.#backend = backend;
    this.#call = call;
    this.#clock = clock;
    this.#context = context;
    call.awaitSteps = (hasThrown, value, isOutermost) =>
      hasThrown ? this.#afterThrow(value) : this.#afterReturn(isOutermost);
  }

  get hasParallelSteps(): boolean {
    return this.#unfinished.size > 1;
  }

  get #isIdle(): boolean {
    return this.#unfinished.size === this.#pauses.size;
  }

  /** Runs a step, unless it is misused or the attempt has been decided. */
  track(name: string, kind: JobStep['kind'], work: Work): Promise<unknown> {
    const promise: StepPromise<unknown> = new StepPromise((resolve, reject) => {
      this.#track(name, kind, work, () => promise.isAwaited).then(resolve, reject);
    });
    return promise;
  }

  async #track(name: string, kind: JobStep['kind'], work: Work, isAwaited: () => boolean): Promise<unknown> {
    const outer = CallbackCall.current(this.#context);
    // The delay keeps a loop around the step from blocking the event loop.
    if (outer?.timeout !== undefined) await nextTurn().then(() => outer.throwIfTimedOut());
    if (outer?.interruption !== undefined) await nextTurn().then(() => Promise.reject(outer.interruption?.error));
    if (outer === undefined && (this.#hasParallelFailure || this.#hasRaceLosers) && !hasCallback({ kind })) {
      // The code after a `Promise.race` or a rejected `Promise.all` has no way to await the other steps.
      if (this.#unfinished.size > 0) await this.#untilIdle(this.#handler);
      this.#hasParallelFailure = false;
    }
    if (this.#call.isOver || this.#call.interruption !== undefined) return this.#skip(name);
    this.#checkStart(name, kind);
    const step = (outer ?? this.#handler).start(name, isAwaited);
    this.#called.set(name, step);
    this.#unfinished.set(name, kind);
    this.#hasReceive ||= kind === 'receive';
    try {
      return await work(step);
    } finally {
      this.#unfinished.delete(name);
      step.scope.end(step);
      if (step.failure !== undefined && step.scope.running > 0) this.#hasParallelFailure = true;
      if (outer === undefined) this.#hasRaceLosers = step.scope.running > 0;
      if (this.#pauses.size > 0 || this.#idleListeners.size > 0) void this.#checkIdle();
    }
  }

  /** Prepares the retry of a handler or callback that has thrown, once the steps that it started have ended. */
  async failScope(scope: StepScope, error: unknown): Promise<void> {
    scope.fail(error);
    if (scope !== this.#handler && scope.steps.length === 0) return;
    for (const pause of [...this.#pauses]) if (failureAround(pause.step) !== undefined) pause.end();
    await this.#untilIdle(scope);
    const isInterrupted = this.#call.interruption !== undefined || this.#context.signal.aborted;
    if (scope.failures.length > 0 && !isInterrupted)
      await this.#backend.recordRethrown(namesOf(scope.failures), namesOf(scope.sources)).catch(this.interrupt);
    for (const [name, step] of this.#called) if (scopesAround(step).includes(scope)) this.#called.delete(name);
  }

  async #afterThrow(error: unknown): Promise<void> {
    // An error has become the attempt's interruption.
    await this.failScope(this.#handler, error).catch(() => {});
    this.#handler.reopen();
    if (this.#hasReceive) this.#backend.warnOfUnread();
  }

  /** Until the outermost call has returned, an interceptor or the subscriber of an Observable may yet await a step. */
  async #afterReturn(isOutermost: boolean): Promise<void> {
    await this.#untilIdle(this.#handler);
    if (isOutermost) this.#call.interruption ??= unawaitedFailure(this.#called.values());
    if (this.#hasReceive) this.#backend.warnOfUnread();
  }

  /**
   * Keeps a callback that has returned from being recorded before the steps that it did not await, because a replay
   * would never reach them again. Returns `undefined` if there are none.
   */
  awaitInnerSteps(scope: StepScope): Promise<void> | undefined {
    if (scope.steps.every(({ isAwaited }) => isAwaited())) return undefined;
    return this.#untilIdle(scope).then(() => {
      this.#call.interruption ??= unawaitedFailure(scope.steps);
      this.throwIfInterrupted();
    });
  }

  /** Makes an error the outcome of the attempt, unless an earlier one is, and throws it. Running steps still finish. */
  readonly interrupt = (error: unknown): never => {
    this.#call.interruption ??= { error };
    for (const pause of [...this.#pauses]) pause.end();
    throw error;
  };

  misused(name: string, problem: string): never {
    return this.interrupt(new StepUsageError(name, problem));
  }

  /** Treats any error of `check` as misuse. */
  async checked<Result>(name: string, problem: string, check: () => Result | Promise<Result>): Promise<Result> {
    try {
      const result = check();
      return result instanceof Promise ? await result : result;
    } catch (error) {
      // The check may have been waiting for the store.
      this.throwIfAborted();
      return this.misused(name, `${problem}: ${toJobError(error).message}`);
    }
  }

  throwIfInterrupted(): void {
    if (this.#call.interruption !== undefined) throw this.#call.interruption.error;
  }

  throwIfAborted(): void {
    if (this.#context.signal.aborted) this.interrupt(this.#context.signal.reason);
  }

  /**
   * Resolves after `ms` if other steps keep running for that long, since one of them may be awaiting this one.
   * Otherwise the job is suspended, and the promise never settles.
   */
  async pause(step: CalledStep, ms: number): Promise<void> {
    this.#checkPause(step);
    const { owner } = step.scope;
    if (owner !== undefined) this.#backend.countBackoffs(owner.name, 1);
    await new Promise<void>((resolve) => {
      const end = (): void => {
        cancel();
        this.#pauses.delete(pause);
        resolve();
      };
      const timer: TimerHandle = this.#clock.setTimer(ms, end);
      const stopListening = listenForAbort(this.#context.signal, end);
      const cancel = (): void => {
        this.#clock.clearTimer(timer);
        stopListening();
      };
      const pause: Pause = { step, endsAtMs: this.#clock.monotonicMs() + ms, cancel, end };
      this.#pauses.add(pause);
      void this.#checkIdle();
    });
    if (owner !== undefined) this.#backend.countBackoffs(owner.name, -1);
    this.#checkPause(step);
  }

  #checkPause(step: CalledStep): void {
    this.throwIfInterrupted();
    this.throwIfAborted();
    const thrown = failureAround(step);
    if (thrown === undefined) return;
    step.scope.interruption = thrown;
    throw thrown.error;
  }

  /** Abandons the waiting steps. If the handler has failed meanwhile, its error stands. */
  suspend(name: string, ms: number): Promise<never> {
    for (const pause of this.#pauses) pause.cancel();
    this.#pauses.clear();
    this.#unfinished.clear();
    if (this.#handler.thrown === undefined && this.#call.interruption === undefined) {
      const delayMs = Math.min(Math.ceil(ms), STORE_LIMITS.delayMsMax);
      this.#call.interruption = { error: new Snooze(delayMs, `The step ${describedValue(name)} is waiting.`) };
      this.#backend.noteSuspension(name);
    }
    this.#call.abandon();
    void this.#checkIdle();
    return new Promise(() => {});
  }

  #untilIdle(scope: StepScope): Promise<void> {
    void this.#checkIdle();
    return new Promise((resolve) => this.#idleListeners.set(resolve, scope));
  }

  async #checkIdle(): Promise<void> {
    // The code that awaited the last step may be about to start another.
    await afterMicrotasks();
    const [first] = this.#isIdle ? [...this.#pauses].sort((one, other) => one.endsAtMs - other.endsAtMs) : [];
    if (first !== undefined) return void this.suspend(first.step.name, first.endsAtMs - this.#clock.monotonicMs());
    for (const [listener, scope] of this.#idleListeners) {
      if (scope === this.#handler ? !this.#isIdle : scope.running > 0) continue;
      this.#idleListeners.delete(listener);
      listener();
    }
  }

  #checkStart(name: string, kind: JobStep['kind']): void {
    if (this.#called.has(name)) {
      const hint = 'Give each step its own name; in a loop, include the index or an id.';
      this.misused(name, `was called twice in one run. ${hint}`);
    }
    // A waiting step is always the only unfinished one.
    const [[other, otherKind] = []] = this.#unfinished;
    const waiting = otherKind && [kind, otherKind].find((one) => !hasCallback({ kind: one }));
    if (waiting === undefined) return;
    const problem = `was called while ${describedValue(other)} was unfinished, but ${waiting} cannot overlap with a step.`;
    this.misused(name, `${problem} Await each step before it, and then the ${waiting} itself.`);
  }

  async #skip(name: string): Promise<never> {
    if (this.#call.isOver && this.#call.hasReturned) {
      throw new StepUsageError(name, 'was called after its handler had returned, and did not run. Await every step.');
    }
    if (this.#isIdle) {
      this.#call.abandon();
      return new Promise(() => {});
    }
    // A running step may be awaiting this one. The delay keeps a loop around it from blocking the event loop.
    await nextTurn();
    throw this.#call.interruption?.error;
  }
}

/** The error of a callback that the step is nested in. Nothing waits for the step's next attempt then. */
function failureAround(step: CalledStep): StepScope['thrown'] {
  return scopesAround(step).find(({ owner, thrown }) => owner !== undefined && thrown !== undefined)?.thrown;
}

/** No `catch` has seen such a failure, so it decides the attempt. The dead jobs of a `spawn` are not an error. */
function unawaitedFailure(steps: Iterable<CalledStep>): HandlerCall['interruption'] {
  for (const { name, failure, isAwaited } of steps) {
    const cause = failure?.error;
    if (cause === undefined || isAwaited()) continue;
    if (cause instanceof CancelJob) return { error: cause };
    const problem = 'failed, but was never awaited. Await every step, and retry the job to run this one again.';
    return { error: withoutFrames(new StepUsageError(name, problem, { cause })) };
  }
  return undefined;
}

function namesOf(failures: readonly SeenFailure[]): string[] {
  return failures.map(({ step }) => step.name);
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => realTime.setImmediate(resolve));
}

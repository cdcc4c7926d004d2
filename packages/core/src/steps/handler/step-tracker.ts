import { type Clock, type JobStep, Snooze, StepUsageError, type TimerHandle } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { describedValue, STORE_LIMITS } from '@holdfast/contract/rules';
import { listenForAbort } from '../../runtime/abort-listener.js';
import { afterMicrotasks } from '../../runtime/delays.js';
import type { HandlerCall } from './handler-call.js';

const WAITING_KINDS: readonly JobStep['kind'][] = ['sleep', 'receive', 'spawn'];

interface Pause {
  readonly name: string;
  /** Monotonic time. */
  readonly endsAtMs: number;
  cancel(): void;
  end(): void;
}

/** Tracks the unfinished steps of one attempt, and suspends the job when all of them are waiting. */
export class StepTracker {
  readonly #call: HandlerCall;
  readonly #clock: Clock;
  readonly #context: { readonly signal: AbortSignal };
  readonly #names = new Set<string>();
  readonly #unfinished = new Map<string, JobStep['kind']>();
  readonly #pauses = new Set<Pause>();
  readonly #idleListeners: (() => void)[] = [];
  #hasThrown = false;

  constructor(call: HandlerCall, clock: Clock, context: { readonly signal: AbortSignal }) {
    this.#call = call;
    this.#clock = clock;
    this.#context = context;
    call.awaitSteps = (hasThrown) => {
      this.#hasThrown = hasThrown;
      void this.#checkIdle();
      return new Promise((resolve) => this.#idleListeners.push(resolve));
    };
  }

  /** Whether the handler has ended with an error. Parallel steps may still be running. */
  get hasThrown(): boolean {
    return this.#hasThrown;
  }

  get #isIdle(): boolean {
    return this.#unfinished.size === this.#pauses.size;
  }

  /** Runs a step, unless it is misused or the attempt has been decided. */
  track<Result>(name: string, kind: JobStep['kind'], work: () => Promise<Result>): Promise<Result> {
    const tracked = this.#track(name, kind, work).catch((error) => {
      // An interruption rejects all steps, including those that the handler has not awaited yet.
      if (this.#call.interruption !== undefined) tracked.catch(() => {});
      throw error;
    });
    return tracked;
  }

  /** Returns a function that lets the steps since this call be called again, for code that is about to be retried. */
  mark(): () => void {
    const { size } = this.#names;
    return () => {
      for (const name of [...this.#names].slice(size)) if (!this.#unfinished.has(name)) this.#names.delete(name);
    };
  }

  async #track<Result>(name: string, kind: JobStep['kind'], work: () => Promise<Result>): Promise<Result> {
    if (this.#call.isOver || this.#call.interruption !== undefined) return this.#skip(name);
    this.#checkStart(name, kind);
    this.#names.add(name);
    this.#unfinished.set(name, kind);
    try {
      return await work();
    } finally {
      this.#unfinished.delete(name);
      if (this.#pauses.size > 0 || this.#idleListeners.length > 0) void this.#checkIdle();
    }
  }

  /** Makes an error the outcome of the attempt, unless an earlier one is, and throws it. Running steps still finish. */
  readonly interrupt = (error: unknown): never => {
    this.#call.interruption ??= { error };
    for (const pause of [...this.#pauses]) pause.end();
    throw error;
  };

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
  async pause(name: string, ms: number): Promise<void> {
    this.throwIfInterrupted();
    this.throwIfAborted();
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
      const pause: Pause = { name, endsAtMs: this.#clock.monotonicMs() + ms, cancel, end };
      this.#pauses.add(pause);
      void this.#checkIdle();
    });
    this.throwIfInterrupted();
    this.throwIfAborted();
  }

  /** Abandons the waiting steps. If the handler has failed meanwhile, its error stands. */
  suspend(name: string, ms: number): Promise<never> {
    for (const pause of this.#pauses) pause.cancel();
    this.#pauses.clear();
    this.#unfinished.clear();
    if (!this.#hasThrown) {
      const delayMs = Math.min(Math.ceil(ms), STORE_LIMITS.delayMsMax);
      this.#call.interruption ??= { error: new Snooze(delayMs, `The step ${describedValue(name)} is waiting.`) };
    }
    this.#call.abandon();
    void this.#checkIdle();
    return new Promise(() => {});
  }

  async #checkIdle(): Promise<void> {
    // The code that awaited the last step may be about to start another.
    await afterMicrotasks();
    if (!this.#isIdle) return;
    const [first] = [...this.#pauses].sort((one, other) => one.endsAtMs - other.endsAtMs);
    if (first !== undefined) return void this.suspend(first.name, first.endsAtMs - this.#clock.monotonicMs());
    // An interceptor may call the handler again.
    if (this.#hasThrown) this.#names.clear();
    this.#hasThrown = false;
    for (const listener of this.#idleListeners.splice(0)) listener();
  }

  #checkStart(name: string, kind: JobStep['kind']): void {
    if (this.#names.has(name)) {
      const hint = 'Give each step its own name; in a loop, include the index or an id.';
      this.interrupt(new StepUsageError(name, `was called twice in one run. ${hint}`));
    }
    // A waiting step is always the only unfinished one.
    const [[other, otherKind] = []] = this.#unfinished;
    const waiting = otherKind && [kind, otherKind].find((one) => WAITING_KINDS.includes(one));
    if (waiting === undefined) return;
    const problem = `was called while ${describedValue(other)} was unfinished, but ${waiting} cannot overlap with a step.`;
    this.interrupt(new StepUsageError(name, `${problem} Await each step before it, and then the ${waiting} itself.`));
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
    await new Promise((resolve) => realTime.setImmediate(resolve));
    throw this.#call.interruption?.error;
  }
}

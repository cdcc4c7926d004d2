import type { Clock, TimerHandle } from '@holdfast/contract';
import { OVERSIZED } from '../codecs/size-limit.js';
import { parseWithTypes } from '../codecs/typed-strings.js';
import { NO_FLOW } from '../flows/flow-context.js';
import type { FlowContext, Job } from '../worker/handler.js';
import { LostResult } from '../worker/outcome.js';
import { RunningJob } from '../worker/running-job.js';
import type { Isolate, IsolateEnd, StartIsolate } from './isolate.js';
import { IsolateEndedError } from './isolate-ended-error.js';
import type { FromIsolate, Notes, ToIsolate } from './isolate-messages.js';
import { fromThrown, toThrown } from './thrown-errors.js';

/**
 * Delay between aborting a handler and killing its isolate. Shorter than the worker's ABORT_MS, so that the attempt has
 * ended before the worker gives up on it.
 */
const KILL_AFTER_MS = 400;

export interface HandlerIsolateOptions {
  readonly isolation: 'thread' | 'process';
  readonly start: StartIsolate;
  readonly clock: Clock;
  /** See `IsolatedRun`. Default: false. */
  readonly hasDefaultCodec?: boolean;
}

interface Run {
  readonly number: number;
  readonly context: FlowContext;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** Manages one thread or process, which runs at most one attempt at a time. */
export class HandlerIsolate {
  /** Resolves when the isolate has exited. Never rejects. */
  readonly gone: Promise<IsolateEnd>;
  readonly #options: HandlerIsolateOptions;
  readonly #isolate: Isolate;
  #run: Run | undefined;
  #runs = 0;
  #isUsable = true;
  #idleTimer: TimerHandle | undefined;

  constructor(options: HandlerIsolateOptions) {
    this.#options = options;
    this.#isolate = options.start((message) => this.#receive(message));
    this.gone = this.#isolate.gone;
    void this.gone.then((end) => this.#ended(end));
  }

  /** Whether the isolate can run another attempt. */
  get isUsable(): boolean {
    return this.#isUsable;
  }

  /** Runs one attempt and settles as the handler does. Rejects with IsolateEndedError if the isolate exits first. */
  async run(job: Job, context: FlowContext): Promise<unknown> {
    const { clock, hasDefaultCodec = false } = this.#options;
    const { signal, token, attempt, worker, flow } = context;
    const cloneable = { token, attempt, worker, ...(flow && { flow }) };
    let killTimer: TimerHandle | undefined;
    const abort = () => {
      this.#isolate.post({ kind: 'abort', reason: signal.reason.reason });
      killTimer = clock.setTimer(KILL_AFTER_MS, () => {
        this.kill();
        this.#run?.reject(signal.reason);
      });
    };
    try {
      return await new Promise<unknown>((resolve, reject) => {
        const number = ++this.#runs;
        this.#run = { number, context, resolve, reject };
        this.#isolate.post({ kind: 'run', run: number, job, hasDefaultCodec, context: cloneable });
        if (signal.aborted) abort();
        else signal.addEventListener('abort', abort, { once: true });
      });
    } finally {
      this.#run = undefined;
      signal.removeEventListener('abort', abort);
      if (killTimer !== undefined) clock.clearTimer(killTimer);
    }
  }

  /**
   * Asks the isolate to exit. The message is sent only once, because a second one would call the module's `close`
   * again.
   */
  end(): void {
    if (!this.#isUsable) return;
    this.#isUsable = false;
    this.stopIdling();
    this.#isolate.post({ kind: 'end' });
  }

  kill(): void {
    this.#isUsable = false;
    this.#isolate.kill();
  }

  idleFor(ms: number, then: () => void): void {
    this.#idleTimer = this.#options.clock.setTimer(ms, then, true);
  }

  stopIdling(): void {
    if (this.#idleTimer !== undefined) this.#options.clock.clearTimer(this.#idleTimer);
    this.#idleTimer = undefined;
  }

  #receive(message: FromIsolate): void {
    const run = this.#run;
    // All other messages are short text, so an unreadable one must have been the handler's result.
    if (message.kind === 'unreadable') run?.resolve(new LostResult(message.why));
    if (run === undefined || message.run !== run.number) return;
    switch (message.kind) {
      case 'returned':
        run.resolve(message.value);
        break;
      case 'oversizedResult':
        run.resolve(OVERSIZED);
        break;
      case 'lostResult':
        run.resolve(new LostResult(message.why));
        break;
      case 'threw':
        if (message.broken === true) this.end();
        run.reject(fromThrown(message.thrown, run.context.signal.reason));
        break;
      case 'notes':
        note(run.context, message);
        break;
      case 'extend':
        void this.#extend(run, message.call, message.leaseMs);
        break;
      case 'readFlow':
        void this.#readFlow(run, message);
        break;
    }
  }

  async #extend(run: Run, call: number, leaseMs: number | undefined): Promise<void> {
    const { context } = run;
    try {
      await context.extend(leaseMs);
      this.#reply(run, { kind: 'extended', call });
    } catch (error) {
      this.#reply(run, { kind: 'extended', call, thrown: toThrown(error, context.signal.reason) });
    }
  }

  async #readFlow(run: Run, { call, method, from }: Extract<FromIsolate, { kind: 'readFlow' }>): Promise<void> {
    const reads = (run.context instanceof RunningJob && run.context.flowReads) || NO_FLOW;
    try {
      this.#reply(run, { kind: 'flowRead', call, value: await reads[method](from) });
    } catch (error) {
      this.#reply(run, { kind: 'flowRead', call, thrown: toThrown(error) });
    }
  }

  /**
   * Drops replies to an attempt that has ended. Call numbers restart with each attempt, so the next one would mistake
   * them for its own.
   */
  #reply(run: Run, reply: Extract<ToIsolate, { kind: 'extended' | 'flowRead' }>): void {
    if (this.#run === run) this.#isolate.post(reply);
  }

  #ended({ exitCode, signal, uncaught }: IsolateEnd): void {
    this.#isUsable = false;
    const cause = uncaught === undefined ? {} : { cause: fromThrown(uncaught, undefined) };
    this.#run?.reject(new IsolateEndedError(this.#options.isolation, { exitCode, signal, ...cause }));
  }
}

function note(context: FlowContext, { progress, progressError, lines, droppedLines }: Notes): void {
  if (progress !== undefined) context.progress(parseWithTypes(progress));
  if (progressError !== undefined && context instanceof RunningJob) {
    context.rejectProgress(fromThrown(progressError, undefined));
  }
  if (droppedLines > 0 && context instanceof RunningJob) context.countDroppedLines(droppedLines);
  for (const line of lines) context.log(line);
}

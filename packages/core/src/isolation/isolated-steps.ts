/** Carries the calls of steps from an isolate, which runs the callbacks, to its worker, which records the results. */

import type { JobStep } from '@holdfast/contract';
import { defaultCodec } from '../codecs/default-codec.js';
import { richCodec } from '../codecs/rich-codec.js';
import { readOr } from '../errors/error-cause.js';
import type { CallbackStart, CallbackTimeout, StepBackend } from '../steps/handler/step-backend.js';
import { encodeValue, fromStored } from '../steps/storage/step-records.js';
import type { StepCall, Thrown } from './isolate-messages.js';
import { packForCodec, unpack } from './portable-values.js';
import { fromThrown, toThrown } from './thrown-errors.js';

type CallWorker = <Result>(call: StepCall) => Promise<Result>;

/** The isolate's side. */
export function remoteBackend(callWorker: CallWorker, signal: AbortSignal, hasDefaultCodec: boolean): StepBackend {
  const forward =
    (method: StepCall['method']) =>
    async <Result>(...args: unknown[]): Promise<Result> =>
      callWorker({ method, args: packForCodec(args) });
  const notify =
    (method: StepCall['method']) =>
    (...args: unknown[]): void =>
      void forward(method)(...args).catch(() => {});
  let starts = 0;
  return {
    open: forward('open'),
    restart: forward('restart'),
    warn: notify('warn'),
    noteSuspension: notify('noteSuspension'),
    warnOfUnread: notify('warnOfUnread'),
    finalize: forward('finalize'),
    recordRethrown: forward('recordRethrown'),
    start(callback, onTimeout) {
      const id = ++starts;
      void forward('start')<CallbackTimeout | undefined>(id, callback).then((timeout) => timeout && onTimeout(timeout));
      return () => void forward('end')(id);
    },
    countBackoffs: forward('countBackoffs'),
    checkpoint: forward('checkpoint'),
    complete: forward('complete'),
    fail: (name, failure) => forward('fail')(name, failure),
    sleep: forward('sleep'),
    receive: forward('receive'),
    spawn: (name, jobs) => forward('spawn')(name, jobs),
    encode: hasDefaultCodec ? (...args) => encodeValue(defaultCodec, ...args) : forward('encode'),
    encodeJob: (job, payload, path) => forward('encodeJob')(job, withoutInstances(payload), path),
    decode: (value, queue) =>
      hasDefaultCodec && queue === undefined ? defaultCodec.decode(fromStored(value)) : forward('decode')(value, queue),
    around({ name, kind }, work) {
      void forward('enter')(name, kind);
      const working = work();
      void working.then(
        () => forward('leave')(name),
        (error) => forward('leave')(name, toThrown(error, signal.reason)),
      );
      return working;
    },
  };
}

/**
 * Only the worker knows the codec of a spawned job's queue. A value that `richCodec` accepts reaches it unchanged. Any
 * other may have instances of classes, whose `toJSON` methods can run only here.
 */
function withoutInstances(value: unknown): unknown {
  if (readOr(false, () => Boolean(richCodec.encode(value, 'payload')))) return value;
  return readOr(value, () => defaultCodec.decode(defaultCodec.encode(value, 'payload')));
}

/** The worker's side. */
export class StepServer {
  readonly #backend: StepBackend;
  readonly #signal: AbortSignal;
  /** Ends the stand-in for each callback that is running in the isolate. */
  readonly #entered = new Map<string, (thrown?: Thrown) => void>();
  /** For each running callback, the function that ends its time limit. It stays here until the callback returns. */
  readonly #started = new Map<number, () => void>();

  constructor(backend: StepBackend, signal: AbortSignal) {
    this.#backend = backend;
    this.#signal = signal;
  }

  serve({ method, args: packed }: StepCall): unknown {
    const args = unpack<unknown[]>(packed);
    if (method === 'enter' || method === 'leave' || method === 'start' || method === 'end')
      return Reflect.apply(this[method], this, args);
    return Reflect.apply(this.#backend[method], this.#backend, args);
  }

  enter(name: string, kind: JobStep['kind']): void {
    const standIn = new Promise<void>((resolve, reject) => {
      this.#entered.set(name, (thrown) => (thrown ? reject(fromThrown(thrown, this.#signal.reason)) : resolve()));
    });
    // The isolate handles the error.
    this.#backend.around({ name, kind }, () => standIn).catch(() => {});
  }

  leave(name: string, thrown?: Thrown): void {
    this.#entered.get(name)?.(thrown);
    this.#entered.delete(name);
  }

  /** Resolves when the callback has timed out or ended. */
  start(id: number, callback: CallbackStart): Promise<CallbackTimeout | undefined> {
    return new Promise((resolve) => {
      const end = this.#backend.start({ ...callback, isIsolated: true }, resolve);
      this.#started.set(id, () => {
        end();
        resolve(undefined);
      });
    });
  }

  end(id: number): void {
    this.#started.get(id)?.();
    this.#started.delete(id);
  }

  /** Call when the run has ended. @returns whether a callback was still running */
  endAll(): boolean {
    const ids = [...this.#started.keys()];
    for (const id of ids) this.end(id);
    return ids.length > 0;
  }

  /** Ends the stand-ins of an isolate that has exited. */
  fail(error: unknown): void {
    for (const name of this.#entered.keys()) this.leave(name, toThrown(error, this.#signal.reason));
  }
}

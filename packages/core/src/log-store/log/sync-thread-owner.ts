import { fdatasyncSync } from 'node:fs';
import type { Worker } from 'node:worker_threads';
import { realTime } from '@holdfast/contract/internal';
import { invariant } from '../../runtime/invariant.js';
import { threadEntry } from '../../runtime/thread-entry.js';
import { listenToThread, startThread } from '../../runtime/threads.js';

const NO_REQUEST = -1;
const DESCRIPTOR = 0;
const DONE = 1;
const TOOK_MICROSECONDS = 2;

/** @param tookMs the duration of the system call; `undefined` if the sync failed or did not run on the sync thread */
export type SyncDone = (error: Error | undefined, tookMs: number | undefined) => void;

interface SyncFailure {
  readonly message?: string;
  readonly code?: string;
}

interface Request {
  readonly descriptor: number;
  readonly done: SyncDone;
}

interface InlineSync {
  readonly request: Request;
  readonly failure: Error | undefined;
}

/**
 * Runs `fdatasync` on a dedicated thread. The libuv pool is avoided because an application that saturates it with
 * hashing or file I/O would stall every commit.
 *
 * The thread keeps the process alive only during a sync. If it dies, the running sync fails and the next one starts a
 * new thread.
 */
export class SyncThreadOwner {
  /** The layout is described in sync-thread.js. */
  readonly #shared = new Int32Array(new SharedArrayBuffer(12));
  /** How many of the thread's successful syncs have been reported to callers. */
  #reported: number;
  /** A FIFO queue. The first request is running. */
  readonly #requests: Request[] = [];
  /** A sync that ran on the calling thread and has not been reported yet. */
  #inlineSync: InlineSync | undefined;
  #worker: Worker | undefined;
  #ready = false;
  #closed = false;

  /** @param syncs the counter's initial value, for tests */
  constructor(syncs = 0) {
    this.#reported = syncs;
    this.#shared[DONE] = syncs;
    this.#shared[DESCRIPTOR] = NO_REQUEST;
  }

  /** `done` is called in a later event loop turn or from `reportCompleted`. */
  sync(descriptor: number, done: SyncDone): void {
    invariant(!this.#closed, 'no sync may start after close');
    this.#requests.push({ descriptor, done });
    if (this.#requests.length === 1) this.#next();
  }

  /** Reports a successful sync immediately, without waiting for a possibly busy event loop to deliver the message. */
  reportCompleted(): void {
    if (this.#inlineSync !== undefined && this.#inlineSync.failure === undefined) this.#reportInline(this.#inlineSync);
    else this.#reportFromThread();
  }

  #reportFromThread(): void {
    if (Atomics.load(this.#shared, DONE) === this.#reported) return;
    // Wrap around like the thread's 32-bit counter.
    this.#reported = (this.#reported + 1) | 0;
    this.#finish(this.#requests[0], undefined, Atomics.load(this.#shared, TOOK_MICROSECONDS) / 1000);
  }

  /** Stops the thread once the queued syncs have finished. */
  close(): void {
    this.#closed = true;
    if (this.#requests.length === 0) this.#stop();
  }

  #next(): void {
    const request = this.#requests[0];
    if (request === undefined) {
      this.#worker?.unref();
      if (this.#closed) this.#stop();
      return;
    }
    this.#worker ??= this.#start();
    // The thread takes about 15 ms to start. Until then, sync inline instead of waiting for it.
    if (this.#ready) this.#syncOnThread(this.#worker, request);
    else this.#syncInline(request);
  }

  #syncOnThread(worker: Worker, request: Request): void {
    worker.ref();
    Atomics.store(this.#shared, DESCRIPTOR, request.descriptor);
    Atomics.notify(this.#shared, DESCRIPTOR);
  }

  #start(): Worker {
    const options = { execArgv: [], name: 'holdfast-sync' };
    const thread = startThread(threadEntry('log-store/log/sync-thread.js'), { memory: this.#shared.buffer }, options);
    const { worker } = thread;
    worker.unref();
    listenToThread(thread, (message: 'ready' | 'done' | SyncFailure) => {
      if (message === 'ready') this.#ready = true;
      else if (message === 'done') this.#reportFromThread();
      else this.#finish(this.#requests[0], Object.assign(new Error(message.message), { code: message.code }));
    });
    worker.on('error', (error) => this.#onThreadLost(worker, asError(error)));
    worker.on('exit', () => this.#onThreadLost(worker, new Error("The log's sync thread ended unexpectedly.")));
    return worker;
  }

  #syncInline(request: Request): void {
    let failure: Error | undefined;
    try {
      fdatasyncSync(request.descriptor);
    } catch (error) {
      failure = asError(error);
    }
    const inline = { request, failure };
    this.#inlineSync = inline;
    realTime.setImmediate(() => this.#reportInline(inline));
  }

  #reportInline(inline: InlineSync): void {
    if (this.#inlineSync !== inline) return;
    this.#inlineSync = undefined;
    this.#finish(inline.request, inline.failure);
  }

  #finish(request: Request | undefined, failure: Error | undefined, tookMs?: number): void {
    invariant(request !== undefined && this.#requests[0] === request, 'each sync must complete exactly once');
    this.#requests.shift();
    this.#next();
    request.done(failure, tookMs);
  }

  #onThreadLost(worker: Worker, error: Error): void {
    if (this.#worker !== worker) return;
    this.#worker = undefined;
    this.#ready = false;
    Atomics.store(this.#shared, DESCRIPTOR, NO_REQUEST);
    // The thread may have completed a sync before dying. Report it now, so that it is not credited to a later request.
    this.#reportFromThread();
    const request = this.#requests[0];
    if (request !== undefined && request !== this.#inlineSync?.request) this.#finish(request, error);
  }

  #stop(): void {
    const worker = this.#worker;
    this.#worker = undefined;
    this.#ready = false;
    void worker?.terminate();
  }
}

function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}

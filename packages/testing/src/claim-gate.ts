import { setMaxListeners } from 'node:events';
import type { ClaimRequest, JobStore, LeasedJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { EndlessWorkError } from './endless-work-error.js';

/** Passes claims to their stores only while `during` is running, and holds them back otherwise. */
export class ClaimGate {
  #openers = 0;
  #closed = new AbortController();
  readonly #waiting = new Set<() => void>();
  /** Counted because handlers that do no I/O can follow each other forever without letting a timer fire. */
  #attempts = 0;
  #attemptsMax = 0;
  #endless: EndlessWorkError | undefined;

  /**
   * Opens the gate while `work` runs. Overlapping calls share the first call's `attemptsMax`.
   * @throws EndlessWorkError if more than `attemptsMax` attempts started, which closes the gate early
   */
  async during(attemptsMax: number, work: () => Promise<void>): Promise<void> {
    if (this.#openers++ === 0) this.#open(attemptsMax);
    try {
      await work();
      if (this.#endless !== undefined) throw this.#endless;
    } finally {
      // Abort claims that are waiting inside a store. Otherwise they would receive jobs enqueued later.
      if (--this.#openers === 0) this.#closed.abort();
    }
  }

  /**
   * Resets the attempt count. Call it before advancing the clock.
   * @throws EndlessWorkError if the limit was already exceeded
   */
  resetCount(): void {
    if (this.#endless !== undefined) throw this.#endless;
    this.#attempts = 0;
  }

  /** Like `store.claim`, but waits indefinitely. A claim with neither `waitMs` nor a signal bypasses the gate. */
  async claim(store: JobStore, request: ClaimRequest): Promise<LeasedJob[]> {
    if ((request.waitMs ?? 0) === 0) {
      if (request.signal === undefined) return store.claim(request);
      return this.#isOpen ? this.#counted(await store.claim(request)) : [];
    }
    while (!request.signal?.aborted) {
      if (!this.#isOpen) await this.#opened(request.signal);
      else {
        const jobs = await this.#claimUntilClosed(store, request);
        if (jobs.length > 0) return this.#counted(jobs);
      }
    }
    return [];
  }

  get #isOpen(): boolean {
    return this.#openers > 0 && this.#endless === undefined;
  }

  #counted(jobs: LeasedJob[]): LeasedJob[] {
    this.#attempts += jobs.length;
    if (this.#attempts > this.#attemptsMax) {
      this.#endless ??= new EndlessWorkError(jobs.at(-1)!, this.#attemptsMax);
      this.#closed.abort();
    }
    return jobs;
  }

  #open(attemptsMax: number): void {
    this.#attempts = 0;
    this.#attemptsMax = attemptsMax;
    this.#endless = undefined;
    this.#closed = new AbortController();
    // Every worker adds a listener, and Node warns of a leak above ten.
    setMaxListeners(0, this.#closed.signal);
    for (const go of this.#waiting) go();
  }

  /** Resolves when the gate opens, or when the signal aborts. */
  #opened(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const go = () => {
        this.#waiting.delete(go);
        signal?.removeEventListener('abort', go);
        resolve();
      };
      signal?.addEventListener('abort', go);
      this.#waiting.add(go);
    });
  }

  async #claimUntilClosed(store: JobStore, request: ClaimRequest): Promise<LeasedJob[]> {
    const either = new AbortController();
    const abort = () => either.abort();
    const signals = [request.signal, this.#closed.signal];
    for (const signal of signals) signal?.addEventListener('abort', abort);
    try {
      return await store.claim({ ...request, waitMs: STORE_LIMITS.waitMsMax, signal: either.signal });
    } finally {
      for (const signal of signals) signal?.removeEventListener('abort', abort);
    }
  }
}

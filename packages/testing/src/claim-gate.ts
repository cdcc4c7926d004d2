import { setMaxListeners } from 'node:events';
import type { ClaimRequest, JobStore, LeasedJob } from '@holdfast/contract';
import { EndlessWorkError } from './endless-work-error.js';

/** Lets claims through to their stores while something is under way, and holds them back otherwise. */
export class ClaimGate {
  #openers = 0;
  #shut = new AbortController();
  readonly #waiting = new Set<() => void>();
  /** Counted, since handlers that wait for nothing outside follow each other without giving any timer a turn. */
  #attempts = 0;
  #attemptsMax = 0;
  #endless: EndlessWorkError | undefined;

  /**
   * Open until the work has ended; several may overlap, and then share the bound of the first.
   * @throws EndlessWorkError where it was shut early, after more attempts than that.
   */
  async during(attemptsMax: number, work: () => Promise<void>): Promise<void> {
    if (this.#openers++ === 0) this.#open(attemptsMax);
    try {
      await work();
      if (this.#endless !== undefined) throw this.#endless;
    } finally {
      // Claims that wait inside a store would get what is enqueued later.
      if (--this.#openers === 0) this.#shut.abort();
    }
  }

  /** Before time moves on: attempts are counted from here. @throws EndlessWorkError where they were too many already. */
  countAnew(): void {
    if (this.#endless !== undefined) throw this.#endless;
    this.#attempts = 0;
  }

  /** Answers as the store does, but waits for as long as it takes. A claim that does not want to wait is never held back. */
  async claim(store: JobStore, request: ClaimRequest): Promise<LeasedJob[]> {
    if ((request.waitMs ?? 0) === 0) return store.claim(request);
    while (!request.signal?.aborted) {
      if (this.#openers === 0 || this.#endless !== undefined) await this.#opened(request.signal);
      else {
        const jobs = await this.#claimUntilShut(store, request);
        if (jobs.length > 0) return this.#counted(jobs);
      }
    }
    return [];
  }

  #counted(jobs: LeasedJob[]): LeasedJob[] {
    this.#attempts += jobs.length;
    if (this.#attempts > this.#attemptsMax) {
      this.#endless ??= new EndlessWorkError(jobs.at(-1)!, this.#attemptsMax);
      this.#shut.abort();
    }
    return jobs;
  }

  #open(attemptsMax: number): void {
    this.#attempts = 0;
    this.#attemptsMax = attemptsMax;
    this.#endless = undefined;
    this.#shut = new AbortController();
    // Each worker listens, and Node takes more than ten for a leak.
    setMaxListeners(0, this.#shut.signal);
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

  async #claimUntilShut(store: JobStore, request: ClaimRequest): Promise<LeasedJob[]> {
    const either = new AbortController();
    const abort = () => either.abort();
    const signals = [request.signal, this.#shut.signal];
    for (const signal of signals) signal?.addEventListener('abort', abort);
    try {
      return await store.claim({ ...request, signal: either.signal });
    } finally {
      for (const signal of signals) signal?.removeEventListener('abort', abort);
    }
  }
}

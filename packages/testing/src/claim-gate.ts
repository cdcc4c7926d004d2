import { setMaxListeners } from 'node:events';
import type { ClaimRequest, JobStore, LeasedJob } from '@holdfast/contract';
import { STORE_LIMITS, underlyingStore } from '@holdfast/contract/internal';
import { EndlessWorkError } from './endless-work-error.js';

/** Stands for one job. A store cannot claim by id, so an earlier job with the same name may start instead. */
export interface Admission {
  readonly store: JobStore;
  readonly queue: string;
  readonly name: string;
}

/** Passes claims to their stores while `during` is running. Otherwise it passes only those that `admit` allows. */
export class ClaimGate {
  #openers = 0;
  #closed = new AbortController();
  readonly #waiting = new Set<() => void>();
  /** Counted because handlers that do no I/O can follow each other forever without letting a timer fire. */
  #attempts = 0;
  #attemptsMax = 0;
  #endless: EndlessWorkError | undefined;
  #admissions: Admission[] = [];
  #admittedJobs = 0;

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

  /** Lets these jobs pass the closed gate while `work` runs. @returns whether any of them was claimed */
  async admit(jobs: readonly Admission[], work: () => Promise<void>): Promise<boolean> {
    const before = this.#admittedJobs;
    this.#admissions = [...jobs];
    if (jobs.length > 0) for (const go of this.#waiting) go();
    await work();
    this.#admissions = [];
    return this.#admittedJobs > before;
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
      return this.isOpen
        ? this.#counted(await store.claim(request))
        : ((await this.#claimAdmitted(store, request)) ?? []);
    }
    while (!request.signal?.aborted) {
      const jobs = this.isOpen
        ? this.#counted(await this.#claimUntilClosed(store, request))
        : await (this.#claimAdmitted(store, request) ?? this.#opened(request.signal));
      if (jobs?.length) return jobs;
    }
    return [];
  }

  get isOpen(): boolean {
    return this.#openers > 0 && this.#endless === undefined;
  }

  /** Returns `undefined` if no admission matches the request. */
  #claimAdmitted(store: JobStore, request: ClaimRequest): Promise<LeasedJob[]> | undefined {
    const { queues, names, exceptNames, ...rest } = request;
    const index = this.#admissions.findIndex(
      (job) =>
        underlyingStore(job.store) === underlyingStore(store) &&
        queues.includes(job.queue) &&
        (names?.includes(job.name) ?? !exceptNames?.includes(job.name)),
    );
    if (index === -1) return undefined;
    const { queue, name } = this.#admissions.splice(index, 1)[0]!;
    return store.claim({ ...rest, queues: [queue], names: [name], limit: 1, waitMs: 0 }).then((jobs) => {
      this.#admittedJobs += jobs.length;
      return jobs;
    });
  }

  #counted(jobs: LeasedJob[]): LeasedJob[] {
    this.#attempts += jobs.length;
    if (jobs.length > 0 && this.#attempts > this.#attemptsMax) {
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

  /** Resolves when the gate opens or admits jobs, or when the signal aborts. */
  #opened(signal: AbortSignal | undefined): Promise<undefined> {
    return new Promise((resolve) => {
      const go = () => {
        this.#waiting.delete(go);
        signal?.removeEventListener('abort', go);
        resolve(undefined);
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

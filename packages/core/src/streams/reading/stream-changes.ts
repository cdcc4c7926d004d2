import type { Entry, JobEnd } from '@holdfast/contract';
import { listenForAbort } from '../../runtime/abort-listener.js';
import type { FollowedJob, JobFacts, PolledJob, Snapshot } from './followed-job.js';
import type { HeadPoll } from './head-poll.js';

type Change = { readonly entry: Entry | undefined } | { readonly polled: PolledJob } | 'ended';

const STOPPED = Symbol('stopped');

/** Waits, for one reader, until a job's head or status has changed, or the job has ended. */
export class StreamChanges {
  readonly #job: FollowedJob;
  readonly #heads: HeadPoll;
  readonly #hasProgress: boolean;
  readonly #stop = new AbortController();
  readonly #stopListening: () => void;
  #leaveHeads: (() => void) | undefined;
  #ending: Promise<JobEnd['state']> | undefined;
  #hasEnded = false;
  /** Present during `next`. What a poll finds at other times is discarded, because it would be old when it is used. */
  #waiting: PromiseWithResolvers<Change> | undefined;
  /** The pending waits. Each outlasts the changes that the other finds, so that a busy stream renews only one. */
  #headWait: Wait<string | undefined> | undefined;
  #jobWait: Wait<JobFacts> | undefined;

  constructor(job: FollowedJob, heads: HeadPoll, hasProgress: boolean, signal: AbortSignal) {
    this.#job = job;
    this.#heads = heads;
    this.#hasProgress = hasProgress;
    this.#stopListening = listenForAbort(signal, () => this.#abort(signal.reason));
  }

  stop(): void {
    this.#stopListening();
    this.#abort(STOPPED);
    this.#leaveHeads?.();
  }

  /** Begins to wait for the job's end. Only this wait finds the end of a job that retention deletes at once. */
  ending(): Promise<JobEnd['state']> {
    if (this.#ending !== undefined) return this.#ending;
    this.#ending = this.#job.waitForEnd(this.#stop.signal);
    this.#ending.then(
      () => {
        this.#hasEnded = true;
        this.#waiting?.resolve('ended');
      },
      (error) => this.#abort(error),
    );
    return this.#ending;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Waits for the job's next end instead. */
  forgetEnd(): void {
    this.#ending = undefined;
    this.#hasEnded = false;
    void this.ending();
  }

  /** Resolves after a change: with the new snapshot if a poll has found all of it, or else with `undefined`. */
  async next(job: JobFacts, entry: Entry | undefined): Promise<Snapshot | undefined> {
    this.#stop.signal.throwIfAborted();
    if (this.#hasEnded) return undefined;
    this.#waiting = Promise.withResolvers();
    this.#watch(job, entry);
    const change = await this.#waiting.promise.finally(() => {
      this.#waiting = undefined;
    });
    // New values or another state can mean another status.
    if (change === 'ended' || job.state !== 'leased') return undefined;
    if ('entry' in change)
      return this.#job.headOf(change.entry)?.identity === job.identity ? { job, ...change } : undefined;
    return change.polled.state === 'leased' ? { job: { ...job, ...change.polled }, entry } : undefined;
  }

  #watch(job: JobFacts, entry: Entry | undefined): void {
    const { id, source } = this.#job;
    this.#leaveHeads ??= this.#heads.join();
    this.#headWait = this.#renewed(this.#headWait, entry?.version, async (signal) => ({
      entry: await this.#heads.next(id, entry, signal),
    }));
    const watch = { hasProgress: this.#hasProgress, isOutdated: () => this.#job.isOutdated(job) };
    this.#jobWait = this.#renewed(this.#jobWait, job, async (signal) => ({
      polled: await source.nextChange(id, job, watch, signal),
    }));
  }

  /** Replaces a wait that knows less than the reader, because its poll may be about to report what is already old. */
  #renewed<Known>(
    last: Wait<Known> | undefined,
    known: Known,
    find: (signal: AbortSignal) => Promise<Change>,
  ): Wait<Known> {
    if (last?.isPending && last.known === known) return last;
    if (last?.isPending) last.stop.abort(STOPPED);
    const wait = { known, isPending: true, stop: last?.isPending === false ? last.stop : new AbortController() };
    find(wait.stop.signal).then(
      (change) => {
        wait.isPending = false;
        this.#waiting?.resolve(change);
      },
      (error) => error === STOPPED || this.#abort(error),
    );
    return wait;
  }

  #abort(reason: unknown): void {
    this.#stop.abort(reason);
    this.#headWait?.stop.abort(STOPPED);
    this.#jobWait?.stop.abort(STOPPED);
    this.#waiting?.reject(reason);
  }
}

interface Wait<Known> {
  readonly known: Known;
  readonly stop: AbortController;
  isPending: boolean;
}

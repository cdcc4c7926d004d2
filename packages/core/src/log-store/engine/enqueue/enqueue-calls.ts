import type { HoldfastError } from '@holdfast/contract';
import type { Call, DurableCall } from '../commit/commits.js';
import type { Applied, Done, EngineJobs, EnqueueResult } from '../engine-calls.js';

/** Notified when the jobs of an enqueue are durable. */
export interface EnqueueOwner {
  publish(count: number, replaced: readonly number[], startedMs: number): void;
}

/** An enqueue whose records are not durable yet. */
export class EnqueueCall implements DurableCall {
  seq = 0;
  readonly bytes: number;
  readonly #owner: EnqueueOwner;
  readonly #startedMs: number;
  readonly #result: EnqueueResult;
  readonly #created: number;
  readonly #replaced: readonly number[];
  readonly #done: Done<EnqueueResult>;

  /**
   * @param created Number of new jobs, which stay hidden until the call is durable.
   * @param replaced Slots of replaced jobs, which cannot be claimed until then.
   */
  constructor(
    owner: EnqueueOwner,
    startedMs: number,
    result: EnqueueResult,
    created: number,
    replaced: readonly number[],
    bytes: number,
    done: Done<EnqueueResult>,
  ) {
    this.#owner = owner;
    this.#startedMs = startedMs;
    this.#result = result;
    this.#created = created;
    this.#replaced = replaced;
    this.bytes = bytes;
    this.#done = done;
  }

  durable(): void {
    this.#owner.publish(this.#created, this.#replaced, this.#startedMs);
  }

  finish(error: HoldfastError | undefined): void {
    this.#done(error, error === undefined ? this.#result : undefined);
  }
}

/** The job that a correction has become. No caller waits for it. */
export function appliedCorrection(bytes: number, durable: () => void): DurableCall {
  return { seq: 0, bytes, durable, finish: () => {} };
}

/** An enqueue that was rejected as a whole. Nothing was applied. */
export class RejectedEnqueue implements Call {
  readonly #rejection: HoldfastError;
  readonly #done: Done<EnqueueResult>;

  constructor(rejection: HoldfastError, done: Done<EnqueueResult>) {
    this.#rejection = rejection;
    this.#done = done;
  }

  finish(): void {
    this.#done(this.#rejection, undefined);
  }
}

/** An enqueue or commit of which nothing has been applied yet. It is held back while too much data waits for a sync. */
export interface NewCall extends Call {
  /** Applies or rejects the call. Returns false, having changed nothing, if it must wait for the next sync to end. */
  accept(): boolean;
}

export interface NewEnqueue {
  readonly jobs: EngineJobs;
  readonly done: Done<EnqueueResult>;
  readonly applied: Applied<EnqueueResult> | undefined;
}

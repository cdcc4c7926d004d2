import type { HoldfastError } from '@holdfast/contract';
import type { Call, DurableCall } from '../commit/commits.js';
import type { Done, EngineJobs, EngineRequest, EnqueueResult } from '../engine-calls.js';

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
  readonly #answer: EnqueueResult;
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
    answer: EnqueueResult,
    created: number,
    replaced: readonly number[],
    bytes: number,
    done: Done<EnqueueResult>,
  ) {
    this.#owner = owner;
    this.#startedMs = startedMs;
    this.#answer = answer;
    this.#created = created;
    this.#replaced = replaced;
    this.bytes = bytes;
    this.#done = done;
  }

  durable(): void {
    this.#owner.publish(this.#created, this.#replaced, this.#startedMs);
  }

  finish(error: HoldfastError | undefined): void {
    this.#done(error, error === undefined ? this.#answer : undefined);
  }
}

/** A repeated enqueue. It stores nothing and returns the original result once that is durable. */
export class AnsweredCall implements DurableCall {
  seq = 0;
  readonly bytes = 0;
  readonly #answer: EnqueueResult;
  readonly #done: Done<EnqueueResult>;

  constructor(answer: EnqueueResult, done: Done<EnqueueResult>) {
    this.#answer = answer;
    this.#done = done;
  }

  durable(): void {}

  finish(error: HoldfastError | undefined): void {
    this.#done(error, error === undefined ? this.#answer : undefined);
  }
}

/** An enqueue that was rejected for lack of disk space. Nothing was applied. */
export class RefusedEnqueue implements Call {
  readonly #refusal: HoldfastError;
  readonly #done: Done<EnqueueResult>;

  constructor(refusal: HoldfastError, done: Done<EnqueueResult>) {
    this.#refusal = refusal;
    this.#done = done;
  }

  finish(): void {
    this.#done(this.#refusal, undefined);
  }
}

/** An enqueue that is held back until less data waits for a sync. Nothing has been applied yet. */
export class WaitingEnqueue implements Call {
  readonly jobs: EngineJobs;
  readonly request: EngineRequest | undefined;
  readonly done: Done<EnqueueResult>;

  constructor(jobs: EngineJobs, request: EngineRequest | undefined, done: Done<EnqueueResult>) {
    this.jobs = jobs;
    this.request = request;
    this.done = done;
  }

  finish(error: HoldfastError | undefined): void {
    this.done(error, undefined);
  }
}

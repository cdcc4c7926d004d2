import type { Enqueued, NewJob } from '@holdfast/contract';
import { requestFingerprint } from '@holdfast/contract/rules';
import type { StoreCalls } from '../../protocol/store-calls.js';
import { pendingCall } from '../engine-connection.js';
import type { CallSource, PortClient } from '../port-client.js';
import type { EnqueueBacklog } from './enqueue-backlog.js';
import { EnqueueBatching } from './enqueue-batching.js';
import { appendAll } from './merged-calls.js';

/** This many calls are sent before the turn ends, so that the engine can start on them. */
const MESSAGE_CALLS_MAX = 64;

/** Sends enqueues that have a request id. They are not merged, because the engine stores one result per request id. */
export class IdempotentEnqueues {
  readonly #calls: PortClient<StoreCalls>;
  readonly #before: CallSource;
  readonly #backlog: EnqueueBacklog;
  readonly #batching: EnqueueBatching;

  /** @param before The plain enqueues. Those made earlier in the same turn are sent first. */
  constructor(calls: PortClient<StoreCalls>, before: CallSource, backlog: EnqueueBacklog, storeTag: () => string) {
    this.#calls = calls;
    this.#before = before;
    this.#backlog = backlog;
    this.#batching = new EnqueueBatching(storeTag);
  }

  /** @throws InvalidArgumentError, InvalidJobError, StoreFailedError */
  add(jobs: readonly NewJob[], requestId: string): Promise<Enqueued[]> | Enqueued[] {
    const { rejection } = this.#backlog;
    if (rejection !== undefined) throw rejection;
    const batching = this.#batching;
    appendAll(batching, jobs);
    // Use the batch's count, because the caller may modify `jobs` before the result arrives.
    const { count, weight } = batching;
    if (count === 0) return [];
    const { args, transfer } = batching.take();
    const request = { id: requestId, fingerprint: requestFingerprint(jobs) };
    this.#before.handOver();
    this.#backlog.add(count, weight);
    return new Promise((resolve, reject) => {
      const pending = pendingCall('enqueue', (error, result) => {
        this.#backlog.remove(count, weight);
        if (error !== undefined) return reject(error);
        const results = new Array<Enqueued>(count);
        for (let index = 0; index < count; index++) results[index] = batching.result(result, index);
        resolve(results);
      });
      this.#calls.addMerged('enqueue', { request, ...args }, weight, pending, transfer);
      if (this.#calls.waitingCalls >= MESSAGE_CALLS_MAX) this.#calls.flush();
      else this.#calls.flushSoon();
    });
  }
}

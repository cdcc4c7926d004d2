import type { Clock, DroppedRequestIds, Enqueued, HoldfastError, NewJob } from '@holdfast/contract';
import {
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkGroupAndCost,
  checkJobObject,
  checkPayload,
  checkStart,
  requestFingerprint,
  wholeMs,
} from '@holdfast/contract/internal';
import { formatId } from '../../identity.js';
import { EnqueueBatchWriter, eachAt } from '../../protocol/enqueue-batch.js';
import { fromErrorData } from '../../protocol/error-data.js';
import { buffersOf } from '../../protocol/payload-column.js';
import type { EnqueueBatch, EnqueuedBatch } from '../../protocol/store-messages.js';
import { CheckedShapes } from './checked-shapes.js';
import type { Batching, IdentifiedRequest } from './merged-calls.js';

interface EngineFacts {
  readonly storeTag: string;
  readonly clock: Pick<Clock, 'monotonicMs'>;
}

/** A lighter batch is too little work for the engine to be worth a message and a sync of its own. */
const EARLY_WEIGHT_MIN = 64 * 1024;
/** A batch must have taken as long to produce as this many syncs, so that the engine has time left to process it. */
const EARLY_SYNCS_MIN = 2;

/** Validates the jobs of a turn's enqueue calls and collects them into one batch. */
export class EnqueueBatching implements Batching<NewJob, EnqueueBatch, EnqueuedBatch, Enqueued> {
  readonly #writer = new EnqueueBatchWriter();
  readonly #shapes = new CheckedShapes();
  readonly #engine: EngineFacts;
  readonly #onDropped: ((dropped: DroppedRequestIds) => void) | undefined;
  /** When the first call of the batch was appended. */
  #startedAtMs: number | undefined;
  /** How long the latest sync took. */
  #syncMs = Number.POSITIVE_INFINITY;

  /** @param onDropped Called when a batch has displaced request ids that had not expired. */
  constructor(engine: EngineFacts, onDropped?: (dropped: DroppedRequestIds) => void) {
    this.#onDropped = onDropped;
    this.#engine = engine;
  }

  get count(): number {
    return this.#writer.count;
  }

  get weight(): number {
    return this.#writer.weight;
  }

  /**
   * Sending a batch early lets the engine write it while the application encodes the next jobs. Those jobs then need a
   * second sync, so it pays only if the application is slower than the disk. A batch must also outweigh those that
   * are pending, so that a long burst is not cut into many small syncs.
   */
  isDue(pendingWeight: number): boolean {
    const { clock } = this.#engine;
    this.#startedAtMs ??= clock.monotonicMs();
    if (this.weight < Math.max(EARLY_WEIGHT_MIN, pendingWeight)) return false;
    return clock.monotonicMs() - this.#startedAtMs > EARLY_SYNCS_MIN * this.#syncMs;
  }

  begin(jobs: readonly NewJob[]): void {
    checkEnqueue(jobs);
  }

  /** Makes the checks of `checkedNewJob`, but caches shapes and allocates nothing for a plain job. */
  append(job: NewJob, index: number): void {
    checkJobObject(job, index);
    const shape = this.#shapes.of(job, index);
    // Read the payload once, so that a getter cannot return a different value after validation.
    const { payload } = job;
    checkPayload(payload, index);
    const { delayMs, runAtMs, expiresInMs, group, cost } = job;
    if (delayMs !== undefined || runAtMs !== undefined) checkStart(delayMs, runAtMs, index);
    if (expiresInMs !== undefined) checkExpiry(expiresInMs, delayMs, index);
    const extras = checkedExtras(job, index);
    const hasGroupOrCost = group !== undefined || cost !== undefined;
    if (hasGroupOrCost) checkGroupAndCost({ group, cost }, index);
    const dedupe = job.dedupe === undefined ? undefined : checkedDedupe(job.dedupe, index);
    this.#writer.add(shape, payload, wholeMs(delayMs), wholeMs(runAtMs), wholeMs(expiresInMs), extras, dedupe);
    if (hasGroupOrCost) this.#writer.addGroupAndCost(group, cost);
  }

  identify(jobs: readonly NewJob[], { id, asPassed }: IdentifiedRequest, from: number): void {
    this.#writer.addRequest(id, requestFingerprint(jobs, asPassed), from);
  }

  truncate(count: number, weight: number): void {
    this.#writer.truncate(count, weight);
  }

  take(): { args: EnqueueBatch; transfer: readonly ArrayBuffer[] } {
    const args = this.#writer.take();
    this.#startedAtMs = undefined;
    return { args, transfer: buffersOf(args.payloads) };
  }

  received({ rejected, dropped, syncMs }: EnqueuedBatch): ((index: number) => HoldfastError | undefined) | undefined {
    this.#syncMs = syncMs ?? Number.POSITIVE_INFINITY;
    if (dropped !== undefined) this.#onDropped?.(dropped);
    if (rejected === undefined) return undefined;
    const errors = rejected.map(({ error }) => fromErrorData(error));
    return (index) => errors[rejected.findIndex(({ from, to }) => from <= index && index < to)];
  }

  result(result: EnqueuedBatch, index: number): Enqueued {
    const { each } = result;
    if (each !== undefined) return eachAt(each, index, this.#engine.storeTag);
    return {
      id: formatId(this.#engine.storeTag, result.firstId + index),
      state: result.scheduled?.[index] === 1 ? 'scheduled' : 'ready',
      outcome: 'created',
    };
  }
}

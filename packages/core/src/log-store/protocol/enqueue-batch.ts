import { type Enqueued, JOB_STATES, type Payload } from '@holdfast/contract';
import { invariant } from '../../runtime/invariant.js';
import { extrasLength } from '../bounds.js';
import type {
  CheckedDedupe,
  EngineJobs,
  EnqueueResult,
  JobExtras,
  JobShape,
  PerJobResults,
  RequestColumn,
} from '../engine/engine-calls.js';
import { formatId } from '../identity.js';
import { toErrorData } from './error-data.js';
import { SparseColumn, Uint32Column } from './number-columns.js';
import { PayloadColumnWriter } from './payload-column.js';
import { ShapeColumnWriter } from './shape-column.js';
import type { EnqueueBatch, EnqueuedBatch } from './store-messages.js';

/** Approximate bytes that a job costs the engine, excluding its payload. */
const JOB_WEIGHT = 128;

/** Collects the jobs of many enqueue calls. */
export class EnqueueBatchWriter {
  readonly #shapes = new ShapeColumnWriter();
  readonly #payloads = new PayloadColumnWriter();
  readonly #delaysMs = new SparseColumn();
  readonly #runAtsMs = new SparseColumn();
  readonly #expiresInMs = new SparseColumn();
  readonly #costs = new SparseColumn();
  /** Sparse, indexed by job. */
  #extras: (JobExtras | undefined)[] = [];
  #dedupes: (CheckedDedupe | undefined)[] = [];
  #groups: (string | undefined)[] = [];
  readonly #requestIds = new PayloadColumnWriter();
  readonly #requestRanges = new Uint32Column();
  #fingerprints: string[] = [];
  #weight = 0;

  get count(): number {
    return this.#payloads.count;
  }

  get weight(): number {
    return this.#weight;
  }

  add(
    shape: JobShape,
    payload: Payload,
    delayMs: number | undefined,
    runAtMs: number | undefined,
    expiresInMs: number | undefined,
    extras: JobExtras | undefined,
    dedupe: CheckedDedupe | undefined,
  ): void {
    const place = this.count;
    if (dedupe !== undefined) {
      this.#dedupes[place] = dedupe;
      this.#weight += dedupe.key.length;
    }
    if (extras !== undefined) {
      this.#extras[place] = extras;
      this.#weight += extrasLength(extras);
    }
    this.#delaysMs.put(place, delayMs);
    this.#runAtsMs.put(place, runAtMs);
    this.#expiresInMs.put(place, expiresInMs);
    this.#shapes.add(shape);
    this.#payloads.add(payload);
    this.#weight += JOB_WEIGHT + payload.length;
  }

  /** Sets the group and cost of the job that was added last. */
  addGroupAndCost(group: string | undefined, cost: number | undefined): void {
    const place = this.count - 1;
    this.#costs.put(place, cost);
    if (group === undefined) return;
    this.#groups[place] = group;
    this.#weight += group.length;
  }

  /** Makes the jobs from `from` on one request. */
  addRequest(id: string, fingerprint: string, from: number): void {
    this.#requestIds.add(id);
    this.#requestRanges.push(from);
    this.#requestRanges.push(this.count);
    this.#fingerprints.push(fingerprint);
    this.#weight += id.length + fingerprint.length;
  }

  /**
   * Discards the jobs from `count` on, which must not be part of a request.
   * @param weight The weight of the remaining jobs.
   */
  truncate(count: number, weight: number): void {
    this.#shapes.truncate(count);
    this.#payloads.truncate(count);
    this.#delaysMs.truncate(count);
    this.#runAtsMs.truncate(count);
    this.#expiresInMs.truncate(count);
    this.#costs.truncate(count);
    if (this.#extras.length > count) this.#extras.length = count;
    if (this.#dedupes.length > count) this.#dedupes.length = count;
    if (this.#groups.length > count) this.#groups.length = count;
    this.#weight = weight;
  }

  /** Returns the batch and resets the writer. */
  take(): EnqueueBatch {
    const { count } = this;
    const delaysMs = this.#delaysMs.take(count);
    const runAtsMs = this.#runAtsMs.take(count);
    const expiresInMs = this.#expiresInMs.take(count);
    const costs = this.#costs.take(count);
    const batch: EnqueueBatch = {
      shapes: this.#shapes.take(),
      payloads: this.#payloads.take(),
      ...(delaysMs && { delaysMs }),
      ...(runAtsMs && { runAtsMs }),
      ...(this.#extras.length === 0 ? {} : { extras: Array.from(this.#extras) }),
      ...(this.#dedupes.length === 0 ? {} : { dedupes: Array.from(this.#dedupes) }),
      ...(this.#groups.length === 0 ? {} : { groups: Array.from(this.#groups) }),
      ...(expiresInMs && { expiresInMs }),
      ...(costs && { costs }),
      ...(this.#fingerprints.length === 0 ? {} : { requests: this.#takeRequests() }),
    };
    this.#extras = [];
    this.#dedupes = [];
    this.#groups = [];
    this.#weight = 0;
    return batch;
  }

  #takeRequests(): RequestColumn {
    const fingerprints = this.#fingerprints.join('');
    this.#fingerprints = [];
    return { ids: this.#requestIds.take(), fingerprints, ranges: this.#requestRanges.take() };
  }
}

/**
 * Lists every column explicitly, so that the engine's per-job reads always see the same object layout.
 * @param intern Maps a shape from this message to the equal object that the engine already knows.
 */
export function withKnownShapes(batch: EnqueueBatch, intern: (shape: JobShape) => JobShape): Required<EngineJobs> {
  const { payloads, delaysMs, runAtsMs, expiresInMs, costs, extras, dedupes, groups, cloneOrigins, requests } = batch;
  const shapes = { shapes: batch.shapes.shapes.map(intern), places: batch.shapes.places };
  return { shapes, payloads, delaysMs, runAtsMs, expiresInMs, costs, extras, dedupes, groups, cloneOrigins, requests };
}

export function writeEnqueued(result: EnqueueResult, syncMs?: number): EnqueuedBatch {
  const { firstId, scheduled, each, rejected, dropped } = result;
  return {
    firstId,
    ...(syncMs !== undefined && { syncMs }),
    ...(each && { each }),
    ...(scheduled.includes(1) && { scheduled: Uint8Array.from(scheduled) }),
    ...(rejected && { rejected: rejected.map((jobs) => ({ ...jobs, error: toErrorData(jobs.error) })) }),
    ...(dropped && { dropped }),
  };
}

const OUTCOMES = ['created', 'duplicate', 'replaced'] as const;

/** Returns one job's result from a batch in which some jobs were deduplicated. */
export function eachAt({ ids, states, outcomes }: PerJobResults, index: number, storeTag: string): Enqueued {
  const state = JOB_STATES[states[index]!];
  const outcome = OUTCOMES[outcomes[index]!];
  invariant(state !== undefined && outcome !== undefined, 'an enqueue result has a valid state and outcome');
  return { id: formatId(storeTag, ids[index]!), state, outcome };
}

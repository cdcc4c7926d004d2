import { type Clock, HoldfastError } from '@holdfast/contract';
import { backoffForPrevious, isSameWork } from '@holdfast/contract/internal';
import type { Writable } from '../../../runtime/writable.js';
import type { LogRecord } from '../../log/log-record.js';
import { RECORD_HEADER_BYTES } from '../../log/log-record.js';
import type { Taken } from '../../state/dedupe/key-table.js';
import type { RecordSource } from '../../state/dedupe/request-table.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { decodeTemplate, type Shape } from '../../state/jobs/shape.js';
import {
  decodeCorrection,
  encodeCorrection,
  readCorrection,
  withdrawalBody,
} from '../../state/records/correction-record.js';
import { type RecordOptions, SUSPENDED_OPTION_BYTES } from '../../state/records/enqueue-options.js';
import {
  decodePayload,
  type EnqueueFields,
  emptyEnqueueFields,
  encodeEnqueueHead,
  enqueueBodyBytes,
  readEnqueue,
  setTableOptions,
  templateOf,
  writeIdAndTimes,
} from '../../state/records/enqueue-record.js';
import { OUTCOME } from '../../state/records/enqueue-result.js';
import { bodyOf, newBody } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { type Call, type Commits, oversizedCallError } from '../commit/commits.js';
import {
  enableFeatures,
  type FeatureParts,
  featuresAwaitSync,
  featuresOfJob,
  storesDetails,
} from '../commit/log-features.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { Applied, Done, EngineJobs, EnqueueResult, FlowOptions } from '../engine-calls.js';
import type { Events } from '../events/events.js';
import type { Metrics } from '../metrics/metrics.js';
import { EncodedPayloads } from '../payloads/encoded-payloads.js';
import { type Payloads, payloadIn } from '../payloads/payloads.js';
import { BatchResults } from './batch-results.js';
import { appendCorrection } from './correction-writer.js';
import {
  countOf,
  encodingOf,
  expiresAtMsOf,
  hasNoOptions,
  optionsOf,
  runAtMsOf,
  shapeOf,
  withFlowOptions,
  withHeadersForPrevious,
} from './engine-jobs.js';
import { appliedCorrection, EnqueueCall, type NewCall, type NewEnqueue, RejectedEnqueue } from './enqueue-calls.js';
import { moveTo, moveToBack, POSITION_RECORD_BYTES } from './group-positions.js';
import {
  featuresOfConflicts,
  type JobTerms,
  OUTCOME_OF,
  reportedState,
  resolutionOf,
  termsAfter,
} from './key-conflicts.js';
import { RequestIds, requestRecordsBytes } from './request-ids.js';
import type { ShapeCache } from './shape-cache.js';

export interface EnqueueParts {
  readonly table: JobTable;
  readonly log: RecordSource & FeatureParts['log'];
  readonly commits: Commits;
  readonly events: Events;
  readonly payloads: Payloads;
  readonly shapes: ShapeCache;
  readonly metrics: Metrics;
  readonly clock: Clock;
  readonly diskBudget: DiskBudget;
}

const INITIAL_SLOTS = 1024;

/** Appends new jobs to the current frame. They stay hidden, and become claimable after the frame is synced. */
export class Enqueues {
  readonly #parts: EnqueueParts;
  readonly #requestIds: RequestIds;
  #waiting: NewCall[] = [];
  /** Ring buffer with the slots of the hidden jobs, oldest first. Its length is a power of two. */
  #hidden = new Uint32Array(INITIAL_SLOTS);
  #hiddenFrom = 0;
  #hiddenCount = 0;
  /** The payloads of the call being processed. */
  readonly #encoded = new EncodedPayloads();
  /** The record options of the call being processed; `undefined` if no job has any. */
  #options: readonly RecordOptions[] | undefined;
  readonly #fields = emptyEnqueueFields();
  readonly #terms: Writable<JobTerms> = { runAtMs: 0, options: undefined };

  constructor(parts: EnqueueParts) {
    this.#parts = parts;
    this.#requestIds = new RequestIds(parts.table.requests, parts.log, parts.commits);
  }

  enqueue(jobs: EngineJobs, done: Done<EnqueueResult>, applied?: Applied<EnqueueResult>): void {
    this.submit({ accept: () => this.#accept({ jobs, done, applied }), finish: (error) => done(error, undefined) });
  }

  /** Accepts the call now, or holds it back behind the earlier ones. */
  submit(call: NewCall): void {
    if (this.#waiting.length > 0 || this.#parts.commits.isBacklogged || !call.accept()) this.#waiting.push(call);
  }

  get hasWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Accepts held-back calls in order, as far as the limit on unsynced data allows. */
  admitWaiting(): void {
    let admitted = 0;
    while (admitted < this.#waiting.length && !this.#parts.commits.isBacklogged) {
      if (!this.#waiting[admitted]!.accept()) break;
      admitted++;
    }
    if (admitted > 0) this.#waiting = this.#waiting.slice(admitted);
  }

  takeWaiting(): Call[] {
    const waiting = this.#waiting;
    this.#waiting = [];
    return waiting;
  }

  /** Makes the oldest `count` hidden jobs and the `replaced` jobs claimable, now that they are durable. */
  publish(count: number, replaced: readonly number[], startedMs: number): void {
    const { table, events, metrics, clock } = this.#parts;
    metrics.took('append', clock.now(), clock.monotonicMs() - startedMs);
    const mask = this.#hidden.length - 1;
    for (let index = 0; index < count; index++) {
      const slot = this.#hidden[this.#hiddenFrom]!;
      table.publish(slot);
      if (events.isOn) events.enqueued(slot);
      this.#hiddenFrom = (this.#hiddenFrom + 1) & mask;
    }
    this.#hiddenCount -= count;
    for (const slot of replaced) table.waiting.admit(slot, () => table.shapeOf(slot).lane);
    this.#parts.metrics.totals.enqueued += count;
  }

  /**
   * Call when a lease that had a correction has ended, in the same frame.
   * @param slot of the job if it is waiting again. NONE if it has died, and the correction becomes a new job.
   */
  applyCorrection(slot: number, correction: Uint8Array): void {
    const { table, commits, payloads, clock } = this.#parts;
    const { enqueue, groupPosition } = readCorrection(correction);
    const [body, nowMs, startedMs] = [bodyOf(enqueue), clock.now(), clock.monotonicMs()];
    const given = readEnqueue(body);
    const spec = decodeTemplate(templateOf(body));
    const holders = table.keys.holders(spec.queue, given.dedupe!.key);
    if (holders.some((holder) => holder !== slot && !table.isOver(holder, nowMs))) return;
    const id = slot === NONE ? table.nextId : given.id;
    const fields = { ...given, id, enqueuedAtMs: nowMs, runAtMs: Math.max(given.runAtMs, nowMs) };
    const shape = table.shapes.intern(spec);
    const record = commits.reserve(slot === NONE ? RECORD.enqueue : RECORD.replace, enqueue.length);
    record.buffer.set(enqueue, record.offset);
    writeIdAndTimes(record, fields);
    const { location, recordBytes } = record;
    if (slot === NONE) {
      const created = table.enqueue(fields, shape, location, recordBytes);
      this.#hide(created);
      if (groupPosition !== undefined) moveTo(table, commits, created, groupPosition);
      // The job is hidden until it is durable, and the later jobs of its group must not overtake it meanwhile.
      const withheld = table.withholdHead(table.groups.of(created));
      commits.completeWhenDurable(appliedCorrection(recordBytes, () => this.publish(1, withheld, startedMs)));
      return;
    }
    // Once the CORRECTION is durable, a power failure cannot bring back the old payload, because recovery applies it.
    if (commits.hasUndurableCalls) {
      table.waiting.withhold(slot);
      commits.completeWhenDurable(appliedCorrection(recordBytes, () => this.publish(0, [slot], startedMs)));
    }
    table.replace(slot, fields, shape, location, recordBytes);
    if (groupPosition !== undefined) moveTo(table, commits, slot, groupPosition);
    payloads.forget(id);
  }

  /** Encodes the payloads, collects the options and returns an upper bound for the size of the records. */
  measure(jobs: EngineJobs, nowMs: number, flowOptions?: readonly FlowOptions[]): number {
    const { shapes, log } = this.#parts;
    const count = countOf(jobs);
    this.#encoded.encode(jobs.payloads);
    this.#options = hasNoOptions(jobs)
      ? undefined
      : Array.from({ length: count }, (_, at) => optionsOf(jobs, at, nowMs));
    if (flowOptions !== undefined) {
      this.#options = flowOptions.map((options, at) => withFlowOptions(this.#options?.[at] ?? {}, options));
    }
    if (!storesDetails(log)) this.#options = withHeadersForPrevious(jobs, this.#options);
    let sum = count * RECORD_HEADER_BYTES + this.#encoded.starts[count]!;
    for (let index = 0; index < count; index++) {
      sum += enqueueBodyBytes(shapes.templateOf(shapeOf(jobs, index)), 0, this.#options?.[index]);
    }
    // Whether a job with a key is suspended, or moves in its group, depends on the jobs before it.
    const keyedBytes = SUSPENDED_OPTION_BYTES + (jobs.groups === undefined ? 0 : POSITION_RECORD_BYTES);
    return sum + (jobs.dedupes?.length ?? 0) * keyedBytes;
  }

  /** The bits of `LOG_FEATURE` that the jobs that were measured last need. */
  get measuredFeatures(): number {
    return this.#options?.reduce((features, options) => features | featuresOfJob(options), 0) ?? 0;
  }

  /**
   * Appends the jobs that were measured last, ignoring dedupe keys and request ids. They stay hidden until `publish`.
   * @returns 1 for each job that is scheduled for later
   */
  appendMeasured(jobs: EngineJobs, nowMs: number): Uint8Array {
    this.#parts.payloads.take(this.#encoded);
    const scheduled = new Uint8Array(countOf(jobs));
    for (let index = 0; index < scheduled.length; index++) {
      const terms = this.#termsOf(jobs, index, nowMs);
      this.#append(jobs, index, nowMs, terms);
      if (terms.runAtMs > nowMs) scheduled[index] = 1;
    }
    return scheduled;
  }

  /** Returns false if the call must wait until earlier jobs are durable. */
  #accept(call: NewEnqueue): boolean {
    const { jobs, done, applied } = call;
    const { commits, table, clock, diskBudget } = this.#parts;
    const nowMs = clock.now();
    const { requests } = jobs;
    const bytes = this.measure(jobs, nowMs) + (requests === undefined ? 0 : requestRecordsBytes(requests));
    const oversized = oversizedCallError('jobs', bytes);
    if (oversized !== undefined) {
      commits.completeWhenWritten(new RejectedEnqueue(oversized, done));
      return true;
    }
    const features = this.measuredFeatures | featuresOfConflicts(table, jobs);
    if (featuresAwaitSync(this.#parts, features)) return false;
    if (commits.hasUndurableJobs && diskBudget.shouldAwaitSync(bytes)) return false;
    if (!diskBudget.admits(jobs, bytes)) {
      this.#acceptRepeats(call, nowMs);
      return true;
    }
    enableFeatures(this.#parts, features);
    commits.ensureFits(bytes);
    if (jobs.dedupes !== undefined || requests !== undefined) {
      this.#acceptEach(call, nowMs, bytes);
      return true;
    }
    const result = { firstId: table.nextId, scheduled: this.appendMeasured(jobs, nowMs) };
    applied?.(result);
    commits.completeWhenDurable(new EnqueueCall(this, clock.monotonicMs(), result, countOf(jobs), [], bytes, done));
    return true;
  }

  /** The remainder of `#accept` for calls with dedupe keys or request ids. */
  #acceptEach(call: NewEnqueue, nowMs: number, bytes: number): void {
    const { table, payloads } = this.#parts;
    const { jobs } = call;
    payloads.take(this.#encoded);
    const hiddenBefore = this.#hiddenCount;
    const droppedBefore = table.requests.dropped?.total;
    const results = new BatchResults(countOf(jobs));
    let isApplied = false;
    this.#visitNew(jobs, nowMs, results, (from, to, request) => {
      for (let index = from; index < to; index++) this.#acceptJob(jobs, index, nowMs, results);
      if (request !== undefined) this.#requestIds.remember(request, nowMs, results.of(from, to));
      isApplied = true;
    });
    const { dropped } = table.requests;
    const result = { ...results.all(), ...(dropped !== undefined && dropped.total !== droppedBefore && { dropped }) };
    if (isApplied) call.applied?.(result);
    this.#complete(call, results, result, this.#hiddenCount - hiddenBefore, isApplied ? bytes : 0);
  }

  /** The remainder of `#accept` when the disk is full. A repeated request needs no space, so it still succeeds. */
  #acceptRepeats(call: NewEnqueue, nowMs: number): void {
    const full = this.#parts.diskBudget.rejection();
    const results = new BatchResults(countOf(call.jobs));
    this.#visitNew(call.jobs, nowMs, results, (from, to) => results.reject(from, to, full));
    this.#complete(call, results, results.all(), 0, 0);
  }

  /**
   * Fills in the results of requests whose id is known, and passes the other ranges of jobs to `visit`, in order.
   * `request` is the index of a range's request, if it has one.
   */
  #visitNew(
    jobs: EngineJobs,
    nowMs: number,
    results: BatchResults,
    visit: (from: number, to: number, request?: number) => void,
  ): void {
    const { requests } = jobs;
    let end = 0;
    if (requests !== undefined) this.#requestIds.begin(requests);
    for (let request = 0; requests !== undefined && 2 * request < requests.ranges.length; request++) {
      const from = requests.ranges[2 * request]!;
      if (end < from) visit(end, from);
      end = requests.ranges[2 * request + 1]!;
      const known = this.#requestIds.lookUp(request, end - from, nowMs);
      if (known === undefined) visit(from, end, request);
      else if (known instanceof HoldfastError) results.reject(from, end, known);
      else results.repeat(from, known);
    }
    if (end < countOf(jobs)) visit(end, countOf(jobs));
  }

  /** A result may name the jobs of an earlier call, so it waits until everything is durable. */
  #complete({ done }: NewEnqueue, results: BatchResults, result: EnqueueResult, created: number, bytes: number): void {
    const { commits, clock } = this.#parts;
    const { commonError, replaced } = results;
    if (commonError !== undefined) {
      commits.completeWhenWritten(new RejectedEnqueue(commonError, done));
      return;
    }
    commits.completeWhenAllDurable(new EnqueueCall(this, clock.monotonicMs(), result, created, replaced, bytes, done));
  }

  #acceptJob(jobs: EngineJobs, index: number, nowMs: number, { ids, states, outcomes, replaced }: BatchResults): void {
    const { table } = this.#parts;
    const dedupe = jobs.dedupes?.[index];
    const { queue, name } = shapeOf(jobs, index);
    const isOver = (slot: number) => table.isOver(slot, nowMs);
    const taken = dedupe && table.keys.taken(queue, dedupe.key, nowMs, isOver, (id) => this.#slotOf(id));
    const resolution =
      dedupe && taken ? resolutionOf(table, taken, dedupe, name, jobs.groups?.[index], nowMs) : 'create';
    const outcome = OUTCOME_OF[resolution];
    outcomes[index] = outcome;
    ids[index] = taken === undefined || outcome === OUTCOME.created ? table.nextId : taken.id;
    if (taken !== undefined && outcome === OUTCOME.duplicate) {
      states[index] = reportedState(table, taken, nowMs);
      if (resolution === 'correct') this.#keepCorrection(taken, jobs, index, nowMs);
      return;
    }
    const asked = this.#termsOf(jobs, index, nowMs);
    const terms = dedupe === undefined ? asked : termsAfter(table, taken, resolution, dedupe, asked);
    states[index] = terms.runAtMs > nowMs || terms.options?.suspended ? STATE.scheduled : STATE.ready;
    if (taken === undefined || outcome === OUTCOME.created) {
      this.#append(jobs, index, nowMs, terms);
      return;
    }
    // If the new payload ran now, a power failure could restore the old one, which would then run after it.
    table.waiting.withhold(taken.slot);
    replaced.push(taken.slot);
    this.#replace(taken, jobs, index, nowMs, terms);
  }

  /** The result is valid until the next call. */
  #termsOf(jobs: EngineJobs, index: number, nowMs: number): JobTerms {
    this.#terms.runAtMs = runAtMsOf(jobs, index, nowMs);
    this.#terms.options = this.#options?.[index];
    return this.#terms;
  }

  #append(jobs: EngineJobs, index: number, nowMs: number, terms: JobTerms): void {
    const { table, payloads } = this.#parts;
    const fields = this.#fieldsOf(jobs, index, nowMs, table.nextId, terms);
    const shape = this.#storedShape(jobs, index);
    const { location, recordBytes } = this.#write(RECORD.enqueue, fields, shape, jobs, index, terms);
    this.#hide(table.enqueue(fields, shape, location, recordBytes));
    payloads.put(fields.id, index, encodingOf(jobs, index), terms.options?.extras);
  }

  /** Replaces the job in `slot`, keeping its id but not its position in a group. */
  #replace({ slot, id }: Taken, jobs: EngineJobs, index: number, nowMs: number, terms: JobTerms): void {
    const { table, payloads } = this.#parts;
    const fields = this.#fieldsOf(jobs, index, nowMs, id, terms);
    const shape = this.#storedShape(jobs, index);
    const { location, recordBytes } = this.#write(RECORD.replace, fields, shape, jobs, index, terms);
    table.replace(slot, fields, shape, location, recordBytes);
    moveToBack(table, this.#parts.commits, slot);
    payloads.forget(id);
  }

  #storedShape(jobs: EngineJobs, index: number): Shape {
    const { shapes, log } = this.#parts;
    const shape = shapeOf(jobs, index);
    const backoff = backoffForPrevious(shape.backoff);
    return shapes.intern(backoff === shape.backoff || storesDetails(log) ? shape : { ...shape, backoff });
  }

  #keepCorrection({ slot, id }: Taken, jobs: EngineJobs, index: number, nowMs: number): void {
    const { table, commits } = this.#parts;
    const terms = this.#termsOf(jobs, index, nowMs);
    const fields = this.#fieldsOf(jobs, index, nowMs, id, terms);
    const { template, name } = this.#storedShape(jobs, index);
    const enqueue = newBody(enqueueBodyBytes(template, fields.payloadBytes, terms.options), (body) => {
      const payloadAt = encodeEnqueueHead(body, fields, template, terms.options, encodingOf(jobs, index));
      this.#encoded.copy(index, body, payloadAt);
    });
    const isRepeat = this.#isRepeatOf(slot, name, enqueue);
    if (isRepeat && table.corrections.at(slot) === undefined) return;
    const groupPosition = isRepeat || jobs.groups?.[index] === undefined ? undefined : table.nextId++;
    const record = appendCorrection(
      commits,
      isRepeat ? withdrawalBody(id) : encodeCorrection({ groupPosition, enqueue }),
    );
    table.correction(decodeCorrection(record), record);
  }

  #isRepeatOf(slot: number, name: string, enqueue: Uint8Array): boolean {
    const { table, payloads } = this.#parts;
    const correction = { name, payload: decodePayload(bodyOf(enqueue)) };
    try {
      return isSameWork(correction, { name: table.shapeOf(slot).name, payload: payloadIn(payloads.of(slot)) });
    } catch {
      // The job's retry could not read its payload either.
      return false;
    }
  }

  #fieldsOf(jobs: EngineJobs, index: number, nowMs: number, id: number, terms: JobTerms): EnqueueFields {
    const fields = this.#fields;
    fields.id = id;
    fields.enqueuedAtMs = nowMs;
    fields.runAtMs = terms.runAtMs;
    fields.priority = shapeOf(jobs, index).priority;
    fields.payloadBytes = this.#encoded.bytesOf(index);
    fields.expiresAtMs = expiresAtMsOf(jobs, index, nowMs);
    setTableOptions(fields, terms.options);
    return fields;
  }

  #write(
    kind: number,
    fields: EnqueueFields,
    { template }: Shape,
    jobs: EngineJobs,
    index: number,
    { options }: JobTerms,
  ): LogRecord {
    const record = this.#parts.commits.reserve(kind, enqueueBodyBytes(template, fields.payloadBytes, options));
    const payloadAt = encodeEnqueueHead(record, fields, template, options, encodingOf(jobs, index));
    this.#encoded.copy(index, record, payloadAt);
    return record;
  }

  /** Also finds hidden jobs, which are in id order. */
  #slotOf(id: number): number {
    const { ids, columns } = this.#parts.table;
    for (let low = 0, high = this.#hiddenCount; low < high;) {
      const middle = (low + high) >>> 1;
      const slot = this.#hidden[(this.#hiddenFrom + middle) & (this.#hidden.length - 1)]!;
      if (columns.id[slot] === id) return slot;
      if (columns.id[slot]! < id) low = middle + 1;
      else high = middle;
    }
    return ids.find(id);
  }

  #hide(slot: number): void {
    if (this.#hiddenCount === this.#hidden.length) this.#grow();
    this.#hidden[(this.#hiddenFrom + this.#hiddenCount++) & (this.#hidden.length - 1)] = slot;
  }

  #grow(): void {
    const slots = new Uint32Array(this.#hidden.length * 2);
    slots.set(this.#hidden.subarray(this.#hiddenFrom));
    slots.set(this.#hidden.subarray(0, this.#hiddenFrom), this.#hidden.length - this.#hiddenFrom);
    this.#hidden = slots;
    this.#hiddenFrom = 0;
  }
}

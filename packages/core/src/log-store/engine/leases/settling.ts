import type { Clock, Hold, HoldfastError, JobError, Random, RecoveryReport, SettleResult } from '@holdfast/contract';
import { backoffMs, isGatewayClient, ofLastAttempt, processEndedError } from '@holdfast/contract/internal';
import { LIMITS } from '../../bounds.js';
import { SKIPPABLE } from '../../log/log-record.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { DETACHED } from '../../state/jobs/lease-table.js';
import { EXTEND_BODY_BYTES, encodeExtend } from '../../state/records/extend-record.js';
import {
  ACK_HEAD_BYTES,
  ACK_ITEM_BYTES,
  ackedResult,
  ackItemBytes,
  encodeAckHead,
  encodeAckItem,
} from '../../state/records/lease-records.js';
import { encodeMark, MARK_BODY_BYTES } from '../../state/records/mark-record.js';
import { CAUSE, type Cause, RECORD } from '../../state/records/record-kinds.js';
import {
  deadBodyBytes,
  encodeDead,
  encodeRelease,
  encodeRetry,
  errorAsStored,
  errorBytes,
  RELEASE_BODY_BYTES,
  retryBodyBytes,
} from '../../state/records/settle-records.js';
import type { Lane } from '../../state/scheduling/lane.js';
import type { Call, Commits } from '../commit/commits.js';
import { type FeatureParts, storesDetails } from '../commit/log-features.js';
import type { DiskBudget, FittingAck } from '../disk-space/disk-budget.js';
import type { PostponedJobs } from '../disk-space/postponed-jobs.js';
import type {
  EngineAck,
  EngineExtend,
  EngineFail,
  EngineLeaseRef,
  EngineRelease,
  SettleApplied,
  SettleDone,
} from '../engine-calls.js';
import type { Enqueues } from '../enqueue/enqueues.js';
import type { Notices } from '../entries/notices.js';
import type { EndWaits } from '../events/end-waits.js';
import type { Events } from '../events/events.js';
import type { Holds } from '../limits/holds.js';
import type { UsageWriter } from '../limits/usage-writer.js';
import type { Metrics } from '../metrics/metrics.js';
import type { LostLeases } from './lost-leases.js';
import type { WorkerRegistry } from './worker-registry.js';

export interface SettlingParts {
  readonly table: JobTable;
  readonly log: FeatureParts['log'];
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
  readonly postponed: PostponedJobs;
  readonly enqueues: Pick<Enqueues, 'applyCorrection'>;
  readonly holds: Holds;
  readonly usageWriter: UsageWriter;
  readonly events: Events;
  readonly ends: EndWaits;
  readonly notices: Notices;
  readonly metrics: Metrics;
  readonly workers: WorkerRegistry;
  readonly lostLeases: LostLeases;
  readonly clock: Clock;
  readonly random: Random;
}

/** An ack, fail, release, extend or note call. It completes when its records are written. */
export class SettleCall implements Call {
  readonly #results: readonly SettleResult[];
  readonly #done: SettleDone;

  constructor(results: readonly SettleResult[], done: SettleDone) {
    this.#results = results;
    this.#done = done;
  }

  finish(error: HoldfastError | undefined): void {
    this.#done(error, error === undefined ? this.#results : undefined);
  }
}

/** Acks with large results are split into records of about this size. */
const ACK_RECORD_BYTES = 1024 * 1024;

/** Acks, fails, releases and extends leases. An item whose token is not the current lease's changes nothing. */
export class Settling {
  readonly #parts: SettlingParts;
  readonly #acked = new Uint32Array(LIMITS.settleItemsMax);

  constructor(parts: SettlingParts) {
    this.#parts = parts;
  }

  ack(given: readonly EngineAck[], done: SettleDone, applied?: SettleApplied): void {
    const items = this.#parts.diskBudget.fittingAcks(given);
    const postponed = items === given ? [] : this.#postponeFlowJobs(items);
    const results: SettleResult[] = [];
    for (let from = 0; from < items.length; from = results.length) this.#ackSome(items, results);
    for (const index of postponed) results[index] = 'postponed';
    applied?.(results);
    this.#parts.commits.completeWhenWritten(new SettleCall(results, done));
  }

  fail(items: readonly EngineFail[], done: SettleDone, applied?: SettleApplied): void {
    const { table, diskBudget, usageWriter } = this.#parts;
    const results = diskBudget.fittingFails(items).map(({ id, token, error, then, unstarted }) => {
      const result = this.check(id, token);
      if (result !== 'ok') return result;
      const slot = table.ids.find(id);
      if (unstarted) usageWriter.returnStart(slot);
      if (then === 'cancel') this.#withdraw(slot, token, error);
      else this.endAttempt(slot, token, CAUSE.failed, error, then, 'worker');
      return result;
    });
    usageWriter.writeCorrected();
    applied?.(results);
    this.#parts.commits.completeWhenWritten(new SettleCall(results, done));
  }

  release(items: readonly EngineRelease[], done: SettleDone, applied?: SettleApplied): void {
    const results = items.map((item) => this.#releaseIfCurrent(item));
    this.#parts.usageWriter.writeCorrected();
    applied?.(results);
    this.#parts.commits.completeWhenWritten(new SettleCall(results, done));
  }

  extend(items: readonly EngineExtend[], done: SettleDone): void {
    const { table, clock } = this.#parts;
    const nowMs = clock.monotonicMs();
    const results = items.map(({ id, token, leaseMs }) => {
      const result = this.check(id, token);
      if (result === 'ok') this.#extend(table.ids.find(id), leaseMs, nowMs + leaseMs);
      return result;
    });
    this.#parts.commits.completeWhenWritten(new SettleCall(results, done));
  }

  #extend(slot: number, leaseMs: number, deadlineMs: number): void {
    const { table, workers, commits, diskBudget, clock } = this.#parts;
    const { leases, columns } = table;
    const lease = columns.position[slot]!;
    leases.extend(lease, leaseMs, deadlineMs);
    workers.seen(leases.worker[lease]!);
    // Other leases end with their process, so their extensions need no record.
    if (leases.holder[lease] !== DETACHED) return;
    const totalMs = Math.min(Math.max(0, clock.now() - leases.leasedAtMs[lease]!) + leaseMs, 2 ** 32 - 1);
    const fields = { id: columns.id[slot]!, token: leases.token[lease]!, leaseMs: totalMs };
    table.extend(fields);
    if (diskBudget.bytesFor('change') < EXTEND_BODY_BYTES) return;
    commits.ensureFits(EXTEND_BODY_BYTES);
    encodeExtend(commits.reserve(RECORD.extend, EXTEND_BODY_BYTES, SKIPPABLE), fields);
  }

  /** Releases the jobs of a claim that was cancelled before it completed. */
  releaseUndelivered(leases: readonly EngineLeaseRef[]): void {
    for (const { id, token } of leases) this.#releaseIfCurrent({ id, token, unstarted: true });
    this.#parts.usageWriter.writeCorrected();
  }

  #releaseIfCurrent({ id, token, delayMs = 0, hold, unstarted }: EngineRelease): SettleResult {
    const { table, usageWriter } = this.#parts;
    const result = this.check(id, token);
    if (result !== 'ok') return result;
    if (unstarted) usageWriter.returnStart(table.ids.find(id));
    this.#release(id, token, delayMs, hold);
    return result;
  }

  /** Releases all leases of a process that closes its store, so that the jobs do not lose an attempt. */
  releaseAll(holder: string): void {
    const { leases, columns } = this.#parts.table;
    for (const lease of leases.heldBy(holder)) this.#release(columns.id[leases.job[lease]!]!, leases.token[lease]!, 0);
  }

  /** Fails all leases of a process that has ended without closing its store. */
  interruptAll(holder: string, lastSeenAtMs: number): RecoveryReport['leasesEnded'] {
    const { leases } = this.#parts.table;
    const ended = { retried: 0, dead: 0 };
    for (const lease of leases.heldBy(holder)) {
      const error = processEndedError(leases.worker[lease]!, lastSeenAtMs);
      const state = this.endAttempt(leases.job[lease]!, leases.token[lease]!, CAUSE.processEnded, error, 'backoff');
      if (state === 'dead') ended.dead++;
      else ended.retried++;
    }
    return ended;
  }

  /** Ends the current lease as a failed attempt. The job is scheduled for a retry or becomes dead. */
  endAttempt(
    slot: number,
    token: number,
    cause: Cause,
    given: JobError,
    then: Exclude<EngineFail['then'], 'cancel'>,
    endedBy: 'worker' | 'store' = 'store',
  ): 'scheduled' | 'dead' {
    const correction = this.#parts.table.corrections.at(slot);
    if (correction === undefined) return this.#endAttempt(slot, token, cause, given, then, endedBy);
    const { commits, enqueues } = this.#parts;
    return commits.inOneFrame(correction.length, () => {
      const state = this.#endAttempt(slot, token, cause, given, then, endedBy);
      enqueues.applyCorrection(state === 'dead' ? NONE : slot, correction);
      return state;
    });
  }

  #endAttempt(
    slot: number,
    token: number,
    cause: Cause,
    given: JobError,
    then: Exclude<EngineFail['then'], 'cancel'>,
    endedBy: 'worker' | 'store',
  ): 'scheduled' | 'dead' {
    const { table, log, commits, events, ends, notices, metrics, lostLeases, clock, random } = this.#parts;
    const { columns } = table;
    const { backoff } = table.shapeOf(slot);
    const maxAttempts = table.maxAttemptsOf(slot);
    const attempt = columns.attemptsOf(slot);
    const isLastAttempt = maxAttempts !== null && attempt >= maxAttempts;
    const isDead = then === 'dead' || isLastAttempt;
    const error = endedBy === 'store' && isLastAttempt && then !== 'dead' ? ofLastAttempt(given) : given;
    const texts = errorBytes(error, storesDetails(log));
    const atMs = clock.now();
    const id = columns.id[slot]!;
    const previous = columns.history[slot]!;
    metrics.totals.failed++;
    if (cause !== CAUSE.failed) lostLeases.add(slot, { cause, atMs, error, isDead });
    if (events.isOn) events.attemptEnded(isDead ? 'dead' : 'retried', slot, error);
    ends.attemptFailed(slot, error);
    // A dead job keeps only the mark `working`, so any other needs no record.
    if (cause !== CAUSE.failed && (!isDead || columns.marks.at(slot) === 'working')) this.#markIfClientContinues(slot);
    if (isDead) {
      ends.failed(slot, 'dead', error);
      notices.prepare(slot, { event: 'dead', error });
      if (endedBy === 'store') notices.prepareDeath(slot, error);
      const bodyBytes = deadBodyBytes(texts);
      commits.ensureFits(bodyBytes);
      const record = commits.reserve(RECORD.dead, bodyBytes);
      encodeDead(record, { atMs, id, token, previous, cause }, texts);
      table.kept.addError(slot, record.recordBytes, columns);
      table.dead(slot, token, atMs, record.location, errorAsStored(error, storesDetails(log)));
      notices.append(atMs);
      notices.copyJobs(atMs);
      metrics.totals.dead++;
      return 'dead';
    }
    const delayMs = typeof then === 'object' ? Math.ceil(then.retryInMs) : backoffMs(backoff, attempt, random);
    const runAtMs = atMs + delayMs;
    const bodyBytes = retryBodyBytes(texts);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.retry, bodyBytes);
    encodeRetry(record, { atMs, id, token, previous, runAtMs, cause }, texts);
    table.kept.addError(slot, record.recordBytes, columns);
    table.retry(slot, token, runAtMs, atMs, record.location, cause !== CAUSE.failed);
    return 'scheduled';
  }

  /** See `isGatewayClient`. */
  #markIfClientContinues(slot: number): void {
    const { table, commits } = this.#parts;
    if (!table.keys.takes(slot) || !isGatewayClient(table.leases.worker[table.columns.position[slot]!]!)) return;
    const fields = { id: table.columns.id[slot]!, mark: 'waiting' } as const;
    commits.ensureFits(MARK_BODY_BYTES);
    encodeMark(commits.reserve(RECORD.mark, MARK_BODY_BYTES, SKIPPABLE), fields);
    table.mark(fields);
  }

  /** Completes a leased job without a result. */
  complete(id: number, token: number): void {
    this.#ackSome([{ id, token, result: undefined }], []);
  }

  /** Cancels a job at its handler's request. */
  #withdraw(slot: number, token: number, error: JobError): void {
    const { table, log, commits, events, ends, notices, clock } = this.#parts;
    const { columns } = table;
    if (events.isOn) events.job('cancelled', slot);
    ends.failed(slot, 'cancelled', error);
    notices.prepare(slot, { event: 'cancelled' });
    const texts = errorBytes(error, storesDetails(log));
    const atMs = clock.now();
    const id = columns.id[slot]!;
    const bodyBytes = deadBodyBytes(texts);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.withdraw, bodyBytes);
    encodeDead(record, { atMs, id, token, previous: columns.history[slot]!, cause: CAUSE.failed }, texts);
    table.withdraw(slot, token, atMs, record.location);
    notices.append(atMs);
  }

  /** Returns the result for a call with this token: `ok` only if it is the current lease's. */
  check(id: number, token: number): SettleResult {
    const { table } = this.#parts;
    const slot = table.ids.find(id);
    if (slot === NONE) return 'missing';
    const state = table.columns.state[slot];
    if (state === STATE.cancelled) return 'cancelled';
    return state === STATE.leased && table.tokenOf(slot) === token ? 'ok' : 'stale';
  }

  /** Whether this token already completed the job, in which case a repeated ack is `ok` too. */
  #isRepeated(id: number, token: number): boolean {
    const { table } = this.#parts;
    const slot = table.ids.find(id);
    return slot !== NONE && table.columns.state[slot] === STATE.completed && table.tokenOf(slot) === token;
  }

  #release(id: number, token: number, delayMs: number, hold?: Hold): void {
    const { table, commits, holds, enqueues, clock } = this.#parts;
    const slot = table.ids.find(id);
    const atMs = clock.now();
    const runAtMs = atMs + Math.ceil(delayMs);
    // The hold comes first, so that no replay finds the job released without it.
    if (hold !== undefined) holds.hold(slot, hold, atMs);
    const correction = table.corrections.at(slot);
    commits.ensureFits(RELEASE_BODY_BYTES + (correction?.length ?? 0));
    const record = commits.reserve(RECORD.release, RELEASE_BODY_BYTES);
    encodeRelease(record, { atMs, id, token, previous: table.columns.history[slot]!, runAtMs });
    table.release(slot, token, runAtMs, atMs, record.location);
    if (correction !== undefined) enqueues.applyCorrection(slot, correction);
  }

  /** Releases the jobs that must not complete without their results. Returns the indexes of their acks. */
  #postponeFlowJobs(items: readonly FittingAck[]): number[] {
    const { table, postponed } = this.#parts;
    const indexes: number[] = [];
    const lanes = new Map<Lane, number>();
    for (const [index, { id, token, droppedBytes }] of items.entries()) {
      if (droppedBytes === undefined || this.check(id, token) !== 'ok') continue;
      const slot = table.ids.find(id);
      if (!postponed.needsResult(slot)) continue;
      const { lane } = table.shapeOf(slot);
      lanes.set(lane, Math.max(lanes.get(lane) ?? 0, droppedBytes));
      this.#release(id, token, 0);
      indexes.push(index);
    }
    if (lanes.size > 0) postponed.postpone(lanes);
    return indexes;
  }

  /** Processes items from `results.length` on, as many as fit into one record. */
  #ackSome(items: readonly FittingAck[], results: SettleResult[]): void {
    const { table } = this.#parts;
    let count = 0;
    let bodyBytes = ACK_HEAD_BYTES;
    const fits = () => bodyBytes < ACK_RECORD_BYTES && count < this.#acked.length;
    for (let index = results.length; index < items.length && fits(); index++) {
      const item = items[index]!;
      const { id, token } = item;
      let result = this.check(id, token);
      // If a call acks the same lease twice, the second ack finds it marked and writes nothing.
      if (result === 'ok' && table.leases.mark(table.columns.position[table.ids.find(id)]!)) {
        this.#acked[count++] = index;
        bodyBytes += ackItemBytes(ackedResult(item));
        if (item.droppedBytes !== undefined) result = 'okWithoutResult';
      } else if (result === 'stale' && this.#isRepeated(id, token)) {
        result = 'ok';
      }
      results.push(result);
    }
    if (count > 0) this.#writeAcks(items, count, bodyBytes);
  }

  #writeAcks(items: readonly FittingAck[], count: number, bodyBytes: number): void {
    const { table, commits, events, ends, notices, metrics, clock } = this.#parts;
    const atMs = clock.now();
    if (table.columns.tagged.count > 0) this.#prepareNotices(items, count);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.ack, bodyBytes);
    const { location } = record;
    let at = encodeAckHead(record, atMs, count);
    for (let index = 0; index < count; index++) {
      const item = items[this.#acked[index]!]!;
      const { id, token } = item;
      const slot = table.ids.find(id);
      const end = encodeAckItem(record, at, id, token, table.columns.history[slot]!, ackedResult(item));
      metrics.took('run', atMs, atMs - table.leases.leasedAtMs[table.columns.position[slot]!]!);
      if (events.isOn) events.job('completed', slot);
      ends.completed(slot, item);
      table.ack(slot, token, atMs, location, end - at - ACK_ITEM_BYTES);
      at = end;
    }
    notices.append(atMs);
    metrics.totals.completed += count;
  }

  #prepareNotices(items: readonly FittingAck[], count: number): void {
    const { table, notices } = this.#parts;
    for (const index of this.#acked.subarray(0, count)) {
      const { id, result, resultLost } = items[index]!;
      const slot = table.ids.find(id);
      if (!table.columns.tagged.has(slot)) continue;
      const kept = result === undefined ? resultLost && { resultLost } : { result };
      notices.prepare(slot, { event: 'completed', ...kept });
    }
  }
}

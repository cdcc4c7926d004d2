// Validates the columnar calls of another process. The engine trusts its input, and stops if that is inconsistent.
// Each function throws a `HoldfastError` or a `TypeError`, or returns a batch with only the validated columns.

import type { Payload } from '@holdfast/contract';
import {
  type CheckedDedupe,
  checkCommitJob,
  checkExpiry,
  checkedCommit,
  checkedDedupe,
  checkedExtras,
  checkedHold,
  checkedLevels,
  checkedMs,
  checkedNote,
  checkedShape,
  checkedThen,
  checkGroupAndCost,
  checkPayload,
  checkResult,
  checkStart,
  checkText,
  type JobExtras,
  shortened,
} from '@holdfast/contract/internal';
import { LIMITS } from '../bounds.js';
import type { EngineCommit, FlowOptions, PayloadColumn, RequestColumn, ShapeColumn } from '../engine/engine-calls.js';
import { isConsistent, PayloadColumnReader } from './payload-column.js';
import type {
  AckBatch,
  EndedLeaseColumns,
  EnqueueBatch,
  ExtendBatch,
  FailBatch,
  LeaseColumns,
  NoteBatch,
  ReleaseBatch,
} from './store-messages.js';

/** A client adds calls to a batch until it is full, so a batch can exceed the limits of one call. */
const ITEMS_MAX = 2 * Math.max(LIMITS.enqueueJobsMax, LIMITS.settleItemsMax);
const BYTES_MAX = 2 * LIMITS.enqueueBytesMax;
const HEX = /^[0-9a-f]*$/;
const FINGERPRINT_DIGITS = 32;

export function checkedEnqueueBatch(batch: EnqueueBatch): EnqueueBatch {
  const { payloads, delaysMs, runAtsMs, expiresInMs, requests } = batch;
  const count = payloads.lengths.length;
  must(count >= 1 && count <= ITEMS_MAX, 'enqueue.payloads', `1 to ${ITEMS_MAX} payloads`);
  let bytes = checkPayloadColumn(payloads, count, (payload, index) => checkPayload(payload as Payload, index));
  checkTimes(batch, count);
  const extras = sparse(batch.extras, count, checkedExtras);
  const dedupes = sparse(batch.dedupes, count, recheckedDedupe);
  for (const each of extras ?? []) bytes += headerBytes(each);
  must(bytes <= BYTES_MAX, 'enqueue.payloads', `at most ${BYTES_MAX} bytes in total`);
  const columns = { shapes: checkedShapes(batch.shapes, count), payloads, delaysMs, runAtsMs, expiresInMs };
  return {
    ...columns,
    extras,
    dedupes,
    ...checkedGroupsAndCosts(batch, count),
    ...(requests === undefined ? {} : { requests: checkedRequests(requests, count) }),
  };
}

export function checkedEngineCommit({ writes, jobs, flowOptions, ...rest }: EngineCommit): EngineCommit {
  const checked = checkedCommit({ ...rest, writes: writes.map(({ jobCount: _, ...write }) => write) });
  let count = 0;
  for (const { value, jobCount } of writes) {
    const max = value === null ? 0 : LIMITS.entriesMax;
    must(Number.isInteger(jobCount) && jobCount >= 0 && jobCount <= max, 'commit.jobCount', `from 0 to ${max}`);
    count += jobCount;
  }
  must(count <= LIMITS.enqueueJobsMax, 'commit.jobs', `at most ${LIMITS.enqueueJobsMax} jobs`);
  const batch = jobs === undefined ? undefined : checkedEnqueueBatch(jobs);
  must(count === (batch?.payloads.lengths.length ?? 0), 'commit.jobs', `a batch of ${count} jobs`);
  must(batch?.dedupes === undefined && batch?.requests === undefined, 'commit.jobs', 'free of keys and request ids');
  return {
    ...checked,
    writes,
    jobs: batch,
    ...(flowOptions && { flowOptions: checkedFlowOptions(flowOptions, count) }),
  };
}

function checkedFlowOptions(options: readonly FlowOptions[], count: number): FlowOptions[] {
  must(Array.isArray(options) && options.length === count, 'commit.flowOptions', `a list of ${count} items`);
  return Array.from(options, (each: FlowOptions, index) => {
    checkCommitJob(each, index);
    return each;
  });
}

export function checkedAckBatch(batch: AckBatch): AckBatch {
  const leases = checkedLeases(batch);
  const { results, lost } = batch;
  const isLost = checkedIndexes(lost, leases, 'ack.lost');
  if (results === undefined) return { ...leases, lost: [...isLost] };
  checkPayloadColumn(results, leases.ids.length, (result, index) => {
    if (result !== undefined) checkResult(index, isLost.has(index) ? { result, resultLost: true } : { result });
  });
  return { ...leases, results, lost: [...isLost] };
}

export function checkedFailBatch(batch: FailBatch): FailBatch {
  const leases = checkedEndedLeases(batch, 'fail');
  const errors = listOf(batch.errors, leases, 'fail.errors').map(shortened);
  return { ...leases, errors, thens: listOf(batch.thens, leases, 'fail.thens').map(checkedThen) };
}

export function checkedReleaseBatch(batch: ReleaseBatch): ReleaseBatch {
  const leases = checkedEndedLeases(batch, 'release');
  const { delaysMs, holds } = batch;
  if (delaysMs !== undefined) checkNumbers(delaysMs, leases.ids.length, 'release.delaysMs');
  return {
    ...leases,
    ...(delaysMs && { delaysMs: delaysMs.map((ms) => checkedMs('release.delayMs', ms, 0, LIMITS.delayMsMax)) }),
    ...(holds && {
      holds: listOf(holds, leases, 'release.holds').map((hold, index) =>
        hold === undefined ? hold : checkedHold(index, hold),
      ),
    }),
  };
}

function checkedEndedLeases(batch: EndedLeaseColumns, method: string): EndedLeaseColumns {
  const leases = checkedLeases(batch);
  const unstarted = checkedIndexes(batch.unstarted, leases, `${method}.unstarted`);
  return unstarted.size === 0 ? leases : { ...leases, unstarted: [...unstarted] };
}

function checkedIndexes(given: readonly number[] | undefined, { ids }: LeaseColumns, argument: string): Set<number> {
  const indexes = new Set(given);
  const isIndex = (index: number) => Number.isInteger(index) && index >= 0 && index < ids.length;
  must(indexes.values().every(isIndex), argument, 'a list of indexes');
  return indexes;
}

export function checkedExtendBatch(batch: ExtendBatch): ExtendBatch {
  const leases = checkedLeases(batch);
  checkNumbers(batch.leasesMs, leases.ids.length, 'extend.leasesMs');
  const leasesMs = batch.leasesMs.map((ms) => checkedMs('extend.leaseMs', ms, LIMITS.leaseMsMin, LIMITS.leaseMsMax));
  return { ...leases, leasesMs };
}

export function checkedNoteBatch(batch: NoteBatch): NoteBatch {
  const leases = checkedLeases(batch);
  const notes = listOf(batch.notes, leases, 'note.notes').map(({ progress, ...note }, index) =>
    checkedNote(index, { ...note, id: '', token: '', ...(progress === undefined ? {} : { progress }) }),
  );
  return { ...leases, notes };
}

function checkedLeases({ ids, tokens }: LeaseColumns): LeaseColumns {
  must(ids.length <= ITEMS_MAX, 'ids', `at most ${ITEMS_MAX} ids`);
  for (const column of [ids, tokens]) {
    checkNumbers(column, ids.length, 'ids and tokens');
    const areIntegers = column.every((value) => Number.isSafeInteger(value) && value >= 0);
    must(areIntegers, 'ids and tokens', 'non-negative integers');
  }
  return { ids, tokens };
}

/** Returns the size of the payloads in bytes. */
function checkPayloadColumn(
  column: PayloadColumn,
  count: number,
  check: (payload: Payload | undefined, index: number) => void,
): number {
  must(isConsistent(column, count), 'payloads', `a column of ${count} payloads`);
  const reader = new PayloadColumnReader(column);
  for (let index = 0; index < count; index++) check(reader.next(), index);
  return Buffer.byteLength(column.text) + (column.bytes?.length ?? 0);
}

function checkedShapes({ shapes, places }: ShapeColumn, count: number): ShapeColumn {
  must(Array.isArray(shapes) && shapes.length >= 1, 'enqueue.shapes', 'a list of job options');
  const arePlacesValid =
    places === undefined ||
    (places instanceof Uint32Array && places.length === count && places.every((place) => place < shapes.length));
  must(arePlacesValid, 'enqueue.shapes', `a column of ${count} indexes`);
  const checked = shapes.map(({ queue, name, priority, maxAttempts, backoff, levels }, index) => ({
    ...checkedShape({ queue, name, priority, maxAttempts, backoff }, index),
    levels: checkedLevels({ levels }, index),
  }));
  return { shapes: checked, places };
}

function checkTimes({ delaysMs, runAtsMs, expiresInMs }: EnqueueBatch, count: number): void {
  const given = [delaysMs, runAtsMs, expiresInMs].filter((column) => column !== undefined);
  for (const column of given) checkNumbers(column, count, 'enqueue times');
  if (given.length === 0) return;
  for (let index = 0; index < count; index++) {
    checkStart(numberAt(delaysMs, index), numberAt(runAtsMs, index), index);
    const expiry = numberAt(expiresInMs, index);
    // Not compared with the delay: the client did that before it rounded both up.
    if (expiry !== undefined) checkExpiry(expiry, undefined, index);
  }
}

function checkedGroupsAndCosts({ groups, costs }: EnqueueBatch, count: number): Pick<EnqueueBatch, 'groups' | 'costs'> {
  if (groups === undefined && costs === undefined) return {};
  if (costs !== undefined) checkNumbers(costs, count, 'enqueue.costs');
  const listed = sparse(groups, count, (group) => group);
  for (let index = 0; index < count; index++) {
    checkGroupAndCost({ group: listed?.[index], cost: numberAt(costs, index) }, index);
  }
  return { groups: listed, costs };
}

/** `forMs` is 0 in a validated dedupe without a window, but must be omitted in the input. */
function recheckedDedupe({ key, onConflict, forMs, delayMsMax, until }: CheckedDedupe, index: number): CheckedDedupe {
  if (until === 'windowEnd') return checkedDedupe({ key, onConflict, windowMs: forMs }, index);
  const durations = { ...(forMs !== 0 && { forMs }), ...(delayMsMax !== undefined && { delayMsMax }) };
  return checkedDedupe({ key, onConflict, ...durations, ...(until && { until }) }, index);
}

function checkedRequests({ ids, fingerprints, ranges }: RequestColumn, jobs: number): RequestColumn {
  const count = ids.lengths.length;
  checkPayloadColumn(ids, count, (id) => checkText('enqueue.requestId', id as string, LIMITS.requestIdBytesMax));
  const hasDigits = typeof fingerprints === 'string' && fingerprints.length === count * FINGERPRINT_DIGITS;
  must(hasDigits && HEX.test(fingerprints), 'enqueue.fingerprints', `${FINGERPRINT_DIGITS} hex digits per request`);
  must(ranges instanceof Uint32Array && ranges.length === 2 * count, 'enqueue.ranges', 'two numbers per request');
  for (let at = 0, end = 0; at < ranges.length; at += 2) {
    const isValid = end <= ranges[at]! && ranges[at]! < ranges[at + 1]! && ranges[at + 1]! <= jobs;
    must(isValid, 'enqueue.ranges', `ascending ranges within ${jobs} jobs`);
    end = ranges[at + 1]!;
  }
  return { ids, fingerprints, ranges };
}

function headerBytes(extras: JobExtras | undefined): number {
  let bytes = 0;
  // Each header also has three bytes of lengths.
  for (const [name, value] of Object.entries(extras?.headers ?? {})) bytes += 3 + Buffer.byteLength(name + value);
  return bytes;
}

function sparse<Value>(
  column: readonly (Value | undefined)[] | undefined,
  count: number,
  check: (value: Value, index: number) => Value | undefined,
): (Value | undefined)[] | undefined {
  if (column === undefined) return undefined;
  must(Array.isArray(column) && column.length <= count, 'enqueue options', `a list for at most ${count} jobs`);
  return column.map((value, index) => (value === undefined ? undefined : check(value, index)));
}

function listOf<Item>(list: readonly Item[], { ids }: LeaseColumns, argument: string): readonly Item[] {
  must(Array.isArray(list) && list.length === ids.length, argument, `a list of ${ids.length} items`);
  return list;
}

function checkNumbers(column: Float64Array, count: number, argument: string): void {
  must(column instanceof Float64Array && column.length === count, argument, `a column of ${count} numbers`);
}

function numberAt(column: Float64Array | undefined, index: number): number | undefined {
  const value = column?.[index];
  return Number.isNaN(value) ? undefined : value;
}

function must(isValid: boolean, argument: string, allowed: string): void {
  if (!isValid) throw new TypeError(`${argument} must be ${allowed}`);
}

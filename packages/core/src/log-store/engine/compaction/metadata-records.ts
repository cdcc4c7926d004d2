import type { Clock } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { Window } from '../../state/dedupe/key-table.js';
import type { StoredRequest } from '../../state/dedupe/request-table.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import {
  encodeForgotten,
  encodeForgottenDead,
  forgottenBodyBytes,
  forgottenDeadBodyBytes,
  type RecordPlace,
} from '../../state/records/forgotten-record.js';
import { bytesOf } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import {
  beginRequests,
  encodeWindows,
  REQUESTS_AT,
  setRequestOrder,
  windowsBodyBytes,
} from '../../state/records/remembered-record.js';
import type { QueueLanes } from '../../state/scheduling/lane.js';
import type { Commits } from '../commit/commits.js';
import type { UsageWriter } from '../limits/usage-writer.js';
import type { Receipts } from '../sessions/receipts.js';

interface MetadataParts {
  readonly table: JobTable;
  readonly log: SegmentedLog;
  readonly commits: Commits;
  readonly receipts: Receipts;
  readonly usageWriter: UsageWriter;
  readonly clock: Clock;
}

const WORD = 2 ** 32;
/** Entries scanned per chunk, to keep compaction steps short. */
const SCAN_CHUNK = 500;
/** Requests are packed into small records, because a lookup reads and checks a whole record. */
const REQUEST_RECORD_BYTES = 4096;
/** A chunk of entries ends at this size, so it takes about as long as the shortest step. */
const ENTRY_CHUNK_BYTES = 16 * 1024;
const QUEUES_PER_CHUNK = 50;

/**
 * Rewrites the live metadata of a segment that has no jobs left, so that it can be deleted: entries, request ids,
 * dedupe windows, receipts, starts and holds, pauses, and each queue's retention watermarks unless a later segment
 * already has them. Without the watermarks, a replay would bring back deleted jobs.
 *
 * Yields between chunks. Other calls may run in between, because they write only to later segments.
 * @throws LogCorruptError if a record cannot be read
 */
export function* rewriteMetadata(parts: MetadataParts, segmentNumber: number): Generator<void, void> {
  const { table, log, clock } = parts;
  yield* rewriteEntries(parts, segmentNumber);
  for (const requests of table.requests.before((segmentNumber + 1) * WORD, clock.now(), REQUEST_RECORD_BYTES, log)) {
    if (requests.length > 0) {
      writeRequests(parts, requests);
    }
    yield;
  }
  for (const windows of table.keys.in(segmentNumber, clock.now(), SCAN_CHUNK)) {
    if (windows.length > 0) {
      writeWindows(parts, windows);
    }
    yield;
  }
  yield* parts.receipts.rewrite(segmentNumber);
  yield* parts.usageWriter.rewrite(segmentNumber);
  let queues = 0;
  for (const fact of table.pauses.facts()) {
    if (Math.floor(fact.location / WORD) !== segmentNumber) continue;
    const { location, recordBytes } = copyRecord(parts, fact.location, fact.recordBytes);
    fact.movedTo(location, recordBytes);
    if (++queues % QUEUES_PER_CHUNK === 0) yield;
  }
  for (const queue of table.shapes.queues()) {
    writeForgotten(parts, queue, segmentNumber);
    if (++queues % QUEUES_PER_CHUNK === 0) yield;
  }
}

/** Deletions are not rewritten: the records that they made obsolete are in this segment or an older one. */
function* rewriteEntries(parts: MetadataParts, segmentNumber: number): Generator<void, void> {
  const { rows } = parts.table.entries;
  const end = (segmentNumber + 1) * WORD;
  let chunkBytes = 0;
  for (let slot = rows.oldestBefore(end); slot !== undefined; slot = rows.oldestBefore(end)) {
    rows.relocate(slot, copyRecord(parts, rows.location[slot]!, rows.recordBytes[slot]!));
    chunkBytes += rows.recordBytes[slot]!;
    if (chunkBytes < ENTRY_CHUNK_BYTES) continue;
    chunkBytes = 0;
    yield;
  }
}

function copyRecord({ log, commits }: MetadataParts, location: number, recordBytes: number): RecordPlace {
  const original = log.readRecord(location, recordBytes);
  commits.ensureFits(original.bodyBytes);
  const copy = commits.reserve(original.kind, original.bodyBytes, original.flags);
  copy.buffer.set(bytesOf(original), copy.offset);
  return copy;
}

function writeForgotten(parts: MetadataParts, queue: QueueLanes, segmentNumber: number): void {
  writeForgottenDead(parts, queue, segmentNumber);
  const { commits, table } = parts;
  const completedBelow = queue.completed.forgottenBelow;
  const cancelledBelow = queue.cancelled.forgottenBelow;
  if (completedBelow === 0 && cancelledBelow === 0) return;
  const existing = inLaterSegment(queue.forgottenRecord, segmentNumber);
  if (existing?.completedBelow === completedBelow && existing.cancelledBelow === cancelledBelow) return;
  const name = Buffer.from(queue.name, 'utf8');
  const bodyBytes = forgottenBodyBytes(name);
  commits.ensureFits(bodyBytes);
  const record = commits.reserve(RECORD.forgotten, bodyBytes);
  encodeForgotten(record, { completedBelow, cancelledBelow }, name);
  table.forgotten(queue.name, { completedBelow, cancelledBelow }, record);
}

function writeForgottenDead({ commits, table }: MetadataParts, queue: QueueLanes, segmentNumber: number): void {
  const deadBelow = queue.dead.forgottenBelow;
  const groupedBelow = queue.spared.forgottenBelow === deadBelow ? undefined : queue.spared.forgottenBelow;
  const existing = inLaterSegment(queue.forgottenDeadRecord, segmentNumber);
  if (deadBelow === 0 || (existing?.deadBelow === deadBelow && existing.groupedBelow === groupedBelow)) return;
  const forgotten = { deadBelow, groupedBelow };
  const name = Buffer.from(queue.name, 'utf8');
  const bodyBytes = forgottenDeadBodyBytes(name, forgotten);
  commits.ensureFits(bodyBytes);
  const record = commits.reserve(RECORD.forgottenDead, bodyBytes);
  encodeForgottenDead(record, forgotten, name);
  table.forgottenDead(queue.name, forgotten, record);
}

/** Returns the record if it lies in a later segment. */
function inLaterSegment<Fact extends RecordPlace>(existing: Fact | undefined, segmentNumber: number): Fact | undefined {
  return existing !== undefined && Math.floor(existing.location / WORD) > segmentNumber ? existing : undefined;
}

function writeRequests({ table, commits }: MetadataParts, requests: readonly StoredRequest[]): void {
  const bodyBytes = requests.reduce((sum, { bytes }) => sum + bytes, REQUESTS_AT);
  commits.ensureFits(bodyBytes);
  const record = commits.reserve(RECORD.remembered, bodyBytes);
  const writer = beginRequests(record, requests.length);
  for (const { row, order, body, at, bytes } of requests) {
    const copyAt = writer.at;
    writer.bytes(body.buffer.subarray(at, at + bytes));
    setRequestOrder(record, copyAt, order);
    table.requests.moved(row, record, copyAt);
  }
}

function writeWindows({ table, commits }: MetadataParts, windows: readonly Window[]): void {
  const bodyBytes = windowsBodyBytes(windows);
  commits.ensureFits(bodyBytes);
  const record = commits.reserve(RECORD.remembered, bodyBytes);
  encodeWindows(record, windows);
  table.keys.moved(windows, record.location);
}

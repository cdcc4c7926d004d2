import type { JobError, Payload, StoreFullError } from '@holdfast/contract';
import {
  cutText,
  DEATHS_NAMESPACE,
  detailsOf,
  detailsText,
  isInternalQueue,
  NOTICES_NAMESPACE,
  WAKES_NAMESPACE,
} from '@holdfast/contract/internal';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { payloadLength } from '../../state/records/enqueue-record.js';
import type { EngineAck, EngineCommit, EngineFail, EngineJobs, EngineLeaseRef } from '../engine-calls.js';
import { countOf } from '../enqueue/engine-jobs.js';
import {
  bytesForEnds,
  bytesForLeases,
  bytesForParents,
  bytesPerLease,
  JOB_END_BYTES,
  LEASE_END_BYTES,
  storeFullError,
  TAGGED_END_BYTES,
} from './store-full.js';

/**
 * The fraction of the reserve that each kind of write must leave. Writes that help to free space may use more of it.
 */
const RESERVE_FRACTION_LEFT = {
  /** Actions that do not reduce the number of jobs. */
  change: 1,
  /** The jobs of essential commits. They stop first, so that a backlog of spawns cannot keep out a message. */
  spawn: 3 / 4,
  /** Messages that jobs may be waiting for. They leave space for the steps that receive them. */
  message: 5 / 8,
  /** Other essential commits, and jobs in Holdfast's internal queues. They leave enough space to start jobs. */
  own: 1 / 2,
  /** Full error texts, reasons and results. They are stored for as long as jobs are being started. */
  text: 1 / 3,
  result: 1 / 3,
  /** Finishing started jobs, consuming notices, cancels, pauses, and sealing the segment before a snapshot. */
  upkeep: 1 / 4,
  /** Writing and claiming death notices, which must still be possible when nothing else but removal is. */
  deathNotice: 1 / 5,
  /** Leaves more than the smallest segment, which an open has to copy. */
  removal: 1 / 6,
} as const;

export type WritePurpose = keyof typeof RESERVE_FRACTION_LEFT;

/** An ack as it will be written. */
export interface FittingAck extends EngineAck {
  /** The size of the ack's result, if it was dropped for lack of space. */
  readonly droppedBytes?: number;
}

const TRUNCATED_TEXT_BYTES = 80;
const TRUNCATION_MARK = ' [cut: disk full]';
/** Errors and results up to this size are covered by `JOB_END_BYTES` and are never truncated. */
const ALWAYS_KEPT_BYTES = 128;
/** A tagged job's result or error is also in its notice and in the consumer's entry, in base64 if it is binary. */
const TAGGED_COPIES = 4;
/** What a job adds to the log by spawning one small job, until both have ended. */
const TYPICAL_SPAWN_BYTES = 4096;

/** Truncates a text for which the disk has no space. */
export function truncateForSpace(text: string): string {
  const shorten = cutText(text, TRUNCATED_TEXT_BYTES);
  return shorten.length + TRUNCATION_MARK.length < text.length ? `${shorten}${TRUNCATION_MARK}` : text;
}

/**
 * Rations the disk space that is not available to new jobs (see log-store/README.md). No call may use all of it,
 * because a store with no free space cannot even be opened to remove jobs.
 */
export class DiskBudget {
  readonly #table: JobTable;
  readonly #log: SegmentedLog;

  constructor(table: JobTable, log: SegmentedLog) {
    this.#table = table;
    this.#log = log;
  }

  /**
   * Bytes that may be written for this purpose now, leaving enough to end the current leases. Queries the file system.
   */
  bytesFor(use: WritePurpose): number {
    // A change may be what unblocks a full store, so it may use half of the space set aside for finishing jobs.
    const forEnds = use === 'change' ? (this.#table.columns.live * JOB_END_BYTES) / 2 : 0;
    const { space, pendingBytes } = this.#log;
    space.check();
    const bytes = space.beyond(RESERVE_FRACTION_LEFT[use]);
    // Removal records are small, and they are how a full store recovers.
    if (use === 'removal') return bytes - pendingBytes;
    // Death notices may use the space that is set aside for them.
    const forNotices = use === 'deathNotice' ? this.#table.leases.size * LEASE_END_BYTES : 0;
    const forLeases = bytesForLeases(this.#table) - forNotices;
    // Results ignore `copyableBytes`: a dropped result is lost for good, but an open that lacks space loses nothing.
    if (use === 'result') return bytes - forLeases - pendingBytes;
    return Math.min(bytes - Math.max(forEnds, forLeases), space.copyableBytes - forLeases / 2) - pendingBytes;
  }

  /** The total size of the results of tagged jobs that fit now. */
  bytesForTaggedResults(): number {
    return (this.bytesFor('result') - bytesForEnds(this.#table)) / TAGGED_COPIES;
  }

  /** Whether new records fit without the reserve, and leave the space for finishing all jobs. */
  admitsRecords(recordBytes: number): boolean {
    return this.#log.space.admits(recordBytes, this.#log.pendingBytes + recordBytes);
  }

  /** Whether there is space to enqueue these jobs, whose records take `recordBytes`. */
  admits(jobs: EngineJobs, recordBytes: number, taggedJobs = 0, essential = false): boolean {
    const bytes = recordBytes + countOf(jobs) * JOB_END_BYTES + taggedJobs * TAGGED_END_BYTES;
    if (this.#log.space.admits(bytes, this.#log.pendingBytes + recordBytes)) return true;
    if (essential && bytes <= this.bytesForSpawns()) return true;
    return jobs.shapes.shapes.every(({ queue }) => isInternalQueue(queue)) && bytes <= this.bytesFor('own');
  }

  /** Whether there is space for a commit whose records, including those of its jobs, take `recordBytes`. */
  admitsCommit(change: EngineCommit, recordBytes: number): boolean {
    const { jobs, flowOptions, essential } = change;
    const taggedJobs = flowOptions?.filter(({ noticeTag }) => noticeTag !== undefined).length;
    if (jobs !== undefined) return this.admits(jobs, recordBytes, taggedJobs, essential);
    if (this.admitsRecords(recordBytes)) return true;
    if (!essential) return false;
    const purpose = purposeOf(change);
    return (
      recordBytes <=
      (purpose === 'message' ? this.#bytesLeaving(bytesForEnds(this.#table), purpose) : this.bytesFor(purpose))
    );
  }

  /**
   * Bytes that jobs may use to spawn others. Unless every job could spawn without it, compaction must remain able to
   * copy the oldest segment. It returns that space, which can therefore overlap with half of that for ending jobs.
   */
  bytesForSpawns(): number {
    const table = this.#table;
    const oldest = this.#log.sealed.needed(0)?.segmentNumber ?? this.#log.activeSegment;
    const forCopies = Math.min(table.kept.of(oldest), table.columns.live * TYPICAL_SPAWN_BYTES);
    const forEnds = bytesForEnds(table);
    return this.#bytesLeaving(Math.max(forEnds, forEnds / 2 + forCopies) + bytesForParents(table), 'spawn');
  }

  /** Like `bytesFor`, but also leaves `neededBytes`. */
  #bytesLeaving(neededBytes: number, use: WritePurpose): number {
    const { space, pendingBytes } = this.#log;
    return Math.min(this.bytesFor(use), space.beyond(RESERVE_FRACTION_LEFT[use]) - neededBytes - pendingBytes);
  }

  /**
   * Whether a write of `bytes` should wait for the next sync, because it would leave too little space until then for
   * errors and actions, which cannot wait. Makes no system call.
   */
  shouldAwaitSync(bytes: number): boolean {
    const { space, pendingBytes } = this.#log;
    return space.isTightAfter(pendingBytes + bytes + bytesForLeases(this.#table) / 2);
  }

  /** The error for a call that does not fit. */
  rejection(): StoreFullError {
    return storeFullError(this.#log);
  }

  /**
   * How many more jobs can be leased while leaving space to end all leases. Called for every claim, so it must stay
   * cheap.
   */
  get startableJobs(): number {
    const { space, pendingBytes } = this.#log;
    if (space.isExhausted) return 0;
    // The pending bytes may include the ends of earlier leases.
    const availableBytes = space.beyond(RESERVE_FRACTION_LEFT.upkeep) - pendingBytes;
    return Math.max(1, Math.floor(availableBytes / bytesPerLease(this.#table))) - this.#table.leases.size;
  }

  /**
   * Drops results that do not fit. Rejecting the ack instead would run this job again, and the others in the call too.
   */
  fittingAcks(items: readonly EngineAck[]): readonly FittingAck[] {
    return this.#fitting<FittingAck>(
      'result',
      items,
      ({ result }) => resultBytes(result),
      ({ id, token, result }) => ({ id, token, resultLost: true, droppedBytes: resultBytes(result) }),
    );
  }

  fittingFails(items: readonly EngineFail[]): readonly EngineFail[] {
    return this.#fitting(
      'text',
      items,
      ({ error }) => textBytes(error),
      (item) => ({ ...item, error: truncatedError(item.error) }),
    );
  }

  #fitting<Item extends EngineLeaseRef>(
    use: WritePurpose,
    items: readonly Item[],
    bytesOf: (item: Item) => number,
    shorten: (item: Item) => Item,
  ): readonly Item[] {
    if (items.every((item) => bytesOf(item) <= ALWAYS_KEPT_BYTES)) return items;
    const { ids, columns } = this.#table;
    let availableBytes = this.bytesFor(use);
    // Other jobs may wait for a tagged one, so it must leave the space that they need.
    const bytesLeftByTagged = bytesForEnds(this.#table);
    return items.map((item) => {
      // A stale item writes nothing, so it must not use up the space of later items.
      if (!this.#isLive(item)) return item;
      const bytes = bytesOf(item);
      const isTagged = columns.tagged.has(ids.find(item.id));
      const neededBytes = isTagged ? TAGGED_COPIES * bytes : bytes;
      const fits = neededBytes <= availableBytes - (isTagged ? bytesLeftByTagged : 0);
      if (bytes > ALWAYS_KEPT_BYTES && !fits) return shorten(item);
      availableBytes -= neededBytes;
      return item;
    });
  }

  #isLive({ id, token }: EngineLeaseRef): boolean {
    const table = this.#table;
    const slot = table.ids.find(id);
    return slot !== NONE && table.columns.state[slot] === STATE.leased && table.tokenOf(slot) === token;
  }
}

/** The purpose of an essential commit without jobs. */
function purposeOf({ writes, decide = [] }: EngineCommit): WritePurpose {
  if (decide.length === 0 && writes.every(({ value }) => value === null)) return 'removal';
  if (writes.every(({ namespace }) => namespace === DEATHS_NAMESPACE)) return 'deathNotice';
  const consumesNotices = writes.some(({ namespace, value }) => namespace === NOTICES_NAMESPACE && value === null);
  if (consumesNotices || decide.length > 0) return 'upkeep';
  const isMessage = writes.some(({ namespace, ifVersion }) => namespace === WAKES_NAMESPACE && ifVersion === null);
  return isMessage ? 'message' : 'own';
}

function resultBytes(result: Payload | undefined): number {
  return result === undefined ? 0 : payloadLength(result);
}

function textBytes(error: JobError): number {
  const texts = [error.class, error.message, error.stack ?? '', detailsText(error)];
  return texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0);
}

/** Short details are kept, because workers read some of them. Only the steps are ever long. */
function truncatedError(error: JobError): JobError {
  const { steps: _, ...details } = detailsOf(error);
  const isShort = Buffer.byteLength(JSON.stringify(details)) <= ALWAYS_KEPT_BYTES;
  return { class: truncateForSpace(error.class), message: truncateForSpace(error.message), ...(isShort && details) };
}

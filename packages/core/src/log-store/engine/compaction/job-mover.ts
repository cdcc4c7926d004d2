import { cutBytes } from '@holdfast/contract/internal';
import { LIMITS } from '../../bounds.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { bodyWithShape } from '../../state/records/enqueue-record.js';
import {
  decodeMove,
  encodeMove,
  lastActionAtMs,
  type MoveContents,
  type MoveFields,
  moveBodyBytes,
} from '../../state/records/move-record.js';
import { RecordError, readU64 } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits } from '../commit/commits.js';
import { appendCorrection, correctionRecordBytes } from '../enqueue/correction-writer.js';
import { type CollectedHistory, collectHistory } from '../history/collect-history.js';
import { RecordCache } from '../history/record-cache.js';
import { appendRunMeta, runMetaRecordBytes } from '../leases/run-meta-writer.js';
import { decodingAt } from '../recovery/corrupt-record.js';

/** Record kinds that hold a complete job, payload included. */
const HOMES: ReadonlySet<number> = new Set([RECORD.enqueue, RECORD.replace, RECORD.move]);
const NO_LEASE = { leasedAtMs: 0, leaseMs: 0, worker: '' };

/** The size of what `JobMover.write` appends, without the header of the MOVE. */
export function movedBytes(contents: MoveContents): number {
  return moveBodyBytes(contents) + runMetaRecordBytes(contents.runMeta) + correctionRecordBytes(contents.correction);
}

/** Copies a job and its history into a MOVE record, which makes its old records obsolete. */
export class JobMover {
  readonly #table: JobTable;
  readonly #log: Pick<SegmentedLog, 'readRecord'>;
  readonly #commits: Pick<Commits, 'ensureFits' | 'reserve'>;
  readonly #recent: RecordCache;

  constructor(
    table: JobTable,
    log: Pick<SegmentedLog, 'readRecord'>,
    commits: Pick<Commits, 'ensureFits' | 'reserve'>,
  ) {
    this.#table = table;
    this.#log = log;
    this.#commits = commits;
    this.#recent = new RecordCache(log);
  }

  /**
   * Reads the contents of the job's MOVE record without changing anything. I/O errors propagate.
   * @throws LogCorruptError if a record of the job is corrupt. Such a job is not moved.
   */
  read(slot: number): MoveContents {
    const { columns } = this.#table;
    const id = columns.id[slot]!;
    const location = columns.enqueueLocation[slot]!;
    const record = this.#log.readRecord(location, columns.enqueueBytes.at(slot));
    const enqueue = decodingAt(location, () => {
      const { buffer, view, offset, bodyBytes } = record.kind === RECORD.move ? decodeMove(record).enqueue : record;
      const isKnown = HOMES.has(record.kind);
      if (!isKnown || readU64(view, offset) !== id) throw new RecordError('belongs to another job');
      return bodyWithShape(buffer.subarray(offset, offset + bodyBytes), this.#table.shapeOf(slot).template);
    });
    // If the job was moved before, its history ends in the record that was just read.
    const records = { readRecord: (at: number) => (at === location ? record : this.#recent.readRecord(at)) };
    const history = collectHistory(records, id, columns.history[slot]!);
    const fields = this.#fields(slot, history);
    const worker = cutBytes(fields.worker, LIMITS.workerNameBytesMax);
    const correction = this.#table.corrections.at(slot);
    return { fields, worker, enqueue, history: history.entries, runMeta: this.#table.runMetas.at(slot), correction };
  }

  /**
   * Appends the MOVE record, and any RUN_META and CORRECTION. The job must not change between `read` and this call.
   * @returns the size of the MOVE
   */
  write(slot: number, contents: MoveContents): number {
    const bodyBytes = moveBodyBytes(contents);
    const { runMeta, correction } = contents;
    this.#commits.ensureFits(movedBytes(contents));
    const record = this.#commits.reserve(RECORD.move, bodyBytes);
    encodeMove(record, contents);
    const { location, recordBytes } = record;
    this.#table.relocate(slot, location, recordBytes, lastActionAtMs(record, decodeMove(record)));
    if (runMeta !== undefined) {
      const fields = { id: this.#table.columns.id[slot]!, runMeta };
      this.#table.runMeta(fields, appendRunMeta(this.#commits, fields));
    }
    if (correction !== undefined) {
      this.#table.corrections.set(slot, correction, appendCorrection(this.#commits, correction));
    }
    return recordBytes;
  }

  /** Drops the records cached for upcoming moves. */
  clearCache(): void {
    this.#recent.clear();
  }

  #fields(slot: number, { recorded, cut }: CollectedHistory): MoveFields {
    const table = this.#table;
    const { columns } = table;
    const state = columns.state[slot]!;
    const isReady = state === STATE.ready;
    const enqueuedAtMs = columns.enqueuedAtMs[slot]!;
    // Without a later record, use the values of the enqueue. If the history was truncated, use the current ones.
    const waitedAtFirst = columns.runAtMs[slot]! > enqueuedAtMs || columns.suspensions.wasResumed(slot);
    const atFirst = { waits: waitedAtFirst, atMs: enqueuedAtMs };
    const present = { waits: false, atMs: columns.updatedAtMsOf(slot) };
    const { waits, atMs } = recorded ?? (cut ? present : atFirst);
    const { leasedAtMs, leaseMs, worker } = state === STATE.leased ? this.#lease(columns.position[slot]!) : NO_LEASE;
    return {
      state: isReady && waits ? STATE.scheduled : state,
      attempts: columns.attemptsOf(slot),
      runAtMs: columns.runAtMs[slot]!,
      rankAtMs: columns.rankAtMs[slot]!,
      updatedAtMs: isReady ? atMs : columns.updatedAtMsOf(slot),
      priority: columns.priority[slot]!,
      token: table.tokenOf(slot),
      leasedAtMs,
      leaseMs,
      worker,
      endedOrder: table.endedOrderOf(slot),
      mayExpire: table.expiries.has(slot),
      takesKey: table.keys.takes(slot),
      suspended: columns.suspensions.has(slot),
      isDebouncing: table.debounces.sinceMsOf(slot) !== undefined,
      groupPosition: columns.groupPosition.at(slot) || undefined,
      mark: columns.marks.at(slot),
      historyCut: cut,
    };
  }

  #lease(lease: number) {
    const { leasedAtMs, leaseMs, worker } = this.#table.leases;
    return {
      leasedAtMs: leasedAtMs[lease]!,
      leaseMs: leaseMs[lease]!,
      worker: worker[lease]!,
    };
  }
}

import { LineAllowance } from '@holdfast/contract/internal';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { STATE } from '../../state/jobs/job-state.js';
import { ACTION_PARTS, decodeActionHead } from '../../state/records/action-records.js';
import { decodeDecide } from '../../state/records/decide-record.js';
import {
  decodeMove,
  HISTORY_BYTES_MAX,
  HISTORY_ENTRIES_MAX,
  type HistoryEntry,
  moveHistory,
} from '../../state/records/move-record.js';
import { decodeNote, encodeNote, noteBodyBytes } from '../../state/records/note-record.js';
import { BodyReader, bodyOf, bytesOf, newBody, readU64 } from '../../state/records/record-body.js';
import { descriptorOf } from '../../state/records/record-descriptors.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { decodeRelease } from '../../state/records/settle-records.js';
import { decodingAt } from '../recovery/corrupt-record.js';
import { checkedLink, type HistoryRecord, HistoryWalk } from './history.js';

/** Whether one record of this kind can be in the histories of many jobs. */
export function isBatchRecord(kind: number): boolean {
  return descriptorOf(kind)?.history?.isBatch === true;
}

/** Whether the records show a job as scheduled or ready, and since when. Becoming due is never recorded. */
interface Recorded {
  readonly waits: boolean;
  readonly atMs: number;
}

export interface CollectedHistory {
  /** Newest first. */
  readonly entries: readonly HistoryEntry[];
  readonly cut: boolean;
  /** `undefined` if no record in the history affects when the job may start. */
  readonly recorded: Recorded | undefined;
}

/**
 * Collects the history that a job's MOVE will carry, reducing each record to this job. Verifies every checksum.
 * @throws LogCorruptError if a record is damaged
 */
export function collectHistory(
  log: Pick<SegmentedLog, 'readRecord'>,
  id: number,
  lastLocation: number,
): CollectedHistory {
  const bundle = new HistoryBundle();
  const walk = new HistoryWalk(id, 'withoutTexts');
  let recorded: Recorded | undefined;
  let location = lastLocation;
  while (location !== 0) {
    const record = log.readRecord(location);
    location = decodingAt(location, () => {
      recorded ??= recordedBy(record);
      if (record.kind === RECORD.move) return bundle.addAll(record);
      return bundle.add(record.kind, bodyFor(record, id)) ? checkedLink(location, walk.step(record)) : 0;
    });
  }
  return { entries: bundle.entries, cut: bundle.cut, recorded };
}

class HistoryBundle {
  readonly entries: HistoryEntry[] = [];
  cut = false;
  #bytes = 0;
  readonly #allowance = new LineAllowance();

  /** @returns false if the history is full and the entry was dropped */
  add(kind: number, given: Uint8Array): boolean {
    const body = kind === RECORD.note ? this.#noteWith(given) : given;
    // Adjacent notes belong to the same attempt, so they are merged.
    if (kind === RECORD.note && this.entries.at(-1)?.kind === kind) this.#takeBackLast();
    if (this.entries.length > 0) this.#bytes += body.length;
    this.cut = this.entries.length === HISTORY_ENTRIES_MAX || this.#bytes > HISTORY_BYTES_MAX;
    if (!this.cut) this.entries.push({ kind, body });
    return !this.cut;
  }

  #takeBackLast(): void {
    const { body } = this.entries.pop()!;
    if (this.entries.length > 0) this.#bytes -= body.length;
  }

  /** Merges a note with the next note of the same attempt, keeping only the lines within the job's line limit. */
  #noteWith(given: Uint8Array): Uint8Array {
    const note = decodeNote(bodyOf(given));
    const last = this.entries.at(-1);
    const after = last?.kind === RECORD.note ? decodeNote(bodyOf(last.body)) : { ...note, lines: [] };
    const lines = [...this.#allowance.take(note.lines), ...after.lines];
    const contents = { ...after, earlier: 0, lines };
    return newBody(noteBodyBytes(contents), (body) => encodeNote(body, contents));
  }

  /** Adds the history of an earlier MOVE, which ends the chain. */
  addAll(record: HistoryRecord): 0 {
    const move = decodeMove(record);
    for (const { kind, buffer, offset, bodyBytes } of moveHistory(record, move)) {
      if (!this.add(kind, buffer.subarray(offset, offset + bodyBytes))) return 0;
    }
    this.cut = move.historyCut;
    return 0;
  }
}

/** The record's body, reduced to one job. A kind without a history format is left for HistoryWalk to reject. */
function bodyFor(record: HistoryRecord, id: number): Uint8Array {
  return descriptorOf(record.kind)?.history?.extract(record, id) ?? bytesOf(record);
}

/** `undefined` for a record that does not affect when its job may start. */
function recordedBy(record: HistoryRecord): Recorded | undefined {
  const { kind, view, offset } = record;
  if (kind === RECORD.retry) return { waits: true, atMs: readU64(view, offset) };
  if (kind === RECORD.redrive || kind === RECORD.runNow) return { waits: false, atMs: readU64(view, offset) };
  if (kind === RECORD.decide) {
    const { atMs, outcome } = decodeDecide(record);
    return { waits: outcome !== 'ready', atMs };
  }
  if (kind === RECORD.release) {
    const { atMs, runAtMs } = decodeRelease(record);
    return { waits: runAtMs > atMs, atMs };
  }
  if (kind === RECORD.reschedule) {
    const { atMs, runAtMs } = decodeActionHead(new BodyReader(record), ACTION_PARTS.reschedule);
    return { waits: runAtMs! > atMs, atMs };
  }
  if (kind !== RECORD.move) return undefined;
  const { state, updatedAtMs } = decodeMove(record);
  return { waits: state === STATE.scheduled, atMs: updatedAtMs };
}

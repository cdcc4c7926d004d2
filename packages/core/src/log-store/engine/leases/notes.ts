import type { Clock, HoldfastError, SettleResult } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { encodeNote, noteBodyBytes } from '../../state/records/note-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits } from '../commit/commits.js';
import { storeFullError } from '../disk-space/store-full.js';
import type { EngineNote, SettleApplied, SettleDone } from '../engine-calls.js';
import { SettleCall, type Settling } from './settling.js';

export interface NoteParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly settling: Settling;
  readonly clock: Clock;
  readonly log: SegmentedLog;
}

const LINE_COUNT_MAX = 0xffff_ffff;

/** Stores the progress and log lines that handlers report under their lease tokens. */
export class Notes {
  readonly #parts: NoteParts;

  constructor(parts: NoteParts) {
    this.#parts = parts;
  }

  /** Notes never use the reserve, which is for finishing jobs. They are rejected if the disk is full. */
  note(items: readonly EngineNote[], done: SettleDone, applied?: SettleApplied): void {
    const { commits, settling, log } = this.#parts;
    const results: SettleResult[] = [];
    let rejection: HoldfastError | undefined;
    for (const item of items) {
      const result = settling.check(item.id, item.token);
      if (result === 'ok' && !this.#note(item)) {
        rejection = storeFullError(log);
        break;
      }
      results.push(result);
    }
    if (rejection === undefined) applied?.(results);
    commits.completeWhenWritten(
      new SettleCall(results, rejection === undefined ? done : () => done(rejection, undefined)),
    );
  }

  /** Returns false if the disk has no space for the note. */
  #note({ id, token, note }: EngineNote): boolean {
    const { table, commits, clock, log } = this.#parts;
    const slot = table.ids.find(id);
    const before = table.leases.notes(table.columns.position[slot]!);
    const { lines, progress = before?.progress ?? '' } = note;
    const told = Math.min(LINE_COUNT_MAX, (before?.told ?? 0) + lines.length + note.droppedLines);
    const previous = before?.previous ?? table.columns.history[slot]!;
    const fields = { atMs: clock.now(), id, token, previous, earlier: before?.linesAt ?? 0, told, progress, lines };
    const bodyBytes = noteBodyBytes(fields);
    if (!log.space.admits(bodyBytes, log.pendingBytes + bodyBytes)) return false;
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.note, bodyBytes);
    encodeNote(record, fields);
    table.note(slot, fields, record.location);
    return true;
  }
}

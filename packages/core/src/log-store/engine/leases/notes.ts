import type { Clock, HoldfastError, SettleResult } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { encodeNote, type NoteFields, noteBodyBytes } from '../../state/records/note-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits } from '../commit/commits.js';
import { storeFullError } from '../disk-space/store-full.js';
import type { EngineNote, SettleApplied, SettleDone } from '../engine-calls.js';
import { appendRunMeta, runMetaRecordBytes } from './run-meta-writer.js';
import { SettleCall, type Settling } from './settling.js';

export interface NoteParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly settling: Settling;
  readonly clock: Clock;
  readonly log: SegmentedLog;
}

const LINE_COUNT_MAX = 0xffff_ffff;

/** Stores the progress, log lines and `RunMeta` that workers report under their lease tokens. */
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
  #note(item: EngineNote): boolean {
    const { table, commits, log } = this.#parts;
    const { id, note } = item;
    const { runMeta } = note;
    const slot = table.ids.find(id);
    const isOnlyRunMeta = runMeta && note.progress === undefined && note.lines.length + note.droppedLines === 0;
    const fields = isOnlyRunMeta ? undefined : this.#fieldsOf(slot, item);
    const noteBytes = fields === undefined ? 0 : noteBodyBytes(fields);
    const bytes = noteBytes + runMetaRecordBytes(runMeta);
    if (!log.space.admits(bytes, log.pendingBytes + bytes)) return false;
    commits.ensureFits(bytes);
    if (fields !== undefined) {
      const record = commits.reserve(RECORD.note, noteBytes);
      encodeNote(record, fields);
      table.note(slot, fields, record.location);
    }
    if (runMeta !== undefined) table.runMeta({ id, runMeta }, appendRunMeta(commits, { id, runMeta }));
    return true;
  }

  #fieldsOf(slot: number, { id, token, note }: EngineNote): NoteFields {
    const { table, clock } = this.#parts;
    const before = table.leases.notes(table.columns.position[slot]!);
    const { lines, progress = before?.progress ?? '' } = note;
    const told = Math.min(LINE_COUNT_MAX, (before?.told ?? 0) + lines.length + note.droppedLines);
    const previous = before?.previous ?? table.columns.history[slot]!;
    return { atMs: clock.now(), id, token, previous, earlier: before?.linesAt ?? 0, told, progress, lines };
  }
}

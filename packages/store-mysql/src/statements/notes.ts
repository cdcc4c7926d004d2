import type { AttemptNoteRow, LeaseKey } from '@holdfast/sql-store';
import { insertRows, updating } from '../sql/inserts.js';
import { ATTEMPTS_SINCE, slices } from '../sql/job-tables.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, type StatementContext } from '../sql/statement-context.js';

/** `lines` is a reserved word, so the column is named `log_lines`. */
export const NOTE_COLUMNS = new SqlText('number, token, progress, log_lines as `lines`, dropped_lines');

export const notedLeases: Statement<'notedLeases'> = {
  scope: 'autocommit',
  async run(db, [leases]) {
    const notes = new Map<number, AttemptNoteRow[]>();
    for (const slice of slices(leases.map(({ number }) => number))) {
      const rows = await db.rows<AttemptNoteRow & LeaseKey>(
        sql`select ${NOTE_COLUMNS} from hf.note where number in (${slice}) order by number, token`,
      );
      for (const row of rows) notes.set(row.number, [...(notes.get(row.number) ?? []), row]);
    }
    return leases.map((lease) => ({ ...lease, notes: notes.get(lease.number) ?? null }));
  },
};

export const keepNotes: Statement<'keepNotes'> = {
  scope: 'transaction',
  async run(db, [notes]) {
    const rows = notes.map(({ number, token, progress, lines, dropped_lines }) => {
      return { number, token, progress, log_lines: lines, dropped_lines };
    });
    await insertRows(db, 'hf.note', rows, updating(['progress', 'log_lines', 'dropped_lines']));
    return [];
  },
};

export const keepRunMeta: Statement<'keepRunMeta'> = {
  scope: 'transaction',
  async run(db, [rows]) {
    for (const { number, run_meta, run_max_attempts, run_entry_bytes } of rows) {
      const columns = sql`run_meta = ${run_meta}, run_max_attempts = ${run_max_attempts},
        run_entry_bytes = ${run_entry_bytes}, run_meta_of_ms = ${ATTEMPTS_SINCE}`;
      await execute(db, sql`update hf.job j force index (primary) set ${columns} where j.number = ${number}`);
    }
    return [];
  },
};

export async function clearRunMeta(db: StatementContext, numbers: readonly number[]): Promise<void> {
  for (const slice of slices(numbers)) {
    const noted = sql`number in (${slice}) and run_meta is not null`;
    await execute(db, sql`update hf.job force index (primary) set run_meta = null where ${noted}`);
  }
}

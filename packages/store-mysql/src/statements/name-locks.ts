import { hash } from 'node:crypto';
import type { NameKind } from '@holdfast/sql-store';
import { together } from '@holdfast/sql-store/internal';
import { deleteBatch } from '../sql/batch-deletes.js';
import { slices } from '../sql/job-tables.js';
import { joined, type SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, type StatementContext } from '../sql/statement-context.js';

/*
 * MySQL has no transaction-scoped named locks, so names are locked through rows. Each name hashes to a slot, which is a
 * pre-created row of `name_lock`. A transaction holds a dedupe key or a request id in one of two ways:
 *
 * - It locks the slot exclusively. That writes nothing, and can skip what is locked, but excludes every name of the
 *   slot. `tryLockNames` does this, in the store's own short transactions. Release 0.5.0 does it in all transactions.
 * - It locks the slot in share mode, and inserts or locks the name's own row in `key_lock`. That excludes only this
 *   name. `lockNames` does this, because its transaction can be long or have many names.
 *
 * An insert locks no gap, unless it has waited for a row that was then rolled back. Each slot has a permanent row in
 * `key_lock`, with the digest 0, which keeps such a gap within the slot.
 */

/** The slots of keys and request ids. Those of scopes follow them, and are always locked exclusively. */
const SLOTS = 4096;
const LOCKS_PER_QUERY_MAX = 1000;
/** With `in`, MySQL scans and locks the whole table if its statistics show it empty. */
const JOIN_SLOTS = sql`straight_join hf.name_lock force index (primary) on slot = w.wanted`;
/** Each server skips the other's comment. */
const SHARE_OR_SKIP = sql`/*!80000 for share */ /*M! lock in share mode */ skip locked`;
/** Otherwise, MariaDB would roll back a transaction whose snapshot is older than the row. */
const WITHOUT_SNAPSHOT = sql`set statement innodb_snapshot_isolation = off for`;

/** A hash collision only causes a wait. */
interface Lock {
  readonly slot: number;
  readonly digest: number;
}

export const lockNames: Statement<'lockNames'> = {
  scope: 'transaction',
  async run(db, [kind, names]) {
    const queries =
      kind === 'scope'
        ? slotReads(slotsOf(kind, names), sql`for update`)
        : tablesOf(locksOf(kind, names)).map(
            (wanted) => sql`${db.hasSnapshotIsolation ? WITHOUT_SNAPSHOT : sql``}
              insert into hf.key_lock (slot, digest) select slot, w.wanted_digest from ${wanted} ${JOIN_SLOTS}
              lock in share mode on duplicate key update digest = digest`,
          );
    await together(db, ...queries.map((query) => () => execute(db, query)));
    return [];
  },
};

export const tryLockNames: Statement<'tryLockNames'> = {
  scope: 'transaction',
  async run(db, [kind, names]) {
    const slots = slotsOf(kind, names);
    const locked = await readNumbers(db, slotReads(slots, sql`for update skip locked`), 'slot');
    return slots.flatMap((slot, index) => (locked.has(slot) ? [] : [{ index }]));
  },
};

/** Returns the names for which `lockNames` would wait. READ UNCOMMITTED lets it see the rows of open transactions. */
export async function heldNames(db: StatementContext, kind: NameKind, names: readonly string[]): Promise<string[]> {
  const locks = locksOf(kind, names);
  const rowReads = (lock: SqlText) =>
    tablesOf(locks).map(
      (wanted) => sql`select digest from ${wanted}
        straight_join hf.key_lock force index (primary) on slot = w.wanted and digest = w.wanted_digest ${lock}`,
    );
  const [freeSlots, existing, free] = await together(
    db,
    () => readNumbers(db, slotReads(slotsOf(kind, names), SHARE_OR_SKIP), 'slot'),
    () => readNumbers(db, rowReads(sql``), 'digest'),
    () => readNumbers(db, rowReads(SHARE_OR_SKIP), 'digest'),
  );
  const held = existing.difference(free);
  return names.filter((_, index) => !freeSlots.has(locks[index]!.slot) || held.has(locks[index]!.digest));
}

/** Deletes a batch of the rows whose transactions have ended. The next `lockNames` inserts them again. */
export function forgetLocks(db: StatementContext) {
  return deleteBatch(db, 'key_lock', sql`digest > 0`);
}

function locksOf(kind: NameKind, names: readonly string[]): Lock[] {
  return names.map((name) => {
    const hex = hash('sha256', `${kind} ${name}`);
    return { slot: Number.parseInt(hex.slice(0, 4), 16) % SLOTS, digest: 1 + Number.parseInt(hex.slice(4, 16), 16) };
  });
}

function slotsOf(kind: NameKind, names: readonly string[]): number[] {
  return kind === 'scope' ? names.map((name) => SLOTS + Number(name)) : locksOf(kind, names).map(({ slot }) => slot);
}

function slotReads(slots: readonly number[], lock: SqlText): SqlText[] {
  const rows = [...new Set(slots)].sort((one, other) => one - other).map((slot) => sql`select ${slot} as wanted`);
  return unions(rows).map((wanted) => sql`select slot from ${wanted} ${JOIN_SLOTS} ${lock}`);
}

function tablesOf(locks: readonly Lock[]): SqlText[] {
  const sorted = locks.toSorted((one, other) => one.slot - other.slot || one.digest - other.digest);
  return unions(sorted.map(({ slot, digest }) => sql`select ${slot} as wanted, ${digest} as wanted_digest`));
}

/**
 * Makes the rows into tables `w`. All transactions lock in the same order, so the queries of these tables must be
 * started together, or a query of a concurrent statement could come between them.
 */
function unions(rows: readonly SqlText[]): SqlText[] {
  return Array.from(slices(rows, LOCKS_PER_QUERY_MAX), (slice) => sql`(${joined(slice, ' union all ')}) w`);
}

async function readNumbers(db: StatementContext, reads: readonly SqlText[], column: keyof Lock): Promise<Set<number>> {
  const rows = await together(db, ...reads.map((read) => () => db.rows<Lock>(read)));
  return new Set(rows.flat().map((row) => row[column]));
}

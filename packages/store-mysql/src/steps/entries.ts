import { STORE_LIMITS } from '@holdfast/contract/rules';
import type { EntryKeyRow, EntryPageRow, EntryRow, KeyRange, NewEntryRow, StripeRow } from '@holdfast/sql-store';
import { isDuplicateKey } from '../connection/database-errors.js';
import { countCommits } from '../sql/entry-ledger.js';
import { insertRows, type NewRow, updating } from '../sql/inserts.js';
import { SqlText, sql } from '../sql/sql-text.js';
import { momentOf, notRolledBack, type StepContext, unlessRolledBack } from '../sql/step-context.js';
import type { Step } from './step.js';

/** The driver returns binary columns as buffers. */
type SizeRow = { readonly entry_key: Buffer; readonly value_size: number };

const SIZES = sql`select entry_key, value_size`;
const BY_KEY = sql`from hf.entry force index (primary)`;
const BY_DUE_TIME = sql`from hf.entry force index (entry_due)`;

/**
 * Joins a list of keys to their entries, so that no other row is read or locked. `g.ord` is the 1-based position in the
 * list. The keys are hexadecimal because JSON has no binary type.
 */
function entriesOf(keys: readonly EntryKeyRow[]): SqlText {
  const hex = (text: string) => Buffer.from(text).toString('hex');
  const given = JSON.stringify(keys.map(({ namespace, entry_key }) => [hex(namespace), hex(entry_key)]));
  return sql`from json_table(${given}, '$[*]' columns (
      ord for ordinality, namespace_hex varchar(200) path '$[0]', key_hex varchar(2000) path '$[1]')) g
    straight_join hf.entry force index (primary)
      on hf.entry.namespace = unhex(g.namespace_hex) and hf.entry.entry_key = unhex(g.key_hex)`;
}

/** Loads the values of those matches that fit into a page. */
async function pageOf(db: StepContext, namespace: string, matches: readonly SizeRow[]) {
  const keys: EntryKeyRow[] = [];
  let bytes = 0;
  for (const { entry_key, value_size } of matches) {
    bytes += value_size;
    if (bytes > STORE_LIMITS.entryPageBytesMax) break;
    keys.push({ namespace, entry_key: entry_key.toString() });
  }
  const entries: EntryRow[] = [];
  if (keys.length === 0) return { entries, matched: matches.length };
  // The rows are put in order here, because the server would copy the values to sort them.
  const rows = await db.rows<Omit<EntryRow, 'entry_key'> & { readonly ord: number }>(
    sql`select g.ord, value, version, due_at_ms, job_numbers ${entriesOf(keys)}`,
  );
  for (const { ord, ...row } of rows) entries[ord - 1] = { ...row, entry_key: keys[ord - 1]!.entry_key };
  return { entries, matched: matches.length };
}

function inRange(namespace: string, { from, before }: KeyRange): SqlText {
  return sql`${BY_KEY} where namespace = ${Buffer.from(namespace)}
    and entry_key >= ${Buffer.from(from)} and entry_key < ${Buffer.from(before)}`;
}

export const entriesByKey: Step<'entriesByKey'> = {
  scope: 'snapshot',
  async run(db, [namespace, keys]) {
    const { atMs } = await momentOf(db);
    const wanted = entriesOf(keys.map((entry_key) => ({ namespace, entry_key })));
    const matches = await db.rows<SizeRow>(sql`${SIZES} ${wanted} order by g.ord`);
    return [{ ...(await pageOf(db, namespace, matches)), at_ms: atMs }];
  },
};

export const entriesInRange: Step<'entriesInRange'> = {
  scope: 'snapshot',
  async run(db, [namespace, range, descending, limit, counted]) {
    const total = counted === null ? sql`null` : sql`(select count(*) ${inRange(namespace, counted)})`;
    const [summary] = await db.rows<Pick<EntryPageRow, 'at_ms' | 'total'>>(
      sql`select ${db.now} as at_ms, ${total} as total`,
    );
    const order = new SqlText(`order by entry_key ${descending ? 'desc' : 'asc'} limit ${limit}`);
    const matches = await db.rows<SizeRow>(sql`${SIZES} ${inRange(namespace, range)} ${order}`);
    return [{ ...(await pageOf(db, namespace, matches)), ...summary! }];
  },
};

export const dueEntries: Step<'dueEntries'> = {
  scope: 'snapshot',
  async run(db, [namespace, limit]) {
    const { atMs } = await momentOf(db);
    const inNamespace = sql`${BY_DUE_TIME} where namespace = ${Buffer.from(namespace)}`;
    const matches = await db.rows<SizeRow>(sql`
      ${SIZES} ${inNamespace} and due_at_ms <= ${atMs} order by due_at_ms, entry_key limit ${new SqlText(String(limit))}`);
    const [next] = await db.rows<{ due_at_ms: number }>(
      sql`select due_at_ms ${inNamespace} and due_at_ms > ${atMs} order by due_at_ms limit 1`,
    );
    return [{ ...(await pageOf(db, namespace, matches)), at_ms: atMs, next_due_at_ms: next?.due_at_ms ?? null }];
  },
};

/** An upsert takes exclusive locks at once. `insert ignore` would take shared ones, and two commits could deadlock. */
function addToStripes(db: StepContext, stripes: readonly StripeRow[], commits: 0 | 1): Promise<void> {
  const rows = stripes.map((stripe) => ({ ...stripe, commits }));
  return insertRows(db, 'hf.entry_stripe', rows, ` on duplicate key update commits = commits + ${commits}`);
}

export const lockStripes: Step<'lockStripes'> = {
  scope: 'transaction',
  async run(db, [stripes]) {
    await addToStripes(db, stripes, 0);
    return [];
  },
};

export const entryVersions: Step<'entryVersions'> = {
  scope: 'autocommit',
  run: (db, [keys]) => db.rows(sql`select g.ord - 1 as position, version ${entriesOf(keys)}`),
};

function storedRow({ is_new: _, ...row }: NewEntryRow): NewRow {
  return row;
}

export const writeEntries: Step<'writeEntries'> = {
  scope: 'transaction',
  async run(db, [puts, deletes, stripes]) {
    try {
      // A deferred insert would report its error elsewhere.
      await insertRows({ ...db, defer: undefined }, 'hf.entry', puts.filter(({ is_new }) => is_new).map(storedRow));
    } catch (error) {
      if (isDuplicateKey(error)) return [{ is_conflict: true }];
      throw error;
    }
    const others = puts.filter(({ is_new }) => !is_new).map(storedRow);
    await insertRows(db, 'hf.entry', others, updating(['value', 'value_size', 'version', 'due_at_ms', 'job_numbers']));
    if (deletes.length > 0) await db.rows(sql`delete hf.entry ${entriesOf(deletes)}`);
    await addToStripes(db, stripes, 1);
    return [];
  },
};

function isEntry({ namespace, entry_key }: EntryKeyRow): SqlText {
  return sql`namespace = ${Buffer.from(namespace)} and entry_key = ${Buffer.from(entry_key)}`;
}

/**
 * An existing entry raises no error, which a library might answer with a rollback. The upsert would lock it until the
 * application commits, so the committed data is checked first.
 */
export const reserveEntry: Step<'reserveEntry'> = {
  scope: 'transaction',
  async run(db, [entry]) {
    const version = sql`select version from hf.entry where ${isEntry(entry)}`;
    if ((await db.latest?.rows(version))?.length) return [];
    await insertRows(db, 'hf.entry', [storedRow(entry)], ' on duplicate key update version = version');
    // At every isolation level, a transaction reads the row that it has inserted.
    const [row] = await db.rows<{ is_own: unknown }>(
      sql`select ${unlessRolledBack(db, entry.version)} = (${version}) as is_own`,
    );
    return Number(row?.is_own) === 1 ? [{}] : [];
  },
};

export const createEntries: Step<'createEntries'> = {
  scope: 'transaction',
  async run(db, [entries]) {
    const [first, ...others] = entries;
    if (first !== undefined && first.job_numbers !== '') {
      await db.rows(
        sql`update hf.entry set job_numbers = ${first.job_numbers} where ${isEntry(first)} and ${notRolledBack(db)}`,
      );
    }
    await insertRows(db, 'hf.entry', others.map(storedRow));
    await countCommits(db, entries);
    return [];
  },
};

/** One statement reads both tables, so that it cannot miss rows that are being folded. */
export const entryCommits: Step<'entryCommits'> = {
  scope: 'autocommit',
  async run(db, [namespaces]) {
    const isWanted = sql`namespace in (${namespaces.map((namespace) => Buffer.from(namespace))})`;
    const rows = await db.rows<{ namespace: Buffer; commits: number }>(sql`
      select namespace, cast(sum(commits) as signed) as commits from (
        select namespace, commits from hf.entry_stripe where ${isWanted}
        union all select namespace, 1 from hf.entry_ledger where ${isWanted}) x
      group by namespace`);
    return rows.map(({ namespace, commits }) => ({ namespace: namespace.toString(), commits }));
  },
};

import { STORE_LIMITS } from '@holdfast/contract/internal';
import type {
  EntryKeyRow,
  EntryPageRow,
  EntryRow,
  KeyRange,
  NewEntryRow,
  Statements,
  StripeRow,
} from '@holdfast/sql-store';
import { isDuplicateKey } from '../connection/database-errors.js';
import { countCommits } from '../sql/entry-ledger.js';
import { insertRows, type NewRow, updating } from '../sql/inserts.js';
import { atMost, type SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, notRolledBack, type StatementContext, unlessRolledBack } from '../sql/statement-context.js';

/** The driver returns binary columns as buffers. */
interface MatchRow extends Omit<EntryRow, 'entry_key' | 'value'> {
  readonly key_bytes: Buffer;
  readonly value: string | null;
  readonly value_size: number;
  readonly ord: number;
}

interface PageQuery {
  /** The `from` clause and what follows it. */
  readonly matches: SqlText;
  readonly limit: number;
  /** Matches are ordered by this number, and then by key. */
  readonly ord: SqlText;
  readonly descending?: boolean;
  readonly total?: SqlText;
  readonly nextDue?: SqlText;
}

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

/** Reads a page in one statement, without the values that exceed an equal share of its size limit. */
async function readPage(db: StatementContext, query: PageQuery) {
  const { limit, ord, descending, total = sql`null`, nextDue = sql`null` } = query;
  const share = Math.floor(STORE_LIMITS.entryPageBytesMax / Math.max(1, limit));
  const rows = await db.rows<MatchRow & Required<Omit<EntryPageRow, 'entries' | 'matched'>>>(sql`
    (select entry_key as key_bytes, if(value_size <= ${share}, value, null) as value, value_size, version, due_at_ms,
      job_numbers, ${ord} as ord, null as at_ms, null as total, null as next_due_at_ms ${query.matches})
    union all select null, null, null, null, null, null, null, ${db.now}, ${total}, ${nextDue}`);
  // The rows are put in order here, because the server would copy the values to sort them.
  const matches = rows
    .filter(({ key_bytes }) => key_bytes !== null)
    .sort((one, other) => one.ord - other.ord || one.key_bytes.compare(other.key_bytes));
  const entries = [];
  let bytes = 0;
  for (const match of descending ? matches.reverse() : matches) {
    bytes += match.value_size;
    if (bytes > STORE_LIMITS.entryPageBytesMax) break;
    entries.push({ ...match, entry_key: match.key_bytes.toString() });
  }
  return { ...rows.find(({ key_bytes }) => key_bytes === null)!, entries, matched: matches.length };
}

/** A page with large values needs a second statement, so it is read again in a snapshot. */
function pageStatement<Name extends 'entriesByKey' | 'entriesInRange' | 'dueEntries'>(
  queryOf: (db: StatementContext, values: Statements[Name]['values']) => PageQuery,
): Statement<Name> {
  const run: Statement<Name>['run'] = async (db, values) => {
    const page = await readPage(db, queryOf(db, values));
    const large = page.entries.filter(({ value }) => value === null);
    if (large.length > 0) {
      const wanted = entriesOf(large.map(({ entry_key }) => ({ namespace: values[0], entry_key })));
      const rows = await db.rows<{ ord: number; value: string }>(sql`select g.ord, value ${wanted}`);
      for (const { ord, value } of rows) large[ord - 1]!.value = value;
    }
    return [page as EntryPageRow];
  };
  return {
    scope: 'snapshot',
    run,
    async prepare(db, values) {
      const page = await readPage(db, queryOf(db, values));
      const isComplete = page.entries.every(({ value }) => value !== null);
      return isComplete ? [page as EntryPageRow] : (snapshot) => run(snapshot, values);
    },
  };
}

function inRange(namespace: string, { from, before }: KeyRange): SqlText {
  return sql`${BY_KEY} where namespace = ${Buffer.from(namespace)}
    and entry_key >= ${Buffer.from(from)} and entry_key < ${Buffer.from(before)}`;
}

export const entriesByKey = pageStatement<'entriesByKey'>((_, [namespace, keys]) => ({
  matches: entriesOf(keys.map((entry_key) => ({ namespace, entry_key }))),
  limit: keys.length,
  ord: sql`g.ord`,
}));

export const entriesInRange = pageStatement<'entriesInRange'>((_, [namespace, range, descending, limit, counted]) => ({
  matches: sql`${inRange(namespace, range)} order by entry_key ${descending ? sql`desc` : sql`asc`} ${atMost(limit)}`,
  limit,
  ord: sql`0`,
  descending,
  ...(counted && { total: sql`(select count(*) ${inRange(namespace, counted)})` }),
}));

export const dueEntries = pageStatement<'dueEntries'>(({ now }, [namespace, limit]) => {
  const inNamespace = sql`${BY_DUE_TIME} where namespace = ${Buffer.from(namespace)}`;
  return {
    matches: sql`${inNamespace} and due_at_ms <= ${now} order by due_at_ms, entry_key ${atMost(limit)}`,
    limit,
    ord: sql`due_at_ms`,
    nextDue: sql`(select due_at_ms ${inNamespace} and due_at_ms > ${now} order by due_at_ms limit 1)`,
  };
});

/** An upsert takes exclusive locks at once. `insert ignore` would take shared ones, and two commits could deadlock. */
function addToStripes(db: StatementContext, stripes: readonly StripeRow[], commits: 0 | 1): Promise<void> {
  const rows = stripes.map((stripe) => ({ ...stripe, commits }));
  return insertRows(db, 'hf.entry_stripe', rows, ` on duplicate key update commits = commits + ${commits}`);
}

export const lockStripes: Statement<'lockStripes'> = {
  scope: 'transaction',
  async run(db, [stripes]) {
    await addToStripes(db, stripes, 0);
    return [];
  },
};

export const entryVersions: Statement<'entryVersions'> = {
  scope: 'autocommit',
  run: (db, [keys]) => db.rows(sql`select g.ord - 1 as position, version ${entriesOf(keys)}`),
};

function storedRow({ is_new: _, ...row }: NewEntryRow): NewRow {
  return row;
}

export const writeEntries: Statement<'writeEntries'> = {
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
    if (deletes.length > 0) await execute(db, sql`delete hf.entry ${entriesOf(deletes)}`);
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
export const reserveEntry: Statement<'reserveEntry'> = {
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

export const createEntries: Statement<'createEntries'> = {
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
export const entryCommits: Statement<'entryCommits'> = {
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

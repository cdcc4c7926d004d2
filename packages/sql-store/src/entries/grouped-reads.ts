import type { EntriesByKey, EntryPage, EntryQuery } from '@holdfast/contract';
import { takeEntryPage } from '@holdfast/contract/internal';
import { type DriverErrors, isStatementError } from '../connection/call-failure.js';
import { GroupCommit } from '../enqueue/group-commit.js';
import type { JobIds } from '../rows/job-ids.js';
import type { Queries, SqlDatabase } from '../statements.js';
import { readEntries } from './entry-reader.js';

/** What a read by prefix or due time counts towards a group's rows. Each is a statement, and can return a full page. */
const LISTING_ROWS = 50;

interface GroupedReadsParts {
  readonly database: SqlDatabase;
  readonly errors: Pick<DriverErrors, 'isRefusal'>;
  readonly callTimeoutMs: number;
}

/**
 * Combines concurrent reads of entries. A read never joins a group that was already sent, so it includes every commit
 * that resolved before it was called.
 */
export class GroupedReads {
  readonly #database: SqlDatabase;
  readonly #jobIds: JobIds;
  readonly #groups: GroupCommit<EntryQuery, EntryPage | undefined>;

  constructor({ database, errors, callTimeoutMs }: GroupedReadsParts, jobIds: JobIds) {
    this.#database = database;
    this.#jobIds = jobIds;
    this.#groups = new GroupCommit<EntryQuery, EntryPage | undefined>({
      sizeOf: (query) => ({ rows: 'keys' in query ? query.keys.length : LISTING_ROWS, bytes: 0, names: [] }),
      write: (group) => this.#readGroup(group),
      isStatementError: (error) => isStatementError(error, errors),
      lockWaitsMax: 0,
      callTimeoutMs,
    });
  }

  async read(query: EntryQuery): Promise<EntryPage> {
    // A count can take long, and would delay its group.
    const isGrouped = 'keys' in query || (this.#database.batch !== undefined && !('count' in query && query.count));
    const page = isGrouped ? await this.#groups.enqueue(query) : undefined;
    return page ?? readEntries(this.#database, this.#jobIds, query);
  }

  /** @returns `undefined` for the reads by key whose values did not fit into their shared page */
  async #readGroup(group: readonly EntryQuery[]): Promise<(EntryPage | undefined)[]> {
    if (group.length === 1) return this.#readAll(group);
    const keys = new Map<string, Set<string>>();
    for (const query of group.filter(isByKey)) {
      const wanted = keys.getOrInsertComputed(query.namespace, () => new Set());
      for (const key of query.keys) wanted.add(key);
    }
    const merged = [...keys].map(([namespace, wanted]) => ({ namespace, keys: [...wanted] }));
    const pages = await this.#readAll([...merged, ...group.filter((query) => !isByKey(query))]);
    const selectors = new Map(merged.map(({ namespace }) => [namespace, selectorOf(pages.shift()!)]));
    return group.map((query) => (isByKey(query) ? selectors.get(query.namespace)!(query.keys) : pages.shift()));
  }

  #readAll(all: readonly EntryQuery[]): Promise<EntryPage[]> {
    const read = (queries: Queries) => Promise.all(all.map((query) => readEntries(queries, this.#jobIds, query)));
    return all.length > 1 && this.#database.batch ? this.#database.batch(read) : read(this.#database);
  }
}

function isByKey(query: EntryQuery): query is EntriesByKey {
  return 'keys' in query;
}

function selectorOf({ entries, more, nowMs }: EntryPage): (keys: readonly string[]) => EntryPage | undefined {
  const byKey = new Map(entries.map((entry) => [entry.key, entry]));
  return (keys) => {
    const found = keys.flatMap((key) => byKey.get(key) ?? []);
    return more && found.length < keys.length ? undefined : { ...takeEntryPage(found, keys.length), nowMs };
  };
}

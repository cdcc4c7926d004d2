import type {
  Commit,
  CommitResult,
  EntriesByPrefix,
  Entry,
  EntryPage,
  EntryWrite,
  JobStore,
  WrittenEntry,
} from '@holdfast/contract';
import { type Fixture, present, type TestGroup } from '../../fixture.js';

export const NAMESPACE = 'notes';
export const BY = { actor: 'olga', reason: 'superseded' };
export const CONFLICT: CommitResult = { outcome: 'conflict' };

/** A write whose namespace defaults to `NAMESPACE`, and whose value defaults to `one`. */
export type TestWrite = Pick<EntryWrite, 'key'> & Partial<EntryWrite>;

/** Shorthands for the entries of the store under test. */
export class EntryFixture {
  readonly #fixture: Fixture;

  constructor(fixture: Fixture) {
    this.#fixture = fixture;
  }

  /** The current store, which changes when it is reopened. */
  get store(): JobStore {
    return this.#fixture.store;
  }

  commit(writes: readonly TestWrite[], rest: Omit<Commit, 'writes'> = {}): Promise<CommitResult> {
    return this.store.commit({ writes: writes.map(completed), ...rest });
  }

  /** Commits the writes, and fails the test if they conflict. */
  async write(writes: readonly TestWrite[], rest?: Omit<Commit, 'writes'>): Promise<readonly WrittenEntry[]> {
    const result = await this.commit(writes, rest);
    if (result.outcome === 'conflict') throw new Error('Expected the commit to succeed, but it conflicted.');
    return result.written;
  }

  /** @returns the entry's new version */
  async put(write: TestWrite): Promise<string> {
    return present((await this.write([write]))[0]?.version);
  }

  async get(key: string, namespace: string = NAMESPACE): Promise<Entry | undefined> {
    return (await this.store.entries({ namespace, keys: [key] })).entries[0];
  }

  list(query: Partial<EntriesByPrefix> = {}): Promise<EntryPage> {
    return this.store.entries({ namespace: NAMESPACE, prefix: '', limit: 1000, ...query });
  }

  async keys(query?: Partial<EntriesByPrefix>): Promise<string[]> {
    return keysOf(await this.list(query));
  }

  due(limit = 1000): Promise<EntryPage> {
    return this.store.entries({ namespace: NAMESPACE, due: true, limit });
  }
}

/** Makes a group of tests that also receive an `EntryFixture`. */
export function entryTests(
  tests: Readonly<Record<string, (entries: EntryFixture, fixture: Fixture) => Promise<void>>>,
): TestGroup {
  return Object.fromEntries(
    Object.entries(tests).map(([title, test]) => [title, (fixture) => test(new EntryFixture(fixture), fixture)]),
  );
}

export function completed(write: TestWrite): EntryWrite {
  return { namespace: NAMESPACE, value: 'one', ...write };
}

export function withKeys(keys: readonly string[]): TestWrite[] {
  return keys.map((key) => ({ key }));
}

/** Distinct keys in ascending order. */
export function numberedKeys(count: number): string[] {
  return Array.from({ length: count }, (_, index) => String(index).padStart(4, '0'));
}

export function keysOf({ entries }: EntryPage): string[] {
  return entries.map(({ key }) => key);
}

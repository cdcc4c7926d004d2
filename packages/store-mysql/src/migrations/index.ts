import type { SchemaMigration } from '@holdfast/sql-store/internal';
import { JOBS } from './0001-jobs.js';
import { AWAITED } from './0002-awaited.js';
import { ENTRIES } from './0003-entries.js';
import { GROUPS } from './0004-groups.js';
import { LIMITS } from './0005-limits.js';
import { NOTICES } from './0006-notices.js';
import { NAMES } from './0007-names.js';
import { FACTS } from './0008-facts.js';

export interface Migration extends SchemaMigration {
  /**
   * Each statement must be idempotent, because DDL is not transactional. MySQL cannot add a column or an index
   * conditionally, so a statement that fails because it already exists counts as done.
   */
  readonly statements: readonly string[];
}

/** In order. Never edit a released migration; add a new one, and make it `additive` if possible. */
export const MIGRATIONS: readonly Migration[] = [
  { version: 1, what: 'jobs and their places', statements: JOBS },
  { version: 2, what: 'awaited jobs', statements: AWAITED },
  { version: 3, what: 'entries', statements: ENTRIES },
  { version: 4, what: 'groups and suspended jobs', statements: GROUPS },
  { version: 5, what: 'limits', statements: LIMITS },
  { version: 6, what: 'end notices', statements: NOTICES },
  {
    version: 7,
    what: 'indexes of job names',
    statements: NAMES,
    additive: true,
    ifSkipped: 'Claims and lists by job name will be slow behind a backlog of other names.',
  },
  { version: 8, what: 'the facts of jobs and errors', statements: FACTS, additive: true },
];

/** The tables that the store creates, for detecting name conflicts. */
export const OBJECT_NAMES: readonly string[] = ['migration', ...MIGRATIONS.flatMap(tablesOf)];

export function tablesOf({ statements }: Migration): string[] {
  return statements.flatMap((text) => /^create table if not exists hf\.(\w+)/.exec(text)?.[1] ?? []);
}

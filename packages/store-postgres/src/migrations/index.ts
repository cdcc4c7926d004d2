import { JOBS } from './0001-jobs.js';
import { AWAITED } from './0002-awaited.js';
import { ENTRIES } from './0003-entries.js';
import { GROUPS } from './0004-groups.js';
import { LIMITS } from './0005-limits.js';
import { NOTICES } from './0006-notices.js';
import { DUE_ENTRIES } from './0007-due-entries.js';

export interface Migration {
  readonly version: number;
  readonly what: string;
  readonly sql: string;
}

/** In order. Never edit a released migration; add a new one. */
export const MIGRATIONS: readonly Migration[] = [
  { version: 1, what: 'jobs and their places', sql: JOBS },
  { version: 2, what: 'awaited jobs', sql: AWAITED },
  { version: 3, what: 'entries', sql: ENTRIES },
  { version: 4, what: 'groups and suspended jobs', sql: GROUPS },
  { version: 5, what: 'limits', sql: LIMITS },
  { version: 6, what: 'end notices', sql: NOTICES },
  { version: 7, what: 'the index of due entries', sql: DUE_ENTRIES },
];

/** The tables and sequences that the store creates, for detecting name conflicts. */
export const OBJECT_NAMES: readonly string[] = [
  'migration',
  ...MIGRATIONS.flatMap(({ sql }) =>
    [...sql.matchAll(/create (?:table|sequence) hf\.(\w+)/g)].map(([, name]) => name!),
  ),
];

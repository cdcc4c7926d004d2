import { ALERT_MUTANTS } from './alert-mutants.js';
import { BACKUP_MUTANTS } from './backup-mutants.js';
import { CHUNK_MUTANTS } from './chunk-mutants.js';
import { CLIENT_MUTANTS } from './client-mutants.js';
import { COMPACTION_MUTANTS } from './compaction-mutants.js';
import { DEBOUNCE_MUTANTS } from './debounce-mutants.js';
import { DISK_MUTANTS } from './disk-mutants.js';
import { ENGINE_MUTANTS } from './engine-mutants.js';
import { ENTRY_MUTANTS } from './entry-mutants.js';
import { FACTS_MUTANTS } from './facts-mutants.js';
import { LEASE_MUTANTS } from './lease-mutants.js';
import { LIMIT_MUTANTS } from './limit-mutants.js';
import { LOG_MUTANTS } from './log-mutants.js';
import type { Mutant } from './mutant.js';
import { NOTICE_MUTANTS } from './notice-mutants.js';
import { QUEUE_MUTANTS } from './queue-mutants.js';
import { SQL_MUTANTS } from './sql-mutants.js';
import { STEP_MUTANTS } from './step-mutants.js';
import { STREAM_MUTANTS } from './stream-mutants.js';

export const MUTANTS: readonly Mutant[] = [
  ...LOG_MUTANTS,
  ...DISK_MUTANTS,
  ...ENGINE_MUTANTS,
  ...ENTRY_MUTANTS,
  ...NOTICE_MUTANTS,
  ...DEBOUNCE_MUTANTS,
  ...FACTS_MUTANTS,
  ...LIMIT_MUTANTS,
  ...COMPACTION_MUTANTS,
  ...CLIENT_MUTANTS,
  ...QUEUE_MUTANTS,
  ...CHUNK_MUTANTS,
  ...LEASE_MUTANTS,
  ...STEP_MUTANTS,
  ...STREAM_MUTANTS,
  ...ALERT_MUTANTS,
  ...BACKUP_MUTANTS,
  ...SQL_MUTANTS,
];

const SIXTY_FOUR = Array.from({ length: 64 }, (_, n) => `select ${n} as n`).join(' union all ');

/**
 * The columns of sql-store/src/rows/job-facts.ts, the details of errors, the start of a hold, corrections, the dedupe
 * keys of dead jobs, and what retention records. The server adds them without copying tables. statements/name-locks.ts
 * explains `key_lock`.
 */
export const FACTS: readonly string[] = [
  `alter table hf.job add column meta_of_ms bigint, add column levels smallint, add column meta text,
  add column options_crc bigint, add column run_meta_of_ms bigint, add column run_meta text,
  add column run_max_attempts bigint, add column run_entry_bytes int`,
  `alter table hf.queue_count add column running_totals text, add column evicted_dead bigint not null default 0,
  add column evicted_dead_at_ms bigint`,
  'alter table hf.attempt add column error_details text',
  'alter table hf.lease_expiry add column renewed_at_ms bigint',
  'alter table hf.limit_scope add column held_at_ms bigint not null default 0',
  `alter table hf.key_check add column number bigint, add column token bigint, add column called_at_ms bigint,
  add column correction mediumtext`,
  'alter table hf.key_check add key key_check_of_job (number)',
  'alter table hf.death add column dedupe_key varchar(255)',
  'alter table hf.death add key death_dedupe_key (dedupe_key, queue_id)',
  'create table if not exists hf.key_lock (slot smallint, digest bigint, primary key (slot, digest)) engine = InnoDB',
  // A locking read of `name_lock` would wait for the transactions of running processes.
  `insert ignore into hf.key_lock select a.n + 64 * b.n, 0 from (${SIXTY_FOUR}) a cross join (${SIXTY_FOUR}) b`,
];

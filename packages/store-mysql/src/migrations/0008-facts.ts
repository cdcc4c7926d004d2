/**
 * The columns of sql-store/src/rows/job-facts.ts, and the details of errors. The server adds them without copying
 * tables.
 */
export const FACTS: readonly string[] = [
  `alter table hf.job add column meta_of_ms bigint, add column levels smallint, add column meta text,
  add column options_crc bigint, add column run_meta_of_ms bigint, add column run_meta text`,
  'alter table hf.attempt add column error_details text',
];

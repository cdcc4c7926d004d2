import { lockTables } from './lock-tables.js';

/** About five seconds. The store can open without this migration. */
const LOCK_ATTEMPTS = 25;

/** Every name satisfies the predicate, which hides the indexes from statements that were not written for them. */
export const NAME_INDEXES = {
  ready_name: "hf.ready ((queue_id - 0), name, coalesce(group_key, ''), priority, rank_ms, number) where name <> ''",
  job_name: "hf.job (name) where name <> ''",
};

/** Finds the jobs of one name behind any number of others. An interrupted concurrent build leaves an invalid index. */
export const NAMES = [
  lockTables(['job', 'ready'], LOCK_ATTEMPTS),
  ...Object.entries(NAME_INDEXES).map(
    ([name, on]) => `drop index if exists hf.${name};\ncreate index ${name} on ${on};`,
  ),
].join('\n');

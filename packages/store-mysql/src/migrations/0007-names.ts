/** Finds the jobs of one name behind any number of others. The server builds the indexes without blocking writes. */
export const NAMES: readonly string[] = [
  'alter table hf.ready add key ready_name (queue_id, name, group_key, priority, rank_ms, number)',
  'alter table hf.job add key job_name (name)',
];

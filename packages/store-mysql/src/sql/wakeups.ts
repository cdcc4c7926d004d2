import { insertRows } from './inserts.js';
import type { StatementContext } from './statement-context.js';

export interface GroupedJob {
  readonly queue_id: number;
  readonly group_key: string | null;
}

/** Appends a wake-up for each group among the jobs, in the order of their first jobs. */
export async function wakeGroups(db: StatementContext, jobs: readonly GroupedJob[]): Promise<void> {
  const groups = new Map<string, { readonly queue_id: number; readonly group_key: string }>();
  for (const { queue_id, group_key } of jobs) {
    if (group_key !== null) groups.set(`${queue_id} ${group_key}`, { queue_id, group_key });
  }
  await insertRows(db, 'hf.wakeup', [...groups.values()]);
}

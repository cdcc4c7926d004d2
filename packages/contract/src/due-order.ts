import type { JobRow } from './job.js';

/** A job's place in the order by due time. */
export type DuePosition = Pick<JobRow, 'runAtMs' | 'id'>;

/** Of two jobs that are due together, the older one comes first. An id ends in a counter, so a longer one is newer. */
export function byDueTime(one: DuePosition, other: DuePosition): number {
  const byText = Number(one.id > other.id) - Number(one.id < other.id);
  return one.runAtMs - other.runAtMs || one.id.length - other.id.length || byText;
}

/** The value of `JobsQuery.dueAfter` that lists the jobs after this one. */
export function formatDuePosition({ runAtMs, id }: DuePosition): string {
  return `${runAtMs}:${id}`;
}

export function parseDuePosition(text: string): DuePosition | undefined {
  const [, runAtMs, id] = /^(\d{1,16}):(.+)$/.exec(text) ?? [];
  return id === undefined ? undefined : { runAtMs: Number(runAtMs), id };
}

import type { JobFilter, PageRequest } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { DueRow } from './batch-reads.js';
import { SCAN, type SearchBounds, type Searched, type Slice } from './job-search.js';

/** A search that needs only the attempts and due times of scheduled jobs, which are many times cheaper than rows. */
export interface ScheduledSearch {
  readonly dueFirst: boolean;
  matches(job: Pick<DueRow, 'attempts'>): boolean;
}

/** Returns `undefined` if the request is a plain list, or needs more than that. */
export function scheduledSearchOf(filter: JobFilter, page: PageRequest): ScheduledSearch | undefined {
  const { state, queue: _queue, name: _name, attemptsMin = 0, ...others } = filter;
  const { unattempted = false, dueFirst = false } = page;
  if (state !== 'scheduled' || Object.keys(others).length > 0) return undefined;
  if (attemptsMin === 0 && !unattempted && !dueFirst) return undefined;
  return { dueFirst, matches: ({ attempts }) => attempts >= attemptsMin && !(unattempted && attempts > 0) };
}

/** Finds the numbers of the jobs on one page. */
export async function searchScheduled(
  read: Slice<DueRow>,
  { dueFirst, matches }: ScheduledSearch,
  below: number | null,
  { limit, scanMax, longestMs }: SearchBounds,
): Promise<Searched & { readonly numbers: readonly number[] }> {
  const untilMs = realTime.monotonicMs() + longestMs;
  let found: DueRow[] = [];
  let [cursor, scanned] = [below, 0];
  const result = (hasMore: boolean) => ({
    numbers: found.map(({ number }) => number),
    scanned,
    ...(hasMore && cursor !== null && { next: cursor }),
  });
  for (let span = dueFirst ? SCAN.jobsMax : limit + 1; ; span = Math.min(span * SCAN.growth, SCAN.jobsMax)) {
    const wanted = Math.min(span, scanMax - scanned);
    const jobs = await read(wanted, cursor);
    for (const job of jobs) {
      if (matches(job)) {
        if (!dueFirst && found.length === limit) return result(true);
        found.push(job);
      }
      scanned++;
      cursor = job.number;
    }
    if (dueFirst) found = firstDue(found, limit);
    if (jobs.length < wanted) return result(false);
    if (scanned === scanMax || realTime.monotonicMs() > untilMs) return result(true);
  }
}

function firstDue(jobs: readonly DueRow[], limit: number): DueRow[] {
  return jobs
    .filter(({ due_at_ms }) => due_at_ms !== null)
    .sort((one, other) => one.due_at_ms! - other.due_at_ms! || one.number - other.number)
    .slice(0, limit);
}

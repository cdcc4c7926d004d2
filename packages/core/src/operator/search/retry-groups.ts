import type { JobFilter, JobRow, JobStore, PageRequest, RetryGroup, RetryGroupsResponse } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { retryFingerprints } from './retry-search.js';
import { browseRetries } from './unordered-retries.js';

interface Tally {
  readonly first: JobRow;
  count: number;
  nextAttemptAtMs: number;
  readonly queues: Map<string, number>;
  readonly names: Map<string, number>;
}

interface GroupRequest extends Pick<PageRequest, 'limit'> {
  readonly cursor?: string | undefined;
  /** Returns the rows with the errors that a list would show. */
  shown(rows: readonly JobRow[]): Promise<readonly JobRow[]>;
}

/**
 * Scans the matching retrying jobs, and returns the `limit` largest groups among them. Stores keep no such
 * groups, because they would change twice in every attempt.
 * @param store a view that `withFullSearch` has returned
 */
export async function retryGroups(
  store: JobStore,
  filter: JobFilter,
  { limit, cursor, shown }: GroupRequest,
  isOver: () => boolean = () => false,
): Promise<Pick<RetryGroupsResponse, 'groups' | 'jobs' | 'next'>> {
  const tallies = new Map<string, Tally>();
  let [next, jobs] = [cursor, 0];
  do {
    const request = { limit: STORE_LIMITS.pageRowsMax, ...(next !== undefined && { cursor: next }) };
    const page = await browseRetries(store, filter, request);
    const fingerprints = await retryFingerprints(store, page.rows);
    for (const [index, row] of page.rows.entries()) add(tallies, fingerprints[index]!, row);
    jobs += page.rows.length;
    next = page.next;
  } while (next !== undefined && !isOver());
  const largest = [...tallies].sort(([, one], [, other]) => other.count - one.count).slice(0, limit);
  const examples = await shown(largest.map(([, { first }]) => first));
  const groups = largest.map(([fingerprint, tally], index) => groupOf(fingerprint, tally, examples[index]!));
  return { groups, jobs, ...(next !== undefined && { next }) };
}

function add(tallies: Map<string, Tally>, fingerprint: string, row: JobRow): void {
  const { queue, name, runAtMs } = row;
  const tally = tallies.getOrInsertComputed(fingerprint, () => {
    return { first: row, count: 0, nextAttemptAtMs: runAtMs, queues: new Map(), names: new Map() };
  });
  tally.count++;
  tally.nextAttemptAtMs = Math.min(tally.nextAttemptAtMs, runAtMs);
  tally.queues.set(queue, (tally.queues.get(queue) ?? 0) + 1);
  tally.names.set(name, (tally.names.get(name) ?? 0) + 1);
}

function groupOf(fingerprint: string, tally: Tally, { id, lastError }: JobRow): RetryGroup {
  const largest = (counts: Tally['names']) =>
    [...counts].sort(([, one], [, other]) => other - one).slice(0, STORE_LIMITS.planQueuesMax);
  return {
    fingerprint,
    errorClass: lastError?.class ?? '',
    example: { id, message: lastError?.message ?? '' },
    count: tally.count,
    queues: largest(tally.queues).map(([queue, count]) => ({ queue, count })),
    names: largest(tally.names).map(([name, count]) => ({ name, count })),
    nextAttemptAtMs: tally.nextAttemptAtMs,
  };
}

import type { DeadGroup, DeadGroupPage, DeadGroupQuery } from '@holdfast/contract';
import { groupMatcher, groupText, largestCounts, pageOfGroups } from '@holdfast/contract/internal';
import { containsText, type ErrorKind, errorKind, STORE_LIMITS } from '@holdfast/contract/rules';
import type { MemoryJob } from '../jobs/memory-job.js';
import { jobMatches, lastErrorOf } from './job-matches.js';

/**
 * Groups dead jobs by error, largest group first.
 * @throws CursorInvalidError
 */
export function deadGroupList(jobs: readonly MemoryJob[], query: DeadGroupQuery): DeadGroupPage {
  const { queue, name, text, errorClass, firstDeadFromMs = 0 } = query;
  const where = { ...(queue && { queue }), ...(name && { name }) };
  const groups = new Map<string, { readonly kind: ErrorKind; readonly jobs: MemoryJob[] }>();
  for (const job of jobs) {
    const error = jobMatches(job, { state: 'dead', ...where }) ? lastErrorOf(job) : undefined;
    if (error === undefined) continue;
    const kind = errorKind(error);
    if (errorClass !== undefined && kind.errorClass !== errorClass) continue;
    if (text !== undefined && !containsText(groupText(kind), text)) continue;
    const group = groups.getOrInsertComputed(kind.fingerprint, () => ({ kind, jobs: [] }));
    group.jobs.push(job);
  }
  const shown = [...groups.values()]
    .map((group) => toGroup(group.kind, group.jobs))
    .filter(({ firstDeadAtMs }) => firstDeadAtMs >= firstDeadFromMs);
  return pageOfGroups(shown.filter(groupMatcher(query)), query);
}

function toGroup(kind: ErrorKind, jobs: readonly MemoryJob[]): DeadGroup {
  const rows = jobs.map(({ shape: { queue, name } }) => ({ queue, name, count: 1 }));
  const latest = jobs.toSorted((one, other) => (other.endedNumber ?? 0) - (one.endedNumber ?? 0));
  return {
    ...kind,
    count: jobs.length,
    queues: largestCounts(rows, 'queue', Infinity),
    names: largestCounts(rows, 'name', Infinity),
    firstDeadAtMs: latest.at(-1)!.updatedAtMs,
    lastDeadAtMs: latest[0]!.updatedAtMs,
    samples: latest.slice(0, STORE_LIMITS.deadGroupSamples).map(({ id }) => id),
  };
}

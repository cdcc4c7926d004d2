import {
  type BlockReason,
  InvalidArgumentError,
  type JobFilter,
  type JobState,
  type PlannedBatch,
  type PlanRequest,
  type Selection,
  type SelectionPlan,
} from '@holdfast/contract';
import { type DebounceExemptions, debounceExemptionsOf, isAllDead, largestCounts } from '@holdfast/contract/internal';
import { isBlockedByKey } from '../jobs/blocked-by-key.js';
import { supersedes } from '../jobs/dedupe-keys.js';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';
import { findJobs } from './browse-page.js';
import { jobMatches } from './job-matches.js';

const AS_OF = /^change-(\d+)$/;
const COMPLETE_ID = /-[1-9]\d*$/;
const SAMPLES_MAX = 5;

export interface SelectedJobs {
  /** `undefined` stands for an unknown id. */
  readonly jobs: readonly (MemoryJob | undefined)[];
  readonly exemptions?: DebounceExemptions;
  /** Jobs with a greater `changeNumber` are skipped. */
  readonly changeMax?: number;
  /** The cursor of the next batch, if there is one. */
  readonly next?: string;
}

/**
 * Resolves a selection. Ids keep their given order, a state selection is oldest first, and a planned batch is newest
 * first.
 */
export function selectedJobs(table: JobTable, selection: Selection, tag: string): SelectedJobs {
  if ('ids' in selection) {
    const jobs = [...new Set(selection.ids)].map((id) => table.find(id));
    const exemptions = debounceExemptionsOf(selection);
    if (selection.asOf === undefined) return { jobs, exemptions };
    return { jobs, exemptions, changeMax: changeAt(table, selection.asOf) };
  }
  if ('asOf' in selection) return plannedBatch(table, selection, tag);
  return { jobs: table.jobs.filter((job) => jobMatches(job, selection.all)) };
}

/** Counts the jobs that an action would affect. `asOf` encodes the latest change number. */
export function planOf(table: JobTable, planned: PlanRequest, scanMax = Number.POSITIVE_INFINITY): SelectionPlan {
  const newest = 'ids' in planned ? [] : jobsWithId(table, planned.all).toReversed();
  const scanned = 'ids' in planned ? [...new Set(planned.ids)].map((id) => table.find(id)) : newest.slice(0, scanMax);
  const jobs = 'ids' in planned ? scanned : scanned.filter((job) => job !== undefined && jobMatches(job, planned.all));
  const states = tally(jobs.map((job) => job?.state ?? ('missing' as const)));
  const known = jobs.filter((job) => job !== undefined);
  const queues = known.map(({ shape }) => ({ queue: shape.queue, count: 1 }));
  const isComplete = 'ids' in planned || scanned.length === newest.length;
  return {
    asOf: `change-${table.changes}`,
    matched: { value: jobs.length, relation: isComplete ? 'exact' : 'atLeast' },
    states: Object.fromEntries(states) as Partial<Record<JobState | 'missing', number>>,
    queues: largestCounts(queues, 'queue'),
    samples: known.slice(0, SAMPLES_MAX).map(({ id }) => id),
    ...('ids' in planned ? staleAmong(table, known) : mayBeStale(table, planned.all) && { mayBeStale: true }),
    ...('ids' in planned && planned.redrive && blockedAmong(table, known, planned.redrive)),
  };
}

function blockedAmong(
  table: JobTable,
  jobs: readonly MemoryJob[],
  exemptions: DebounceExemptions,
): Pick<SelectionPlan, 'blocked'> {
  const blocked: Record<string, BlockReason> = {};
  const retaken = new Set<string>();
  for (const job of jobs.filter(({ state }) => state === 'dead')) {
    const key = job.isDebounced && JSON.stringify([job.shape.queue, job.dedupe?.key]);
    if (job.failure !== undefined) blocked[job.id] = 'neverStarted';
    else if (key && table.settings.isHoldingGroup(job)) retaken.add(key);
    else if (key && (retaken.has(key) || isBlockedByKey(table, job, exemptions))) blocked[job.id] = 'debounced';
  }
  return Object.keys(blocked).length > 0 ? { blocked } : {};
}

function staleAmong(table: JobTable, jobs: readonly MemoryJob[]): Pick<SelectionPlan, 'superseded' | 'expiring'> {
  const dead = jobs.filter(({ state }) => state === 'dead');
  const superseded = dead
    .filter((job) => job.dedupe !== undefined && !table.settings.isHoldingGroup(job))
    .filter((job) => job.runMeta?.superseded || table.jobs.some((newer) => supersedes(newer, job)));
  const expiring = dead.filter(hasExpiry);
  return {
    ...(superseded.length > 0 && { superseded: superseded.map(({ id }) => id) }),
    ...(expiring.length > 0 && { expiring: expiring.map(({ id }) => id) }),
  };
}

function mayBeStale({ jobs }: JobTable, filter: JobFilter): boolean {
  const isCandidate = (job: MemoryJob) => job.dedupe !== undefined || hasExpiry(job);
  return isAllDead(filter) && jobs.some((job) => isCandidate(job) && jobMatches(job, filter));
}

function hasExpiry({ extras }: MemoryJob): boolean {
  return extras.meta?.expiresInMs !== undefined;
}

function plannedBatch(table: JobTable, { all, asOf, limit, cursor }: PlannedBatch, tag: string): SelectedJobs {
  const change = changeAt(table, asOf);
  const unchanged = jobsWithId(table, all).filter(({ changeNumber }) => changeNumber <= change);
  const page = { limit, scanMax: Number.POSITIVE_INFINITY, ...(cursor === undefined ? {} : { cursor }) };
  const { jobs, next } = findJobs(unchanged, all, page, tag);
  return { jobs, ...(next === undefined ? {} : { next }) };
}

/** In a plan, a well-formed id is never treated as a prefix. */
function jobsWithId({ jobs }: JobTable, { id }: JobFilter): readonly MemoryJob[] {
  return id !== undefined && COMPLETE_ID.test(id) ? jobs.filter((job) => job.id === id) : jobs;
}

function changeAt(table: JobTable, asOf: string): number {
  const change = Number(asOf.match(AS_OF)?.[1] ?? Number.NaN);
  if (!(change <= table.changes)) throw new InvalidArgumentError('selection.asOf', asOf, 'a value returned by plan()');
  return change;
}

function tally<Key>(keys: readonly Key[]): Map<Key, number> {
  const counts = new Map<Key, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

/** Counts the jobs that a bulk action would change, and those that it would skip. Changes nothing. */
import type {
  BulkPlanResponse,
  BulkTarget,
  JobId,
  JobState,
  JobStore,
  SelectionPlan,
  SkipReason,
  StaleReason,
} from '@holdfast/contract';
import { compareIds, readPages, STORE_LIMITS } from '@holdfast/contract/internal';
import { type AffectedJobs, excludedJobs, jobsInStates, without } from './affected-jobs.js';
import { eligibleStates, excludedIds, type Plan, planRequest } from './bulk-plan.js';
import { type Inspection, type InspectionOptions, inspectionOf } from './inspections.js';
import { type Candidate, countEach, readCandidates, totalOf } from './skipped-jobs.js';

const SAMPLES_MAX = 5;
/** However slow the store is, a selection of this size gets exact counts. */
const INSPECTED_MIN = STORE_LIMITS.pieceJobsMax;

export interface PreviewOptions extends InspectionOptions {
  /** Ends the inspection of jobs. Without it, every job is inspected. */
  readonly isOutOfTime?: () => boolean;
}

export type PreviewSummary = Omit<BulkPlanResponse['plan'], 'asOfMs' | 'expiresAtMs'>;

export interface Preview extends Pick<Plan, 'asOf' | 'plannedSkips' | 'isPartial'> {
  readonly summary: PreviewSummary;
  readonly skipped: readonly SkippedJob[];
}

interface SkippedJob extends Pick<Candidate, 'id' | 'queue'> {
  readonly reason: SkipReason | StaleReason;
}

/** What the inspected jobs have shown. */
interface Inspected {
  readonly skipped: SkippedJob[];
  /** Some of the others. */
  readonly samples: JobId[];
  count: number;
  isComplete: boolean;
}

export async function previewTarget(store: JobStore, target: BulkTarget, options: PreviewOptions): Promise<Preview> {
  const limit = options.scanMax === undefined ? {} : { scanMax: options.scanMax };
  const plan = await store.plan(planRequest(target), limit);
  const excluded = await excludedJobs(store, target, plan);
  const states = statesWithout(plan, excluded);
  const allowed = eligibleStates(target).filter((state) => states[state]);
  const byState = Object.fromEntries(Object.entries(states).filter(([state]) => !allowed.includes(state as JobState)));
  const count = totalOf(states) - totalOf(byState);
  const inAllowed = await jobsInStates(store, target, plan, allowed, limit);
  const candidates = without(
    inAllowed,
    excluded.filter(({ state }) => allowed.includes(state)),
  );

  const inspection = count === 0 ? undefined : await inspectionOf(store, target, { ...candidates, count }, options);
  const inspected = await inspectJobs(store, target, allowed, inspection, options);
  const { skips, unchecked, queues } = inspection?.maySkip
    ? skipsOf(target, { ...candidates, count }, inspected)
    : { skips: {}, unchecked: 0, queues: candidates.queues };
  const { expired: _expired, superseded: _superseded, unneeded: _unneeded, ...reasons } = skips;
  const samples = new Set([...inspected.samples, ...without(candidates, inspected.skipped).samples]);
  const summary = {
    matched: { ...plan.matched, value: totalOf(states) },
    states,
    queues,
    samples: [...samples].slice(0, SAMPLES_MAX),
    eligible: Math.max(0, count - totalOf(skips)),
    ineligible: { ...byState, ...reasons },
    ...(unchecked > 0 && { unchecked }),
    ...inspection?.findings?.(inspected.isComplete ? 'exact' : 'atLeast'),
  };
  return {
    asOf: plan.asOf,
    ...(totalOf(skips) > 0 && { plannedSkips: skips }),
    ...(inspection?.maySkip && (unchecked > 0 || plan.matched.relation === 'atLeast') && { isPartial: true }),
    summary,
    skipped: inspected.skipped,
  };
}

function statesWithout({ states }: SelectionPlan, excluded: readonly Candidate[]): SelectionPlan['states'] {
  const deductions: SelectionPlan['states'] = countEach(excluded.map(({ state }) => state));
  const left = Object.entries(states).map(([state, count]) => [state, count - (deductions[state as JobState] ?? 0)]);
  return Object.fromEntries(left.filter(([, count]) => Number(count) > 0));
}

function skipsOf(
  { act }: BulkTarget,
  candidates: AffectedJobs & { readonly count: number },
  { skipped, count, isComplete }: Inspected,
): { skips: NonNullable<Plan['plannedSkips']>; unchecked: number } & Pick<AffectedJobs, 'queues'> {
  // A move skips a whole queue, so the store's count is exact at any size, and of the same moment as the total.
  const same = act.kind === 'transfer' ? candidates.queues.find(({ queue }) => queue === act.queue) : undefined;
  if (same !== undefined)
    return { skips: { sameQueue: same.count }, unchecked: 0, queues: candidates.queues.filter((one) => one !== same) };
  return {
    skips: countEach(skipped.map(({ reason }) => reason)),
    unchecked: isComplete ? 0 : Math.max(0, candidates.count - count),
    queues: without(candidates, skipped).queues,
  };
}

async function inspectJobs(
  store: JobStore,
  target: BulkTarget,
  states: readonly JobState[],
  inspection: Inspection | undefined,
  { isOutOfTime, scanMax = Number.POSITIVE_INFINITY }: PreviewOptions,
): Promise<Inspected> {
  const found: Inspected = { skipped: [], samples: [], count: 0, isComplete: true };
  if (inspection === undefined) return found;
  const excluded = excludedIds(target);
  const wanted = states.filter((state) => !inspection.ignoredStates?.includes(state));
  let scanned = 0;
  for await (const page of candidatePages(store, target, wanted)) {
    if (scanned >= scanMax || (found.count >= INSPECTED_MIN && isOutOfTime?.())) return { ...found, isComplete: false };
    const jobs = page.rows.filter(({ id }) => !excluded.has(id));
    const reasons = jobs.length === 0 ? undefined : await inspection.inspect(jobs);
    for (const { id, queue } of jobs) {
      const reason = reasons?.get(id);
      if (reason !== undefined) found.skipped.push({ id, queue, reason });
      else if (found.samples.length < SAMPLES_MAX) found.samples.push(id);
    }
    found.count += jobs.length;
    scanned += page.scan?.scanned ?? 0;
  }
  return found;
}

/** The newest jobs come first. */
async function* candidatePages(
  store: JobStore,
  target: BulkTarget,
  states: readonly JobState[],
): AsyncGenerator<{ readonly rows: readonly Candidate[]; readonly scan?: { readonly scanned: number } }> {
  const jobs = planRequest(target);
  if ('all' in jobs) {
    for (const state of states) yield* readPages((page) => store.browse({ ...jobs.all, state }, page));
    return;
  }
  const rows = await readCandidates(store, [...new Set(jobs.ids)].sort(compareIds).reverse());
  yield { rows: rows.filter(({ state }) => states.includes(state)) };
}

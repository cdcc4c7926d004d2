/** The transitions that store new jobs. The jobs must already be validated. */
import type { ActionOrigin, CommitJob, Enqueued, NewJob, Payload } from '@holdfast/contract';
import { checkedNewJob, isSameWork } from '@holdfast/contract/internal';
import { type CheckedDedupe, checkedDedupe, DEFAULT_COST, metaOfClone } from '@holdfast/contract/rules';
import { copyOf } from '../queries/job-rows.js';
import { holdersOf } from './dedupe-keys.js';
import type { JobTable } from './job-table.js';
import type { Correction, Instant, MemoryJob } from './memory-job.js';

const SUSPENDED = { state: 'scheduled', suspended: true } as const;

export function enqueue(table: JobTable, newJobs: readonly NewJob[], { wallMs }: Instant): Enqueued[] {
  return newJobs.map((newJob) => {
    const dedupe = dedupeOf(newJob);
    const orderedGroup = dedupe && table.settings.groupDefaults(newJob.queue).ordered ? newJob.group : undefined;
    const conflict = dedupe && table.keys.conflict(table, newJob, dedupe, wallMs, orderedGroup);
    if (conflict?.kind === 'duplicate') return { id: conflict.id, state: conflict.state, outcome: 'duplicate' };
    if (conflict?.kind === 'correct') return keepCorrection(table, conflict.job, newJob, wallMs);
    if (conflict?.kind === 'replace') return replace(table, conflict.job, newJob, wallMs);
    return add(table, { ...createJob(table, newJob, wallMs), ...(conflict?.kind === 'follow' && SUSPENDED) }, wallMs);
  });
}

function keepCorrection(table: JobTable, holder: MemoryJob, newJob: NewJob, calledAtMs: number): Enqueued {
  const { id, shape, payload, lease } = holder;
  const position = newJob.group === undefined ? undefined : table.nextNumber();
  const isRepeat = isSameWork(newJob, { name: shape.name, payload });
  lease!.correction = isRepeat ? undefined : { job: structuredClone(newJob), calledAtMs, position };
  return { id, state: 'leased', outcome: 'duplicate' };
}

/** Call when the lease of `job` has ended, and the job is waiting again or dead. */
export function applyCorrection(
  table: JobTable,
  job: MemoryJob,
  correction: Correction | undefined,
  wallMs: number,
): void {
  if (correction === undefined) return;
  const { job: given, calledAtMs, position } = correction;
  if (holdersOf(table.uncompleted, given.queue, given.dedupe!.key).some((holder) => holder !== job)) return;
  const isDead = job.state === 'dead';
  const corrected = createJob(table, given, wallMs, isDead ? undefined : job, calledAtMs);
  corrected.position = position ?? corrected.position;
  if (isDead) add(table, corrected, wallMs);
  else overwrite(table, corrected);
}

/** Enqueues the jobs of a commit, which have no dedupe keys. */
export function enqueueCommitted(table: JobTable, jobs: readonly CommitJob[], { wallMs }: Instant): Enqueued[] {
  return jobs.map(({ suspended, noticeTag, ...newJob }) => {
    const tagged = noticeTag === undefined ? {} : { noticeTag };
    return add(table, { ...createJob(table, newJob, wallMs), ...tagged, ...(suspended && SUSPENDED) }, wallMs);
  });
}

/** Enqueues a copy of `origin`. */
export function clone(
  table: JobTable,
  origin: MemoryJob,
  payload: Payload | undefined,
  { actor, reason }: ActionOrigin,
  { wallMs }: Instant,
): Enqueued {
  const { shape, levels, extras, group, cost } = origin;
  const copy = {
    ...shape,
    levels,
    ...extras,
    meta: metaOfClone(extras.meta) ?? {},
    ...(group === undefined ? {} : { group }),
    cost,
  };
  const job: MemoryJob = {
    ...createJob(table, { ...copy, payload: payload ?? origin.payload }, wallMs),
    clonedFrom: origin.id,
    acts: [{ act: 'clone', atMs: wallMs, actor, ...(reason === undefined ? {} : { reason }) }],
  };
  return add(table, job, wallMs);
}

function add(table: JobTable, job: MemoryJob, wallMs: number): Enqueued {
  table.put(job);
  table.keys.take(job);
  table.emit({ kind: 'enqueued', queue: job.shape.queue, count: 1 });
  table.totals.enqueued++;
  table.throughputOf(job.shape.queue).count('enqueued', wallMs);
  return { id: job.id, state: job.state, outcome: 'created' };
}

/** Overwrites the job, keeping its id, number and suspension. It moves to the back of its group. */
function replace(table: JobTable, old: MemoryJob, newJob: NewJob, wallMs: number): Enqueued {
  return overwrite(table, { ...createJob(table, newJob, wallMs, old), ...(old.suspended && SUSPENDED) });
}

function overwrite(table: JobTable, job: MemoryJob): Enqueued {
  table.put(job);
  table.keys.take(job);
  return { id: job.id, state: job.state, outcome: 'replaced' };
}

/** @param calledAtMs the time from which the job's delay and expiry count */
function createJob(
  table: JobTable,
  newJob: NewJob,
  wallMs: number,
  replaced?: MemoryJob,
  calledAtMs = wallMs,
): MemoryJob {
  const { shape, levels, extras = {}, dedupe, group, cost = DEFAULT_COST, expiresInMs } = checkedNewJob(newJob);
  const number = replaced?.number ?? table.nextNumber();
  const sinceMs = replaced?.debouncedSinceMs ?? wallMs;
  const requestedMs = Math.max(startOf(newJob, calledAtMs), wallMs);
  const runAtMs = Math.min(requestedMs, sinceMs + (dedupe?.delayMsMax ?? Number.POSITIVE_INFINITY));
  const waits = runAtMs > wallMs;
  return {
    id: `${table.tag}-${number}`,
    number,
    shape,
    levels,
    payload: copyOf(newJob.payload),
    extras,
    ...(group === undefined ? {} : { group }),
    position: replaced === undefined || group === undefined ? number : table.nextNumber(),
    cost,
    ...(dedupe && {
      dedupe: { key: dedupe.key, until: dedupe.until, untilMs: dedupe.forMs === 0 ? 0 : wallMs + dedupe.forMs },
    }),
    holdsKey: false,
    ...(dedupe?.onConflict === 'debounce' ? { debouncedSinceMs: sinceMs, isDebounced: true } : {}),
    enqueuedAtMs: wallMs,
    state: waits ? 'scheduled' : 'ready',
    attempts: 0,
    runAtMs,
    // A job at its `delayMsMax` keeps that rank, so that further calls cannot push it to the back of a backlog.
    rankAtMs: waits || runAtMs < requestedMs ? runAtMs : table.undelayedRank(wallMs),
    updatedAtMs: wallMs,
    changeNumber: ++table.changes,
    recordedAtMs: wallMs,
    waits,
    ...(expiresInMs === undefined ? {} : { expiresAtMs: calledAtMs + expiresInMs }),
    attemptLog: [],
    acts: [],
  };
}

function dedupeOf({ dedupe }: NewJob): CheckedDedupe | undefined {
  return dedupe && checkedDedupe(dedupe, 0);
}

/** Returns the requested start time. A time in the past is treated as now. */
function startOf({ delayMs, runAtMs }: NewJob, nowMs: number): number {
  return runAtMs === undefined ? nowMs + Math.ceil(delayMs ?? 0) : Math.max(Math.ceil(runAtMs), nowMs);
}

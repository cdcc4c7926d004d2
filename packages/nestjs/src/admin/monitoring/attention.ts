import type {
  AttentionFact,
  AttentionItem,
  DeadGroup,
  DroppedRequestIds,
  LeaseExpiry,
  OverviewResponse,
  QueueSummary,
  ScheduleWarning,
  StoreHealth,
  WorkerSummary,
} from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/rules';
import type { ScheduleWarnings } from '../schedules/schedule-reader.js';

/** The store data from which attention items are derived. */
export interface AttentionFacts {
  readonly nowMs: number;
  readonly health: StoreHealth;
  readonly queues: OverviewResponse['queues'];
  readonly expiries: readonly LeaseExpiry[];
  readonly workers: readonly WorkerSummary[];
  /** Only groups whose first job died within `NEW_ERROR_MS`. */
  readonly groups: readonly DeadGroup[];
  readonly droppedRequestIds?: DroppedRequestIds | undefined;
  readonly scheduleWarnings?: ScheduleWarnings;
  /** The items for ordered groups that dead jobs hold. */
  readonly heldGroups?: readonly AttentionFact[];
  /** The idle queues that only their limits keep from running. */
  readonly heldQueues?: ReadonlySet<string>;
}

/** An error counts as new for this long after the first job died from it. */
export const NEW_ERROR_MS = 900_000;
const HOUR_MS = 3_600_000;
const MINUTE_MS = 60_000;
/** A worker that has been silent this long is not extending its leases either. */
const SILENT_MS = 90_000;

/** Lists the problems that need attention, most severe first. */
export function attentionOf(facts: AttentionFacts): AttentionItem[] {
  return [
    ...items('danger', storeTroubles(facts)),
    ...items('danger', newErrors(facts)),
    ...items('danger', facts.heldGroups ?? []),
    ...items('danger', deadJobs(facts)),
    ...items('danger', silentWorkers(facts)),
    ...items('danger', idleQueues(facts)),
    ...items('danger', schedulesThatAre('overdue', facts)),
    ...items('danger', droppedRequestIds(facts)),
    ...items('caution', schedulesThatAre('skipping', facts)),
    ...items('caution', schedulesThatAre('undeclared', facts)),
    ...items('caution', pausedQueues(facts)),
    ...items('caution', recentExpiries(facts)),
    ...items('caution', reopenings(facts)),
  ];
}

function items(tone: AttentionItem['tone'], facts: readonly AttentionFact[]): AttentionItem[] {
  return facts.map((fact) => ({ tone, ...fact }));
}

/** Matters most for a full disk: existing jobs still run, so nothing else shows that enqueues are rejected. */
function storeTroubles({ health: { status, detail } }: AttentionFacts): AttentionFact[] {
  if (status === 'open') return [];
  return [{ kind: 'storeNotOpen', status, ...(detail === undefined ? {} : { detail }) }];
}

/** A new error usually points to a deployment or to a failing external service. */
function newErrors({ groups }: AttentionFacts): AttentionFact[] {
  return groups.map(({ fingerprint, errorClass, message, count, firstDeadAtMs }) => ({
    kind: 'newError',
    error: { fingerprint, errorClass, message, count, firstDeadAtMs },
  }));
}

function deadJobs({ queues }: AttentionFacts): AttentionFact[] {
  const affected = queues.filter(({ counts }) => counts.dead > 0);
  const jobs = affected.reduce((sum, { counts }) => sum + counts.dead, 0);
  const [first] = affected;
  if (first === undefined) return [];
  return [{ kind: 'deadJobs', jobs, queues: affected.length, ...(affected.length === 1 ? { queue: first.name } : {}) }];
}

/** Only workers that hold jobs, because a worker that shut down cleanly holds none. */
function silentWorkers({ workers, nowMs }: AttentionFacts): AttentionFact[] {
  return workers
    .filter(({ waiting, busy, lastSeenAtMs }) => !waiting && busy > 0 && nowMs - lastSeenAtMs > SILENT_MS)
    .map(({ name, busy, lastSeenAtMs }) => ({ kind: 'silentWorker', worker: name, busy, lastSeenAtMs }));
}

/** Whether the queue's oldest ready job has waited over a minute while none of its jobs is running. */
export function isIdle({ counts, paused, oldestReadyAtMs }: QueueSummary, nowMs: number): boolean {
  return paused === undefined && counts.leased === 0 && nowMs - (oldestReadyAtMs ?? nowMs) > MINUTE_MS;
}

function idleQueues({ queues, heldQueues, nowMs }: AttentionFacts): AttentionFact[] {
  return queues
    .filter((queue) => isIdle(queue, nowMs) && !heldQueues?.has(queue.name))
    .map(({ name, counts, oldestReadyAtMs = nowMs }) => ({
      kind: 'nobodyWorks',
      queue: name,
      ready: counts.ready,
      oldestReadyAtMs,
    }));
}

/** Listed until the latest dropped id would have expired, because repeating its request stores a job until then. */
function droppedRequestIds({ droppedRequestIds: dropped, nowMs }: AttentionFacts): AttentionFact[] {
  if (dropped === undefined || nowMs >= dropped.latestAtMs - dropped.latestAgeMs + dropped.bounds.ageMs) return [];
  return [{ kind: 'droppedRequestIds', dropped }];
}

/** One item for all of them, because a stopped scheduler makes every schedule overdue. */
function schedulesThatAre(warning: ScheduleWarning['kind'], { scheduleWarnings }: AttentionFacts): AttentionFact[] {
  const { schedules = [], relation = 'exact' } = scheduleWarnings ?? {};
  const affected = schedules.filter(({ warnings }) => warnings.some(({ kind }) => kind === warning));
  if (affected[0] === undefined) return [];
  const { queue, key } = affected[0];
  return [{ kind: `${warning}Schedules`, schedules: { value: affected.length, relation }, first: { queue, key } }];
}

function pausedQueues({ queues }: AttentionFacts): AttentionFact[] {
  return queues.flatMap(({ name, paused }): AttentionFact[] =>
    paused === undefined ? [] : [{ kind: 'pausedQueue', queue: name, paused }],
  );
}

function recentExpiries({ expiries, nowMs }: AttentionFacts): AttentionFact[] {
  // Internal queues are skipped, as on the leases page that this item links to.
  const recent = expiries.filter(({ queue, atMs }) => !isInternalQueue(queue) && nowMs - atMs < HOUR_MS);
  const [latest] = recent;
  return latest === undefined ? [] : [{ kind: 'leaseExpiries', expiries: recent.length, latestAtMs: latest.atMs }];
}

function reopenings({ health: { reopened } }: AttentionFacts): AttentionFact[] {
  return reopened === 0 ? [] : [{ kind: 'reopened', times: reopened }];
}

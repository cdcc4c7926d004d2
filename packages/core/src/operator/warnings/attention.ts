import type {
  AttentionFact,
  AttentionItem,
  DeadGroup,
  DroppedRequestIds,
  LeaseExpiry,
  ScheduleWarning,
  StoreHealth,
  WorkerSummary,
} from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/rules';
import { isSilent } from '../../worker/present-workers.js';
import type { ScheduleWarnings } from '../views/schedule-reader.js';
import {
  failingSchedules,
  failureRates,
  isStalled,
  lowDisk,
  pausedGroups,
  recentCrashes,
  slowSyncs,
  type ThresholdFacts,
} from './threshold-rules.js';
import { isForgotten, threshold } from './thresholds.js';

/** The store data from which attention items are derived. */
export interface AttentionFacts extends ThresholdFacts {
  readonly health: StoreHealth;
  readonly expiries: readonly LeaseExpiry[];
  readonly workers: readonly WorkerSummary[];
  /** Only groups whose last job died within `NEW_ERROR_MS`. */
  readonly groups: readonly DeadGroup[];
  readonly droppedRequestIds?: DroppedRequestIds | undefined;
  readonly scheduleWarnings?: ScheduleWarnings;
  readonly progress?: readonly AttentionFact[];
  readonly failingTasks?: readonly AttentionFact[];
  /** The items for ordered groups that dead jobs hold. */
  readonly heldGroups?: readonly AttentionFact[];
  /** The idle queues that only their limits keep from running. */
  readonly heldQueues?: ReadonlySet<string>;
}

/** An error is a warning for this long after a job died from it. */
export const NEW_ERROR_MS = 900_000;
export const RECENT_EXPIRY_MS = 3_600_000;

/** Lists the problems that need attention, most severe first. */
export function attentionOf(facts: AttentionFacts): AttentionItem[] {
  return [
    ...items('danger', storeTroubles(facts)),
    ...items('danger', facts.failingTasks ?? []),
    ...items('danger', lowDisk(facts)),
    ...items('danger', failureRates(facts)),
    ...items('danger', newErrors(facts)),
    ...items('danger', facts.heldGroups ?? []),
    ...items('danger', deadJobs(facts)),
    ...items('danger', silentWorkers(facts)),
    ...items('danger', idleQueues(facts)),
    ...items('danger', stalls(facts)),
    ...items('danger', recentCrashes(facts)),
    ...items('danger', slowSyncs(facts)),
    ...items('danger', failingSchedules(facts)),
    ...items('danger', schedulesThatAre('overdue', facts)),
    ...items('danger', droppedRequestIds(facts)),
    ...items('caution', schedulesThatAre('skipping', facts)),
    ...items('caution', schedulesThatAre('undeclared', facts)),
    ...items('caution', pausedQueues(facts)),
    ...items('caution', pausedGroups(facts)),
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

/** The deaths of dependants add nothing to that of their cause. */
function newErrors({ groups }: AttentionFacts): AttentionFact[] {
  return groups
    .filter(({ errorClass }) => errorClass !== 'DependencyDead')
    .map(({ fingerprint, errorClass, message, count, firstDeadAtMs, lastDeadAtMs, queues, names }) => ({
      kind: 'newError',
      error: { fingerprint, errorClass, message, count, firstDeadAtMs, lastDeadAtMs, queues, names },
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
    .filter((worker) => worker.busy > 0 && isSilent(worker, nowMs))
    .map(({ name, busy, lastSeenAtMs }) => ({ kind: 'silentWorker', worker: name, busy, lastSeenAtMs }));
}

function idleQueues(facts: AttentionFacts): AttentionFact[] {
  const { queues, heldQueues, nowMs } = facts;
  return queues
    .filter((queue) => isStalled(queue, nowMs) && !heldQueues?.has(queue.name))
    .filter(({ name, oldestReadyAtMs = nowMs }) => nowMs - oldestReadyAtMs >= threshold(facts, 'idleMs', name))
    .map(({ name, counts, oldestReadyAtMs = nowMs }) => ({
      kind: 'nobodyWorks',
      queue: name,
      ready: counts.ready,
      oldestReadyAtMs,
    }));
}

/** A backlog is left out if another item already explains it. */
function stalls(facts: AttentionFacts): AttentionFact[] {
  const { progress = [], heldGroups = [] } = facts;
  const explained = new Set([...idleQueues(facts), ...heldGroups].map((fact) => 'queue' in fact && fact.queue));
  return progress.filter((fact) => fact.kind !== 'oldBacklog' || !explained.has(fact.queue));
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

function pausedQueues(facts: AttentionFacts): AttentionFact[] {
  return facts.queues.flatMap(({ name: queue, paused }): AttentionFact[] => {
    if (paused === undefined) return [];
    return [{ kind: 'pausedQueue', queue, paused, ...(isForgotten(facts, queue, paused) && { forgotten: true }) }];
  });
}

function recentExpiries(facts: AttentionFacts): AttentionFact[] {
  const { expiries, nowMs } = facts;
  // Internal queues are skipped, as on the leases page that this item links to.
  const recent = expiries.filter(({ queue, atMs }) => !isInternalQueue(queue) && nowMs - atMs < RECENT_EXPIRY_MS);
  const counts = new Map<string, number>();
  for (const { queue } of recent) counts.set(queue, (counts.get(queue) ?? 0) + 1);
  if ([...counts].every(([queue, count]) => count < threshold(facts, 'leaseExpiries', queue))) return [];
  return [{ kind: 'leaseExpiries', expiries: recent.length, latestAtMs: recent[0]!.atMs }];
}

function reopenings({ health: { reopened } }: AttentionFacts): AttentionFact[] {
  return reopened === 0 ? [] : [{ kind: 'reopened', times: reopened }];
}

import type {
  AlertThresholds,
  Clock,
  JobFilter,
  JobRow,
  JobStore,
  LeaseExpiry,
  LeaseRow,
  QueueSummary,
  QueueThroughput,
  Retention,
  StorageReport,
  StoreMetrics,
  WorkerSummary,
} from '@holdfast/contract';
import { knownWorkers, logReport, retentionOf, STORE_LIMITS, storeView } from '@holdfast/contract/internal';
import { holdingQueues } from '../../flows/retention/dead-members.js';
import { readLeaseExpiries } from '../../history/incidents/incident-table.js';
import { type RecentWork, readRecentWork, type Tally, tallyKey } from '../../history/recent-work.js';
import { HOUR_MS } from '../../history/slots.js';
import { hasDueJobs, isPresent } from '../../worker/present-workers.js';
import type { ErrorGroups } from '../redaction/error-groups.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import type { Redaction } from '../redaction/redaction.js';
import type { FlowReader } from '../views/flow-reader.js';
import type { LimitReader } from '../views/limit-reader.js';
import type { QueueSnapshots } from '../views/queue-snapshots.js';
import type { FailingSchedule, ScheduleReader, ScheduleWarnings } from '../views/schedule-reader.js';
import { visibleWorkers } from '../views/visible-queues.js';
import type { OpenAlert } from './finding.js';
import { ITEMS_PER_KIND_MAX, RECENT_MS } from './thresholds.js';

/** Longer than the interval between server-sent events, so their snapshots are reused while a dashboard is open. */
const SNAPSHOT_MAX_AGE_MS = 1500;
/** The longest delay with which a worker stores its recent work. */
export const RECORDING_LAG_MS = 40_000;
/** A search for evidence reads only this many of the newest jobs. */
export const SCAN_MAX = 1000;

export interface Sources {
  readonly store: JobStore;
  readonly views: {
    readonly queues: QueueSnapshots;
    readonly errors: ErrorGroups;
    readonly flows: FlowReader;
    readonly limits: LimitReader;
    readonly schedules: ScheduleReader;
  };
  readonly redaction: Redaction;
  readonly redacted: RedactedJobs;
  /** The name under which this process publishes its failing tasks. */
  readonly processName: string;
  readonly thresholds: AlertThresholds | undefined;
  readonly clock: Pick<Clock, 'now' | 'monotonicMs'>;
}

/** What several rules need. It is read once for each check. */
export interface Facts extends Sources {
  readonly nowMs: number;
  readonly openAlerts: readonly OpenAlert[];
  readonly queues: readonly QueueSummary[];
  /** `undefined` if the store does not track workers. */
  readonly workers: readonly WorkerSummary[] | undefined;
  /** The number of queues with due jobs if no worker at all is running, and otherwise 0. */
  readonly abandonedQueues: number;
  /** The queues that have dead jobs, and whose ordered groups wait for those. */
  readonly holdingQueues: ReadonlySet<string>;
  readonly work: ReadonlyMap<string, RecentWork>;
  readonly leases: readonly LeaseRow[];
  /** The lease expiries of the last hour, newest first. */
  readonly expiries: readonly LeaseExpiry[];
  /** The same for the leases that ended with their process, which only a log can distinguish. */
  readonly interruptions: readonly LeaseExpiry[];
  readonly errors: Awaited<ReturnType<ErrorGroups['recent']>>;
  readonly metrics: StoreMetrics;
  readonly log: StorageReport | undefined;
  readonly retention: Retention | undefined;
  readonly scheduleWarnings: ScheduleWarnings;
  readonly failingSchedules: readonly FailingSchedule[];
}

export async function readFacts(sources: Sources, openAlerts: readonly OpenAlert[]): Promise<Facts> {
  const { store, views, clock } = sources;
  const nowMs = clock.now();
  const { queues } = (await views.queues.shared(SNAPSHOT_MAX_AGE_MS)).shown;
  const names = queues.map(({ name }) => name);
  const lastHour = { fromMs: nowMs - HOUR_MS };
  const workers = await knownWorkers(store).then((all) => all && visibleWorkers(all));
  const log = await logReport(store);
  const withDeadJobs = queues.filter(({ counts }) => counts.dead > 0).map(({ name }) => name);
  const isAbandoned = workers?.every((worker) => !isPresent(worker, nowMs));
  return {
    ...sources,
    // The explanation of each job asks for these again.
    store: storeView(store, {
      queues: async (wanted = names) => queues.filter(({ name }) => wanted.includes(name)),
      workers: async () => workers ?? [],
      ...(log && { storage: async () => log }),
    }),
    workers,
    abandonedQueues: isAbandoned ? queues.filter(hasDueJobs).length : 0,
    holdingQueues: withDeadJobs.length > 0 ? await holdingQueues(store, withDeadJobs) : new Set(),
    nowMs,
    openAlerts,
    queues,
    work: await readRecentWork(store, names),
    leases: queues.some(({ counts }) => counts.leased > 0) ? await store.leases(STORE_LIMITS.settleItemsMax) : [],
    expiries: await readLeaseExpiries(store, lastHour),
    interruptions:
      store.capabilities.kind === 'log' ? await readLeaseExpiries(store, lastHour, 'leaseInterrupted') : [],
    errors: await views.errors.recent(nowMs - RECENT_MS, ITEMS_PER_KIND_MAX),
    metrics: await store.metrics(),
    log,
    retention: await store.retentionInForce(),
    scheduleWarnings: await views.schedules.warnings(),
    failingSchedules: await views.schedules.failing(),
  };
}

/** Oldest first. */
export function leasesOf({ leases }: Facts, queue: string): LeaseRow[] {
  return leases.filter((lease) => lease.queue === queue).sort((one, other) => one.leasedAtMs - other.leasedAtMs);
}

/** A queue, one of its job names, or one step of that name. */
export type Scope = { readonly queue: string } & Pick<Tally, 'name' | 'step'>;

export function findTally(tallies: readonly Tally[] | undefined, { name, step }: Scope): Tally | undefined {
  return tallies?.find((tally) => tally.name === name && tallyKey(name, tally.step) === tallyKey(name, step));
}

export async function newestJobs(
  { store }: Facts,
  { queue, name }: Scope,
  filter: JobFilter,
  limit: number = STORE_LIMITS.pageRowsMax,
): Promise<readonly JobRow[]> {
  return (await store.browse({ queue, ...(name && { name }), ...filter }, { limit, scanMax: SCAN_MAX })).rows;
}

/** Workers that record no history leave only their retained jobs, or failing that the queue's counters. */
export async function hasSucceededSince(facts: Facts, scope: Scope, sinceMs: number): Promise<boolean> {
  const tally = findTally(facts.work.get(scope.queue)?.tallies, scope);
  if ((tally?.succeededAtMs ?? 0) > sinceMs) return true;
  const summary = facts.queues.find(({ name }) => name === scope.queue);
  if (summary === undefined || (tally && scope.step !== undefined)) return false;
  if (summary.counts.completed === 0) return !tally && countSince(summary.throughput, 'completed', sinceMs) > 0;
  return (await newestJobs(facts, scope, { state: 'completed', updatedFromMs: Math.floor(sinceMs) + 1 }, 1)).length > 0;
}

export function countSince(
  throughput: QueueThroughput,
  counter: 'enqueued' | 'completed' | 'failed',
  fromMs: number,
): number {
  const first = Math.max(0, Math.ceil((fromMs - throughput.fromMs) / throughput.stepMs));
  return throughput[counter].slice(first).reduce((sum, count) => sum + count, 0);
}

/** How long retention keeps the newest dead job of a queue. */
export function deadJobsKeptMs({ retention }: Facts, queue = ''): number {
  const bounds = retention && retentionOf(retention, queue).dead;
  return bounds?.count === 0 || bounds?.bytes === 0 ? 0 : (bounds?.ageMs ?? Number.POSITIVE_INFINITY);
}

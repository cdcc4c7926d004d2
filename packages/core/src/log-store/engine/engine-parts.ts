import type { JobId } from '@holdfast/contract';
import { LIMITS } from '../bounds.js';
import { storeTag } from '../identity.js';
import type { SegmentedLog } from '../log/segmented-log.js';
import type { JobTable } from '../state/jobs/job-table.js';
import { ActionWriter } from './actions/action-writer.js';
import { Actions } from './actions/actions.js';
import { EndWriter } from './actions/end-writer.js';
import { Pauses } from './actions/pauses.js';
import { type CommitOptions, Commits } from './commit/commits.js';
import { FormatUpgrade } from './commit/format-upgrade.js';
import { Compaction, STEP_JOBS } from './compaction/compaction.js';
import { DiskBudget } from './disk-space/disk-budget.js';
import { PostponedJobs } from './disk-space/postponed-jobs.js';
import type { EngineLeaseRef } from './engine-calls.js';
import type { EngineOptions } from './engine-options.js';
import { Enqueues } from './enqueue/enqueues.js';
import { manyNamesCheck } from './enqueue/many-names.js';
import { ShapeCache } from './enqueue/shape-cache.js';
import { Decisions } from './entries/decisions.js';
import { Entries } from './entries/entries.js';
import { type NoticeParts, Notices } from './entries/notices.js';
import { EndWaits } from './events/end-waits.js';
import { type EventParts, Events } from './events/events.js';
import { Claims } from './leases/claims.js';
import { LeaseExpirer } from './leases/lease-expiry.js';
import { Notes } from './leases/notes.js';
import { Settling } from './leases/settling.js';
import { Tokens } from './leases/tokens.js';
import { WorkerRegistry } from './leases/worker-registry.js';
import { Admission } from './limits/admission.js';
import { Holds } from './limits/holds.js';
import { UsageWriter, type UsageWriterParts } from './limits/usage-writer.js';
import { Metrics } from './metrics/metrics.js';
import { Payloads } from './payloads/payloads.js';
import { JobReader } from './queries/job-reader.js';
import { JobSearch } from './queries/job-search.js';
import type { ReplayedTables } from './recovery/replayed-tables.js';
import { ExpiredJobs } from './retention/expired-jobs.js';
import { RetainedJobs } from './retention/retained-jobs.js';
import { Receipts } from './sessions/receipts.js';
import { Snapshots } from './snapshots.js';
import { nextWallMs } from './wall-clock-deadlines.js';

export type EngineParts = ReturnType<typeof makeEngineParts>;

/** Creates the components of an engine and wires them together. */
export function makeEngineParts(
  options: EngineOptions,
  { table, sessions, lostLeases }: ReplayedTables,
  log: SegmentedLog,
  synced: CommitOptions['synced'],
) {
  const { clock, random, compactionStepJobs: stepJobs = STEP_JOBS } = options;
  const tag = storeTag(log.storeId);
  const metrics = new Metrics();
  const commits = new Commits({ log, clock, metrics, synced, ...tableReaders(table) });
  const payloads = new Payloads(table, log, LIMITS.payloadCacheBytes);
  const checkNames = manyNamesCheck(table.shapes, (found) => options.onManyNames?.(found));
  const shapes = new ShapeCache(table.shapes, checkNames);
  const workers = new WorkerRegistry(clock, table.leases);
  const diskBudget = new DiskBudget(table, log);
  const { usageWriter, admission, holds } = makeLimitParts({ table, log, commits, diskBudget, clock });
  const { onLeasesDue, onLeasesCancelled, ...entryListeners } = listenersOf(options);
  const entryParts = { table, log, commits, versions: new Tokens(log.epoch), ...entryListeners };
  const ending = makeEndingParts({ ...entryParts, payloads, diskBudget, clock, storeTag: tag }, log.epoch, metrics);
  const { events } = ending;
  const postponed = new PostponedJobs({ table, payloads, diskBudget, clock, storeTag: tag });
  const enqueues = new Enqueues({ table, log, commits, payloads, events, shapes, metrics, clock, diskBudget });
  const settlingParts = { ...ending, log, diskBudget, postponed, enqueues, holds, usageWriter, workers, random };
  const settling = new Settling({ ...settlingParts, lostLeases });
  const reads = new JobReader({ table, log, payloads, clock, storeTag: tag });
  const search = new JobSearch({ table, log, reads, clock, storeTag: tag });
  const pauses = new Pauses({ table, commits, diskBudget, events, clock });
  const receipts = new Receipts({ table, sessions, commits });
  const expired = new ExpiredJobs(ending);
  const leasing = { tokens: new Tokens(log.epoch), pauses, expired, postponed, workers, admission, usageWriter };
  const actionWriter = new ActionWriter({ ...ending, onLeasesCancelled });
  const writing = { ...ending, log, diskBudget, actionWriter };
  return {
    ...ending,
    log,
    payloads,
    settling,
    lostLeases,
    postponed,
    pauses,
    admission,
    holds,
    sessions,
    receipts,
    notes: new Notes({ table, commits, settling, clock, log }),
    enqueues,
    entries: new Entries({ ...writing, ...entryParts, enqueues, postponed, decisions: new Decisions(writing) }),
    workers,
    search,
    actions: new Actions({ ...writing, search, endWriter: new EndWriter({ ...writing, ...leasing, settling }) }),
    claims: new Claims({ table, commits, payloads, shapes, settling, metrics, clock, diskBudget, ...leasing }),
    expiries: new LeaseExpirer({ ...ending, settling, onLeasesDue, renewedAgoMs: options.renewedAgoMs }),
    retained: new RetainedJobs({ table, commits, clock, diskBudget }),
    reads,
    compaction: new Compaction({ table, log, commits, diskBudget, receipts, usageWriter, postponed, clock, stepJobs }),
    snapshots: new Snapshots({ log, commits, diskBudget, clock }),
    upgrade: new FormatUpgrade({ log, commits, clock }, options),
  };
}

function listenersOf(options: EngineOptions) {
  return {
    onLeasesDue: () => options.onLeasesDue(),
    onLeasesCancelled: (leases: readonly EngineLeaseRef[]) => options.onLeasesCancelled?.(leases),
    onEntriesChanged: (namespaces: readonly string[]) => options.onEntriesChanged?.(namespaces),
    onDeathUnreported: (id: JobId) => options.onDeathUnreported?.(id),
  };
}

/** The components that are notified when a job ends, and what else is needed to end one. */
function makeEndingParts(parts: NoticeParts & Omit<EventParts, 'epoch'>, epoch: number, metrics: Metrics) {
  const { table, commits, clock, storeTag: tag } = parts;
  const listeners = { events: new Events({ ...parts, epoch }), ends: new EndWaits(parts), notices: new Notices(parts) };
  return { table, commits, clock, storeTag: tag, metrics, ...listeners };
}

function makeLimitParts(parts: UsageWriterParts) {
  const usageWriter = new UsageWriter(parts);
  return {
    usageWriter,
    admission: new Admission({ ...parts, usageWriter }),
    holds: new Holds({ ...parts, usageWriter }),
  };
}

/** Monotonic time at which any component next has work to do. A closing engine leaves the disk as it is. */
export function nextWorkMs(parts: EngineParts, isOpen: boolean): number {
  const { table, log, clock, compaction, commits, expiries, claims, admission, actions, snapshots, events } = parts;
  const upkeepMs = isOpen
    ? Math.min(compaction.nextMs(), log.space.nextMs(), parts.upgrade.nextMs())
    : Number.POSITIVE_INFINITY;
  const jobsMs = Math.min(commits.nextMs(), expiries.nextMs(), claims.nextMs(), parts.postponed.nextMs());
  const callsMs = Math.min(jobsMs, actions.nextMs(), snapshots.nextMs(), events.nextMs());
  return Math.min(callsMs, upkeepMs, nextWallMs(table, clock, admission.timers.nextMs));
}

/** What group commit needs to know about the jobs. */
function tableReaders(table: JobTable): Pick<CommitOptions, 'nextId' | 'rankFloorMs' | 'anyLeased'> {
  return { nextId: () => table.nextId, rankFloorMs: () => table.ranks.floorMs, anyLeased: () => table.leases.size > 0 };
}

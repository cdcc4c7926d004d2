import type {
  Clock,
  DeadGroupFilter,
  DeadGroupPage,
  DeadGroupQuery,
  GroupPage,
  GroupsRequest,
  HistogramSeries,
  HistogramsRequest,
  JobDetail,
  JobFilter,
  JobRow,
  JobState,
  LastAttempt,
  LeaseExpiry,
  LeaseRow,
  LimitScope,
  Page,
  PageRequest,
  QueueSummary,
  Retention,
  StoreMetrics,
  UsageReport,
  WorkerSummary,
} from '@holdfast/contract';
import type { RecordSource } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { EnginePlan, PlanPart } from '../engine-calls.js';
import type { LostLeases } from '../leases/lost-leases.js';
import type { Metrics } from '../metrics/metrics.js';
import { deadGroupList } from './dead-group-list.js';
import type { JobReader } from './job-reader.js';
import type { JobSearch } from './job-search.js';
import { listGroups, readUsage } from './limit-queries.js';

export interface QuerySources {
  readonly table: JobTable;
  readonly log: RecordSource;
  readonly reads: JobReader;
  readonly search: JobSearch;
  readonly workers: { list(): WorkerSummary[] };
  readonly lostLeases: LostLeases;
  readonly metrics: Metrics;
  readonly clock: Clock;
  readonly storeTag: string;
}

/** The queries that the engine and the read-only view have in common. */
export abstract class EngineQueries {
  /** Called at the start of every query. Throws if queries cannot be served. */
  protected abstract sources(): QuerySources;

  /** Returns up to `limit` queues whose names sort after `after`, in name order. */
  queues(after = '', limit = Number.POSITIVE_INFINITY): QueueSummary[] {
    return this.sources().reads.queues(after, limit);
  }

  /** Returns the named queues that exist, in the given order. */
  namedQueues(names: readonly string[]): QueueSummary[] {
    return this.sources().reads.namedQueues(names);
  }

  /** @throws LogCorruptError if a record of the job is corrupt */
  job(id: string): JobDetail | undefined {
    return this.sources().reads.job(id);
  }

  lastAttempts(ids: readonly string[]): LastAttempt[] {
    return this.sources().search.lastAttempts(ids);
  }

  jobNames({ queue }: JobFilter): string[] {
    return this.sources().search.jobNames(queue);
  }

  keyHolder(queue: string, key: string): string | undefined {
    return this.sources().reads.keyHolder(queue, key);
  }

  retentionInForce(): Retention {
    return this.sources().table.shapes.retention;
  }

  jobStates(ids: readonly string[]): (JobState | 'missing')[] {
    const { reads } = this.sources();
    return ids.map((id) => reads.state(id));
  }

  /** @throws CursorInvalidError */
  browse(filter: JobFilter, page: PageRequest): Page<JobRow> {
    return this.sources().search.browse(filter, page);
  }

  /** @throws InvalidArgumentError, CursorInvalidError */
  plan(plan: EnginePlan): PlanPart {
    return this.sources().search.plan(plan);
  }

  /** @throws CursorInvalidError */
  deadGroups(filter: DeadGroupFilter, page: PageRequest): DeadGroupPage {
    return this.findDeadGroups({ ...filter, ...page });
  }

  findDeadGroups(query: DeadGroupQuery): DeadGroupPage {
    const { table, storeTag } = this.sources();
    return deadGroupList(table, storeTag, query);
  }

  limitUsage(scopes: readonly LimitScope[]): UsageReport {
    const sources = this.sources();
    return readUsage(sources, scopes, sources.clock.now());
  }

  groups(request: GroupsRequest): GroupPage {
    return listGroups(this.sources(), request);
  }

  workers(): WorkerSummary[] {
    return this.sources().workers.list();
  }

  leases(limit: number): LeaseRow[] {
    return this.sources().reads.leases(limit);
  }

  leaseExpiries(): LeaseExpiry[] {
    const { lostLeases, storeTag } = this.sources();
    return lostLeases.expired(storeTag);
  }

  metrics(): StoreMetrics {
    const { table, metrics, clock } = this.sources();
    const { dropped } = table.requests;
    return { ...metrics.read(clock.now()), ...(dropped && { droppedRequestIds: dropped }) };
  }

  histograms(request: HistogramsRequest): HistogramSeries {
    const { metrics, clock } = this.sources();
    return metrics.histograms(request, clock.now());
  }
}

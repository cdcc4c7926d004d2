import {
  type Clock,
  type DeadGroupFilter,
  type DeadGroupPage,
  type HistogramSeries,
  type HistogramsRequest,
  type JobDetail,
  type JobFilter,
  type JobRow,
  type LeaseExpiry,
  type LeaseRow,
  type Page,
  type PageRequest,
  type QueueSummary,
  type StorageReport,
  type StoreMetrics,
  StoreOpenError,
  StoreReadOnlyError,
  type WorkerSummary,
} from '@holdfast/contract';
import { storeTag } from '../identity.js';
import { FrozenLog, type FrozenLogOptions } from '../log/frozen-log.js';
import { JobTable } from '../state/jobs/job-table.js';
import type { Cancellable, Done, EnginePlan, PlanPart } from './engine-calls.js';
import type { LogEngine } from './log-engine.js';
import { Metrics } from './metrics/metrics.js';
import { Payloads } from './payloads/payloads.js';
import { deadGroupList } from './queries/dead-group-list.js';
import { JobReader } from './queries/job-reader.js';
import { JobSearch } from './queries/job-search.js';
import { finishReplay } from './recovery/finish-replay.js';
import { withLive } from './recovery/recovery-report.js';
import { Replay } from './recovery/replay.js';
import { letTimePass } from './wall-clock-deadlines.js';

export interface LogViewOptions extends Omit<FrozenLogOptions, 'monotonicMs'> {
  readonly clock: Clock;
  readonly retention: ConstructorParameters<typeof JobTable>[0];
  /** See `EngineOptions.keySeed`. */
  readonly keySeed?: number;
  /** Set when rereading: the open fails unless the directory holds the store with this tag. */
  readonly previousStoreTag?: string | undefined;
}

const NOTHING_WAITS: Cancellable = { cancel: () => {} };

/**
 * Serves the engine's queries from a replayed log, without writing and without timers. Changes that depend only on the
 * clock still happen: jobs become due and pauses end.
 */
export class LogView implements Pick<LogEngine, keyof LogEngine> {
  /**
   * Replays the log. Synchronous.
   * @throws LogCorruptError, LogVersionError, StoreOpenError
   */
  static open(options: LogViewOptions): LogView {
    const { clock, directory, fileSystem, previousStoreTag, retention } = options;
    const table = new JobTable(retention, options.keySeed);
    const log = FrozenLog.read({ directory, fileSystem, monotonicMs: () => clock.monotonicMs() }, new Replay(table));
    if (previousStoreTag !== undefined && storeTag(log.storeId) !== previousStoreTag) {
      throw new StoreOpenError(directory, 'it now holds a different store. Restart to view that store.');
    }
    finishReplay(table, log.idFloor, clock.now());
    return new LogView(options, table, log);
  }

  readonly storeTag: string;
  readonly full: string | undefined = undefined;
  readonly #options: LogViewOptions;
  readonly #table: JobTable;
  readonly #log: FrozenLog;
  readonly #reads: JobReader;
  readonly #search: JobSearch;
  readonly #readAtMs: number;
  #results: (() => void)[] = [];

  private constructor(options: LogViewOptions, table: JobTable, log: FrozenLog) {
    const { clock } = options;
    this.#options = options;
    this.#table = table;
    this.#log = log;
    this.storeTag = storeTag(log.storeId);
    this.#readAtMs = clock.now();
    const payloads = new Payloads(table, log, 0);
    const parts = { table, log, payloads, clock, storeTag: this.storeTag };
    this.#reads = new JobReader(parts);
    this.#search = new JobSearch({ ...parts, reads: this.#reads });
    this.#estimateLeaseDeadlines();
  }

  queues(after = '', limit = Number.POSITIVE_INFINITY): QueueSummary[] {
    this.#letTimePass();
    return this.#reads.queues(after, limit);
  }

  namedQueues(names: readonly string[]): QueueSummary[] {
    this.#letTimePass();
    return this.#reads.namedQueues(names);
  }

  job(id: string): JobDetail | undefined {
    this.#letTimePass();
    return this.#reads.job(id);
  }

  browse(filter: JobFilter, page: PageRequest): Page<JobRow> {
    this.#letTimePass();
    return this.#search.browse(filter, page);
  }

  plan(plan: EnginePlan): PlanPart {
    this.#letTimePass();
    return this.#search.plan(plan);
  }

  deadGroups(filter: DeadGroupFilter, page: PageRequest): DeadGroupPage {
    return deadGroupList(this.#table, this.storeTag, filter, page);
  }

  leases(limit: number): LeaseRow[] {
    return this.#reads.leases(limit);
  }

  /** Who claims, and what the engine measures, only the memory of the owner knows. */
  workers(): WorkerSummary[] {
    return [];
  }

  leaseExpiries(): LeaseExpiry[] {
    return [];
  }

  metrics(): StoreMetrics {
    return new Metrics().read(this.#options.clock.now());
  }

  histograms(request: HistogramsRequest): HistogramSeries {
    return new Metrics().histograms(request, this.#options.clock.now());
  }

  storage(): StorageReport {
    const segments = this.#log.segments().map((segment) => withLive(segment, this.#table.kept));
    return {
      kind: 'log',
      location: this.#options.directory,
      storeId: Buffer.from(this.#log.storeId).toString('hex'),
      segments,
      bytes: segments.reduce((sum, { bytes }) => sum + bytes, 0),
      durableSeq: String(this.#log.durableSeq),
      recovery: this.#log.reading(this.#readAtMs),
    };
  }

  enqueue(_jobs: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  claim(_request: unknown, done: Done<never>): Cancellable {
    this.#reject(done);
    return NOTHING_WAITS;
  }

  ack(_items: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  fail(_items: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  release(_items: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  extend(_items: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  note(_items: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  act(_act: unknown, _selection: unknown, _by: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  clone(_clone: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  pause(_pause: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  resume(_resume: unknown, done: Done<never>): void {
    this.#reject(done);
  }

  events(_request: unknown, done: Done<never>): Cancellable {
    this.#reject(done);
    return NOTHING_WAITS;
  }

  waitForEnd(_wait: unknown, done: Done<never>): Cancellable {
    this.#reject(done);
    return NOTHING_WAITS;
  }

  snapshot(_directory: string, done: Done<never>): void {
    this.#reject(done);
  }

  /** Leases end by what the owner writes. */
  expireLeases(): void {}

  /** A view has no timer. */
  catchUp(): void {}

  endTurn(): void {
    for (const result of this.#results.splice(0)) result();
  }

  close(done: () => void): void {
    this.#results.push(done);
  }

  #reject(done: Done<never>): void {
    this.#results.push(() => done(new StoreReadOnlyError(), undefined));
  }

  #letTimePass(): void {
    letTimePass(this.#table, this.#options.clock.now());
  }

  /** Extensions are not logged, so each deadline is computed from the start of its lease. */
  #estimateLeaseDeadlines(): void {
    const { leases } = this.#table;
    const { clock } = this.#options;
    const fromWallMs = clock.monotonicMs() - clock.now();
    const live = [...leases.all()];
    for (const lease of live) leases.endAt(lease, fromWallMs + leases.leasedAtMs[lease]! + leases.leaseMs[lease]!);
  }
}

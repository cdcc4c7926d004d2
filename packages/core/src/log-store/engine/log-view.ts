import {
  type Clock,
  type EntryPage,
  type EntryQuery,
  type StorageReport,
  StoreOpenError,
  StoreReadOnlyError,
} from '@holdfast/contract';
import { storeTag } from '../identity.js';
import { FrozenLog, type FrozenLogOptions } from '../log/frozen-log.js';
import type { JobTable } from '../state/jobs/job-table.js';
import type { Cancellable, Done } from './engine-calls.js';
import { readEntries } from './entries/entry-page.js';
import { Metrics } from './metrics/metrics.js';
import { Payloads } from './payloads/payloads.js';
import { EngineQueries, type QuerySources } from './queries/engine-queries.js';
import { JobReader } from './queries/job-reader.js';
import { JobSearch } from './queries/job-search.js';
import { finishReplay } from './recovery/finish-replay.js';
import { withLive } from './recovery/recovery-report.js';
import { ReplayedTables, type TableOptions } from './recovery/replayed-tables.js';
import { letTimePass } from './wall-clock-deadlines.js';

export interface LogViewOptions extends Omit<FrozenLogOptions, 'monotonicMs'>, TableOptions {
  readonly clock: Clock;
  /** Set when rereading: the open fails unless the directory holds the store with this tag. */
  readonly previousStoreTag?: string | undefined;
}

/**
 * Serves the engine's queries from a replayed log, without writing and without timers. Changes that depend only on the
 * clock still happen: jobs become due and pauses end.
 */
export class LogView extends EngineQueries {
  /**
   * Replays the log. Synchronous.
   * @throws LogCorruptError, LogVersionError, StoreOpenError
   */
  static open(options: LogViewOptions): LogView {
    const { clock, directory, fileSystem, previousStoreTag } = options;
    const tables = new ReplayedTables(options);
    const log = FrozenLog.read({ directory, fileSystem, monotonicMs: () => clock.monotonicMs() }, tables.begin());
    if (previousStoreTag !== undefined && storeTag(log.storeId) !== previousStoreTag) {
      throw new StoreOpenError(directory, 'it now holds a different store. Restart to view that store.');
    }
    finishReplay(tables.table, log.idFloor, clock.now());
    return new LogView(options, tables, log);
  }

  readonly readOnly = true;
  readonly storeTag: string;
  readonly full: string | undefined = undefined;
  readonly #options: LogViewOptions;
  readonly #table: JobTable;
  readonly #log: FrozenLog;
  readonly #sources: QuerySources;
  readonly #readAtMs: number;
  readonly #callbacks: (() => void)[] = [];

  private constructor(options: LogViewOptions, { table, lostLeases }: ReplayedTables, log: FrozenLog) {
    super();
    const { clock } = options;
    this.#options = options;
    this.#table = table;
    this.#log = log;
    this.storeTag = storeTag(log.storeId);
    this.#readAtMs = clock.now();
    const payloads = new Payloads(table, log, 0);
    const parts = { table, log, payloads, clock, storeTag: this.storeTag };
    const reads = new JobReader(parts);
    this.#sources = {
      ...parts,
      reads,
      search: new JobSearch({ ...parts, reads }),
      lostLeases,
      // Workers and metrics exist only in the memory of the log's owner.
      workers: { list: () => [] },
      metrics: new Metrics(),
    };
    this.#estimateLeaseDeadlines();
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
      ...this.#sources.lostLeases.report(this.storeTag),
    };
  }

  entries(query: EntryQuery, _allowUnsynced: boolean, done: Done<EntryPage>): Cancellable {
    const outcome = readEntries(this.sources(), query);
    this.#callbacks.push(() => done(...outcome));
    return { cancel: () => {} };
  }

  events(_request: unknown, done: Done<never>): Cancellable {
    return this.#rejectWait(done);
  }

  waitForEnd(_wait: unknown, done: Done<never>): Cancellable {
    return this.#rejectWait(done);
  }

  compact(done: Done<never>): Cancellable {
    return this.#rejectWait(done);
  }

  /** Only the log's owner expires leases. */
  expireLeases(): void {}

  /** A view has no timer. */
  catchUp(): void {}

  endTurn(): void {
    for (const callback of this.#callbacks.splice(0)) callback();
  }

  close(done: () => void): void {
    this.#callbacks.push(done);
  }

  protected sources(): QuerySources {
    letTimePass(this.#table, this.#options.clock.now());
    return this.#sources;
  }

  /** A replayed log never changes, so a wait could never end. */
  #rejectWait(done: Done<never>): Cancellable {
    this.#callbacks.push(() => done(new StoreReadOnlyError(), undefined));
    return { cancel: () => {} };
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

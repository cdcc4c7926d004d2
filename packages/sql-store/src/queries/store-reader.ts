import type {
  JobDetail,
  JobFilter,
  JobId,
  JobRow,
  JobState,
  LastAttempt,
  LeaseExpiry,
  LeaseRow,
  Page,
  PageRequest,
  QueuePause,
  QueueSummary,
  StorageReport,
  StoreMetrics,
} from '@holdfast/contract';
import { deadJobsHold, STORE_LIMITS as LIMITS } from '@holdfast/contract/internal';
import { currentHolder } from '../enqueue/dedupe-plan.js';
import type { HeldKeys } from '../enqueue/held-keys.js';
import { locate } from '../leases/settlement.js';
import type { RulesCache } from '../limits/rules-cache.js';
import { THROUGHPUT_STEP_MS, THROUGHPUT_STEPS } from '../rows/counts.js';
import type { KeyRow } from '../rows/enqueue-rows.js';
import { type JobIds, NO_MATCH } from '../rows/job-ids.js';
import type { JobDetailRow, RowReader } from '../rows/job-rows.js';
import { markOf } from '../rows/marks.js';
import type { PauseRow, QueueRow } from '../rows/queue-rows.js';
import type { SqlDatabase, Statements } from '../statements.js';
import { inBatches, numbersToRead } from './batch-reads.js';
import { JobBrowser, type JobBrowserParts } from './job-browser.js';

/** Maintenance makes a due job ready sooner than this, even after its leader has gone. */
const OVERDUE_MS = 10_000;
/** Keeps a count from slowing the release of a burst. A view releases no jobs, so it counts all of them. */
const OVERDUE_COUNTED_MAX = 1000;

/** Runs the store's read-only queries. */
export class StoreReader {
  readonly browser: JobBrowser;
  readonly #database: SqlDatabase;
  readonly #jobIds: JobIds;
  readonly #rows: RowReader;
  readonly #queues: JobBrowserParts['queues'];
  readonly #rules: RulesCache;
  readonly #heldKeys: HeldKeys;
  readonly #overdueMax: number;

  constructor(parts: JobBrowserParts, rules: RulesCache, heldKeys: HeldKeys) {
    this.browser = new JobBrowser(parts);
    this.#database = parts.database;
    this.#jobIds = parts.jobIds;
    this.#rows = parts.rows;
    this.#queues = parts.queues;
    this.#rules = rules;
    this.#heldKeys = heldKeys;
    this.#overdueMax = parts.isView ? Number.MAX_SAFE_INTEGER : OVERDUE_COUNTED_MAX;
  }

  async job(id: string): Promise<JobDetail | undefined> {
    const number = this.#jobIds.number(id);
    if (number === NO_MATCH) return undefined;
    return (await this.#detailsOf(await this.#database.run('detail', [number])))[0];
  }

  async jobDetails(ids: readonly JobId[]): Promise<(JobDetail | undefined)[]> {
    const reads = this.#database.batchReads;
    if (ids.length === 0) return [];
    const numbers = ids.map((id) => this.#jobIds.number(id));
    const sizes = new Map((await reads.sizes(numbers)).map(({ number, bytes }) => [number, bytes]));
    const [batch = []] = inBatches(numbers.map((number) => ({ number, bytes: sizes.get(number) ?? null })));
    const existing = numbersToRead(batch);
    const rows = existing.length === 0 ? [] : await reads.details(existing);
    const jobs = new Map((await this.#detailsOf(rows)).map((job, index) => [rows[index]!.number, job]));
    return batch.map(({ number }) => jobs.get(number));
  }

  async #detailsOf(rows: readonly JobDetailRow[]): Promise<JobDetail[]> {
    const jobs = await this.#withRetention(rows.map((row) => this.#rows.detail(row)));
    const keys: KeyRow[] = [];
    for (const { queue, dedupe_key: key } of rows) {
      const queue_id = key === null ? undefined : (await this.#queues.scopeOf({ queue }))?.queueId;
      if (queue_id !== undefined) keys.push({ queue_id, key: key! });
    }
    const windows = keys.length === 0 ? [] : await this.#database.run('keyWindows', [keys]);
    const held = windows.filter(({ is_until_deleted, is_expired }) => is_until_deleted && !is_expired);
    const holders = new Set(held.map(({ number }) => number));
    return jobs.map((job, index) => (holders.has(rows[index]!.number) ? { ...job, hasBusinessKey: true } : job));
  }

  async keyHolder(queue: string, key: string): Promise<JobId | undefined> {
    const queue_id = (await this.#queues.scopeOf({ queue }))?.queueId;
    if (queue_id === undefined) return undefined;
    const { holders, windows } = await this.#heldKeys.read(this.#database, [{ queue_id, key }]);
    const holder = holders.find(({ group_position }) => markOf(group_position)) ?? currentHolder(holders) ?? windows[0];
    return holder && this.#jobIds.id(holder.number);
  }

  async jobStates(ids: readonly JobId[]): Promise<(JobState | 'missing')[]> {
    const jobs = ids.map((id) => ({ number: this.#jobIds.number(id) }));
    const located = await locate(this.#database, jobs);
    return jobs.map(({ number }) => located.get(number)?.state ?? 'missing');
  }

  async lastAttempts(ids: readonly JobId[]): Promise<LastAttempt[]> {
    const reads = this.#database.batchReads;
    const numbers = ids.map((id) => this.#jobIds.number(id));
    const rows = numbers.length === 0 ? [] : await reads.lastAttempts(numbers);
    const found = new Map(rows.map((row) => [row.number, row]));
    return numbers.map((number) => {
      const { duration_ms: durationMs = null, progress = null } = found.get(number) ?? {};
      return { ...(durationMs !== null && { durationMs }), ...(progress !== null && { progress }) };
    });
  }

  async jobNames(filter: JobFilter): Promise<string[]> {
    const scope = await this.#queues.scopeOf(filter);
    if (scope === undefined) return [];
    return ((await this.#database.batchReads.names(scope.queueId ?? null)) ?? []).map(({ name }) => name);
  }

  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    const found = await this.browser.browse(filter, page);
    return { ...found, rows: await this.#withRetention(found.rows) };
  }

  async queues(names: readonly string[] | undefined): Promise<QueueSummary[]> {
    if (names?.length === 0) return [];
    const rows = await this.#database.run('queues', [names ?? null]);
    const canBeDue = rows.some(({ scheduled, suspended = 0 }) => scheduled > suspended);
    const overdue = canBeDue ? await this.#overdueJobs() : undefined;
    return rows
      .map((row) => queueSummary(row, overdue?.get(row.id)))
      .sort((one, other) => (one.name < other.name ? -1 : 1));
  }

  /** By the id of their queue. */
  async #overdueJobs(): Promise<Map<number, QueueSummary['overdue']>> {
    const rows = await this.#database.run('overdueJobs', [OVERDUE_MS, this.#overdueMax]);
    const relation = rows.reduce((sum, { count }) => sum + count, 0) < this.#overdueMax ? 'exact' : 'atLeast';
    return new Map(rows.map((row) => [row.queue_id, { count: { value: row.count, relation }, sinceMs: row.since_ms }]));
  }

  async leases(limit: number): Promise<LeaseRow[]> {
    const rows = await this.#database.run('leases', [limit]);
    return rows.map((row) => this.#rows.lease(row));
  }

  async leaseExpiries(): Promise<LeaseExpiry[]> {
    const rows = await this.#database.run('leaseExpiries', [LIMITS.leaseExpiriesKept]);
    return rows.map((row) => this.#rows.expiry(row));
  }

  /** Lifetime totals of all processes. */
  async totals(): Promise<StoreMetrics['totals']> {
    const [row] = await this.#database.run('totals', []);
    return {
      enqueued: row?.total_enqueued ?? 0,
      claimed: row?.total_claimed ?? 0,
      completed: row?.total_completed ?? 0,
      failed: row?.total_failed ?? 0,
      dead: row?.total_dead ?? 0,
      leaseExpiries: row?.total_expired ?? 0,
      commits: 0,
      bytesWritten: 0,
    };
  }

  /** Removes `keptUntilMs` from the dead jobs that retention spares. */
  async #withRetention<Job extends JobRow>(jobs: readonly Job[]): Promise<readonly Job[]> {
    const mayHoldGroup = ({ state, group }: Job) => state === 'dead' && group !== undefined;
    if (!jobs.some(mayHoldGroup)) return jobs;
    const rules = await this.#rules.current();
    return jobs.map((job) => {
      const { keptUntilMs: _, ...spared } = job;
      return mayHoldGroup(job) && deadJobsHold(rules.groups(job.queue)) ? (spared as Job) : job;
    });
  }
}

export function pauseOf({ paused_since_ms, paused_until_ms, paused_actor, paused_reason }: PauseRow): QueuePause {
  return {
    sinceMs: paused_since_ms,
    ...(paused_until_ms === null ? {} : { untilMs: paused_until_ms }),
    actor: paused_actor,
    ...(paused_reason === null ? {} : { reason: paused_reason }),
  };
}

function queueSummary(row: QueueRow, overdue: QueueSummary['overdue']): QueueSummary {
  const { scheduled, ready, leased, completed, dead, cancelled, retrying } = row;
  const first = Math.floor(row.at_ms / THROUGHPUT_STEP_MS) - THROUGHPUT_STEPS + 1;
  // Most buckets of most queues are empty, so iterate over the points rather than the buckets.
  const series = (column: 1 | 2 | 3) => {
    const shown = new Array<number>(THROUGHPUT_STEPS).fill(0);
    for (const point of row.throughput ?? []) {
      const index = point[0] - first;
      if (index >= 0 && index < THROUGHPUT_STEPS) shown[index]! += point[column];
    }
    return shown;
  };
  return {
    name: row.name,
    counts: { scheduled, ready, leased, completed, dead, cancelled },
    retrying,
    ...(row.suspended ? { suspended: row.suspended } : {}),
    ...(row.oldest_ready_at_ms === null ? {} : { oldestReadyAtMs: row.oldest_ready_at_ms }),
    ...(overdue && { overdue }),
    throughput: {
      fromMs: first * THROUGHPUT_STEP_MS,
      stepMs: THROUGHPUT_STEP_MS,
      enqueued: series(1),
      completed: series(2),
      failed: series(3),
    },
    ...(row.is_paused ? { paused: pauseOf(row) } : {}),
    ...(row.evicted_dead ? { evictedDead: { count: row.evicted_dead, latestAtMs: row.evicted_dead_at_ms! } } : {}),
  };
}

/** The measured part of a storage report, with the list of what the server did not disclose. */
export function storageFigures(
  row: Statements['storage']['row'] | undefined,
): Pick<StorageReport, 'bytes' | 'durableSeq' | 'unknown'> {
  const figures = { bytes: row?.bytes ?? null, durableSeq: row?.log_place ?? null };
  const unknown = (['bytes', 'durableSeq'] as const).filter((field) => figures[field] === null);
  return {
    bytes: figures.bytes ?? 0,
    durableSeq: figures.durableSeq ?? '0',
    ...(unknown.length === 0 ? {} : { unknown }),
  };
}

import type {
  AlertThresholds,
  AttentionFact,
  AttentionItem,
  AttentionResponse,
  Clock,
  JobStore,
} from '@holdfast/contract';
import { readIncidents, readLeaseExpiries } from '../../history/incidents/incident-table.js';
import { isIdle } from '../../worker/present-workers.js';
import type { ErrorGroups } from '../redaction/error-groups.js';
import type { Redaction } from '../redaction/redaction.js';
import type { HistoryReader } from '../views/history-reader.js';
import type { LimitReader } from '../views/limit-reader.js';
import type { QueueSnapshots } from '../views/queue-snapshots.js';
import type { ScheduleReader } from '../views/schedule-reader.js';
import { SharedQueries } from '../views/shared-queries.js';
import { visibleWorkers } from '../views/visible-queues.js';
import { attentionOf, NEW_ERROR_MS, RECENT_EXPIRY_MS } from './attention.js';
import { failingTasksOf } from './failing-tasks.js';
import type { LimitWarnings } from './limit-warnings.js';
import { progressWarnings } from './progress-warnings.js';
import { RECENT_CRASH_MS } from './threshold-rules.js';
import { ITEMS_PER_KIND_MAX } from './thresholds.js';

/**
 * Longer than the interval between server-sent events, so their snapshots are reused while a dashboard is open. The
 * reported conditions develop over minutes.
 */
const SNAPSHOT_MAX_AGE_MS = 1500;
interface Sources {
  readonly queues: QueueSnapshots;
  readonly errors: ErrorGroups;
  readonly history: HistoryReader;
  readonly limits: LimitReader;
  readonly redaction: Redaction;
  readonly schedules: ScheduleReader;
  /** The name under which this process publishes its failing tasks. */
  readonly processName: string;
  readonly thresholds: AlertThresholds | undefined;
}

/** Finds the problems that need an operator's attention: reads the facts, and applies the rules of `attentionOf`. */
export class Warnings {
  readonly #store: JobStore;
  readonly #sources: Sources;
  readonly #limits: LimitWarnings;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #progress: SharedQueries<AttentionFact[]>;

  constructor(store: JobStore, sources: Sources, limits: LimitWarnings, clock: Pick<Clock, 'now' | 'monotonicMs'>) {
    this.#progress = new SharedQueries(clock, 0);
    this.#store = store;
    this.#sources = sources;
    this.#limits = limits;
    this.#clock = clock;
  }

  /** Most severe first, with redacted texts. */
  async list(): Promise<Omit<AttentionResponse, 'serverTimeMs'>> {
    const store = this.#store;
    const nowMs = this.#clock.now();
    const [{ shown }, expiries, metrics, workers = [], errors, scheduleWarnings] = await Promise.all([
      this.#sources.queues.shared(SNAPSHOT_MAX_AGE_MS),
      readLeaseExpiries(store, { fromMs: nowMs - RECENT_EXPIRY_MS }),
      store.metrics(),
      store.workers?.(),
      this.#sources.errors.recent(nowMs - NEW_ERROR_MS, ITEMS_PER_KIND_MAX),
      this.#sources.schedules.warnings(),
    ]);
    const idle = shown.queues.filter((queue) => isIdle(queue, nowMs));
    const [failingTasks, heldGroups, heldQueues, groupPauses, failingSchedules, crashes, storage] = await Promise.all([
      failingTasksOf(store, this.#sources.processName),
      this.#limits.heldGroups(shown.queues),
      this.#limits.heldQueues(idle, workers, ITEMS_PER_KIND_MAX),
      this.#limits.groupPauses(),
      this.#sources.schedules.failing(),
      readIncidents(store, 'crashed', { fromMs: nowMs - RECENT_CRASH_MS }),
      // A database does not report its free space, and measuring its tables is slow.
      store.capabilities.kind === 'log' ? store.storage() : undefined,
    ]);
    const { thresholds } = this.#sources;
    const sources = { ...this.#sources, store, nowMs, queues: shown.queues, scheduleWarnings };
    const { groups } = errors;
    const notShown = errors.total - groups.length;
    const facts = {
      nowMs,
      health: store.health(),
      queues: shown.queues,
      expiries,
      workers: visibleWorkers(workers),
      groups,
      thresholds,
      droppedRequestIds: metrics.droppedRequestIds,
      syncLatency: metrics.syncLatency,
      diskFreeBytes: storage?.diskFreeBytes,
      groupPauses,
      progress: await this.#progress.get(String(this.#sources.queues.generation), () => progressWarnings(sources)),
      failingSchedules,
      crashes,
      scheduleWarnings,
      failingTasks,
      heldGroups,
      heldQueues,
    };
    const items = attentionOf(facts);
    return { items: firstOfEachKind(items), total: items.length + notShown };
  }
}

function firstOfEachKind(items: readonly AttentionItem[]): AttentionItem[] {
  const taken = new Map<AttentionItem['kind'], number>();
  return items.filter(({ kind }) => {
    const nth = (taken.get(kind) ?? 0) + 1;
    taken.set(kind, nth);
    return nth <= ITEMS_PER_KIND_MAX;
  });
}

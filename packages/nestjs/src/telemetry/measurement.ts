import {
  JOB_STATES,
  type QueueSummary,
  type Schedule,
  type ScheduleWarning,
  type StoreHealth,
  type StoreMetrics,
} from '@holdfast/contract';
import { backgroundTasksOf, realTime } from '@holdfast/contract/internal';
import { Schedules } from '@holdfast/core';
import { monitoringView, queuesInUse, unlessFailed } from '@holdfast/core/internal';
import type { Connection } from '../connection/connection.js';
import type { ConnectionScheduler } from '../schedule/connection-scheduler.js';
import type { QueueWorkerReport } from '../worker/queue-worker.js';
import type { WorkerRegistry } from '../worker/worker-registry.js';
import { EventLoopDelay, type Percentiles } from './event-loop-delay.js';
import { JobMeter } from './job-meter.js';
import type { Labels, Sample } from './metric.js';
import { Counters, Histograms } from './series.js';
import { SyncDurations } from './sync-durations.js';

const SCHEDULE_WARNINGS: readonly ScheduleWarning['kind'][] = ['overdue', 'skipping', 'undeclared'];

/** The state of one store. `queues` is empty and `metrics` is absent while the store is unavailable. */
interface StoreMeasurement {
  readonly connection: string;
  /** Whether other processes use the same store, and so report the same jobs. */
  readonly isShared: boolean;
  readonly health: StoreHealth;
  readonly queues: readonly QueueSummary[];
  readonly metrics: StoreMetrics | undefined;
  readonly syncs: SyncDurations;
  /** The schedules that have a warning. Absent if the store is unavailable. */
  readonly warned: readonly Schedule[] | undefined;
}

/** Everything that the metrics of one scrape are read from. */
export interface Measurement {
  readonly nowMs: number;
  readonly stores: readonly StoreMeasurement[];
  readonly registry: WorkerRegistry;
  readonly meter: JobMeter;
  readonly tickMeter: TickMeter;
  readonly loopDelay: Percentiles;
}

/** Bucket bounds in seconds, from a punctual tick to one that waited out a day of downtime. */
const LATENESS_BOUNDS = [0.01, 0.05, 0.25, 1, 5, 15, 60, 300, 3600, 86_400];
const TICK_OUTCOMES = ['enqueued', 'skipped', 'missed'] as const;

/** Counts the ticks of each scheduler passed to `listen`. The key is never a label, because keys can be unbounded. */
class TickMeter {
  readonly ticks = new Counters();
  readonly lateness = new Histograms(LATENESS_BOUNDS);

  listen(scheduler: ConnectionScheduler): void {
    scheduler.onTick(({ queue, outcome }) => {
      const labels = { connection: scheduler.connection.name, queue };
      const count = outcome.kind === 'missed' ? outcome.count : 1;
      // The other outcomes start at 0, so that `increase` sees their first occurrence.
      for (const kind of TICK_OUTCOMES) this.ticks.add({ ...labels, outcome: kind }, kind === outcome.kind ? count : 0);
      if (outcome.kind === 'enqueued') this.lateness.observe(labels, (outcome.atMs - outcome.tickAtMs) / 1000);
    });
  }
}

/** Starts counting when it is constructed, and takes a measurement for each scrape. */
export class Instruments {
  readonly #registry: WorkerRegistry;
  readonly #meter = new JobMeter();
  readonly #tickMeter = new TickMeter();
  readonly #loopDelay = new EventLoopDelay();
  readonly #syncs = new Map<Connection, SyncDurations>();
  #measuring: Promise<Measurement> | undefined;

  constructor(registry: WorkerRegistry) {
    this.#registry = registry;
    registry.forEachWorker((worker) => this.#meter.listen(worker));
    registry.forEachScheduler((scheduler) => this.#tickMeter.listen(scheduler));
  }

  /** Concurrent calls share one measurement: prom-client reads each metric separately. */
  measure(): Promise<Measurement> {
    this.#measuring ??= this.#measure().finally(() => {
      this.#measuring = undefined;
    });
    return this.#measuring;
  }

  stop(): void {
    this.#loopDelay.stop();
  }

  async #measure(): Promise<Measurement> {
    const nowMs = realTime.now();
    const stores = await Promise.all(this.#registry.connections.map((connection) => this.#measureStore(connection)));
    return {
      nowMs,
      stores,
      registry: this.#registry,
      meter: this.#meter,
      tickMeter: this.#tickMeter,
      loopDelay: this.#loopDelay.take(),
    };
  }

  /** Also drops this process's own series of the queues that are no longer in use. */
  async #readQueues({ name, store, queues }: Connection): Promise<QueueSummary[]> {
    const all = await store.queues();
    const workers = this.#registry.workers.filter(({ connection }) => connection.name === name);
    const registered = new Set([...queues.byStoreName().keys(), ...workers.map(({ queueName }) => queueName)]);
    const inUse = await queuesInUse(monitoringView(store), all, { registered });
    const unused = new Set(all.map((queue) => queue.name));
    for (const queue of inUse) unused.delete(queue.name);
    const { attempts, stepFailures, errors, runs, starts } = this.#meter;
    for (const series of [
      attempts,
      stepFailures,
      errors,
      runs,
      starts,
      this.#tickMeter.ticks,
      this.#tickMeter.lateness,
    ])
      series.deleteWhere(({ connection, queue = '' }) => connection === name && unused.has(queue));
    return inUse;
  }

  async #measureStore(connection: Connection): Promise<StoreMeasurement> {
    const store = monitoringView(connection.store);
    const syncs = this.#syncs.getOrInsertComputed(connection, () => new SyncDurations());
    const [queues, metrics, warned] = await Promise.allSettled([
      unlessFailed(store, () => this.#readQueues(connection)),
      unlessFailed(store, () => store.metrics()),
      unlessFailed(store, () => new Schedules(store).warnings()),
      unlessFailed(store, () => syncs.update(store)),
      connection.updateSharing(),
    ]);
    return {
      connection: connection.name,
      isShared: connection.isShared,
      health: backgroundTasksOf(store).addTo(store.health()),
      queues: queues.status === 'fulfilled' ? queues.value : [],
      metrics: metrics.status === 'fulfilled' ? metrics.value : undefined,
      syncs,
      warned: warned.status === 'fulfilled' ? warned.value : undefined,
    };
  }
}

export function ofStores({ stores }: Measurement, read: (store: StoreMeasurement) => number | undefined): Sample[] {
  return stores.flatMap((store) => sample({ connection: store.connection }, read(store)));
}

export function ofTotals(measurement: Measurement, read: (totals: StoreMetrics['totals']) => number): Sample[] {
  return ofStores(measurement, ({ metrics }) => (metrics === undefined ? undefined : read(metrics.totals)));
}

export function ofQueues({ stores }: Measurement, read: (queue: QueueSummary) => number | undefined): Sample[] {
  return stores.flatMap(({ connection, queues }) =>
    queues.flatMap((queue) => sample({ connection, queue: queue.name }, read(queue))),
  );
}

export function ofStates({ stores }: Measurement): Sample[] {
  return stores.flatMap(({ connection, queues }) =>
    queues.flatMap(({ name, counts }) =>
      JOB_STATES.map((state) => ({ labels: { connection, queue: name, state }, value: counts[state] })),
    ),
  );
}

export function ofScheduleWarnings({ stores }: Measurement): Sample[] {
  const counts = new Counters();
  for (const { connection, queues, warned } of stores) {
    if (warned === undefined) continue;
    for (const { name: queue } of queues) {
      for (const warning of SCHEDULE_WARNINGS) counts.add({ connection, queue, warning }, 0);
    }
    for (const { queue, warnings } of warned) {
      for (const { kind } of warnings) counts.add({ connection, queue, warning: kind });
    }
  }
  return counts.samples;
}

export function ofWorkers({ registry }: Measurement, read: (report: QueueWorkerReport) => number): Sample[] {
  const sums = new Counters();
  for (const worker of registry.workers)
    sums.add({ connection: worker.connection.name, queue: worker.queueName }, read(worker.report()));
  return sums.samples;
}

function sample(labels: Labels, value: number | undefined): Sample[] {
  return value === undefined ? [] : [{ labels, value }];
}

import { checkOptions, optionsOf } from '@holdfast/contract/internal';
import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { WorkerRegistry } from '../worker/worker-registry.js';
import { Instruments, type Measurement } from './measurement.js';
import { metricText, type Sample } from './metric.js';
import { METRICS, type Metric } from './metrics.js';

/** The part of a prom-client `Registry` that Holdfast uses. */
export interface MetricsRegistry {
  registerMetric(metric: never): void;
}

/**
 * Prometheus metrics for queues, jobs, workers and stores. Counting starts with the first call of either method, so
 * make that call during startup, for example in a constructor.
 *
 * A queue's series are reported only while it has jobs, recent attempts, a pause, limits or a retention of its own, a
 * registration in this process, or a worker in the last ten minutes.
 * @example
 * const text = await app.get(HoldfastMetrics).text();
 */
@Injectable()
export class HoldfastMetrics implements OnApplicationShutdown {
  readonly #registry: WorkerRegistry;
  #instruments: Instruments | undefined;

  constructor(registry: WorkerRegistry) {
    this.#registry = registry;
  }

  /** Adds all metrics to a prom-client registry. They are measured whenever the registry is read. */
  registerIn(registry: MetricsRegistry, ...none: []): void {
    checkNoOptions('HoldfastMetrics.registerIn', none);
    const instruments = this.#start();
    for (const metric of METRICS) registry.registerMetric(collectorOf(metric, instruments) as never);
  }

  /** All metrics in the Prometheus text format. Serve them as `text/plain; version=0.0.4`. */
  async text(...none: []): Promise<string> {
    checkNoOptions('HoldfastMetrics.text', none);
    const measurement = await this.#start().measure();
    return METRICS.map((metric) => metricText(metric, metric.read(measurement))).join('\n');
  }

  onApplicationShutdown(): void {
    this.#instruments?.stop();
  }

  #start(): Instruments {
    this.#instruments ??= new Instruments(this.#registry);
    return this.#instruments;
  }
}

/** A caller in plain JavaScript must not get other series than it has asked for. */
function checkNoOptions(method: string, [options = {}]: readonly object[]): void {
  checkOptions(optionsOf(method), options, []);
}

/** A metric in the shape that prom-client expects. For OpenMetrics, prom-client changes the `name` of counters. */
function collectorOf(metric: Metric, instruments: Instruments) {
  const { name, help, type } = metric;
  const collector = {
    name,
    help,
    type,
    reset: () => undefined,
    get: async () => {
      const measurement = await instruments.measure();
      const values = metric.read(measurement).map((sample) => registryValue(collector.name, sample));
      return { name: collector.name, help, type, aggregator: aggregatorOf(metric, measurement), values };
    },
  };
  return collector;
}

function registryValue(name: string, { labels, value, suffix }: Sample) {
  return suffix === undefined ? { labels, value } : { labels, value, metricName: `${name}${suffix}` };
}

/** prom-client takes one aggregator per metric, so one shared store decides for all connections. */
function aggregatorOf({ aggregation }: Metric, { stores }: Measurement): string {
  if (aggregation !== 'oncePerStore') return aggregation;
  return stores.some(({ isShared }) => isShared) ? 'max' : 'sum';
}

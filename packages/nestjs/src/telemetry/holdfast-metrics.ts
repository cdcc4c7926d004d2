import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { checkOptions, FLAG } from '../option-rules.js';
import { WorkerRegistry } from '../worker/worker-registry.js';
import { Instruments, type Measurement } from './measurement.js';
import { metricText, type Sample } from './metric.js';
import { METRICS, METRICS_WITH_DEPRECATED, type Metric } from './metrics.js';

/** The part of a prom-client `Registry` that Holdfast uses. */
export interface MetricsRegistry {
  registerMetric(metric: never): void;
}

export interface MetricsOptions {
  /**
   * Adds the label `job`, which repeats `job_name`, and the quantile gauges `holdfast_store_sync_seconds` and
   * `holdfast_event_loop_delay_seconds`. They are deprecated because they break Prometheus naming conventions, so set
   * this to `false` unless your queries use them.
   * @defaultValue `true`
   */
  readonly includeDeprecated?: boolean;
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
  registerIn(registry: MetricsRegistry, options: MetricsOptions = {}): void {
    const metrics = selectMetrics('HoldfastMetrics.registerIn', options);
    const instruments = this.#start();
    for (const metric of metrics) registry.registerMetric(collectorOf(metric, instruments) as never);
  }

  /** All metrics in the Prometheus text format. Serve them as `text/plain; version=0.0.4`. */
  async text(options: MetricsOptions = {}): Promise<string> {
    const metrics = selectMetrics('HoldfastMetrics.text', options);
    const measurement = await this.#start().measure();
    return metrics.map((metric) => metricText(metric, metric.read(measurement))).join('\n');
  }

  onApplicationShutdown(): void {
    this.#instruments?.stop();
  }

  #start(): Instruments {
    this.#instruments ??= new Instruments(this.#registry);
    return this.#instruments;
  }
}

function selectMetrics(method: string, options: MetricsOptions): readonly Metric[] {
  checkOptions(method, options, { includeDeprecated: FLAG });
  return options.includeDeprecated === false ? METRICS : METRICS_WITH_DEPRECATED;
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

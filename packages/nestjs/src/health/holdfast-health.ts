import { type QueueSummary, type StoreHealth } from '@holdfast/contract';
import { backgroundTasksOf, isInternalQueue, optionsFor, readOptions, realTime } from '@holdfast/contract/internal';
import { oldestDueAtMs, unlessFailed } from '@holdfast/core/internal';
import { Injectable } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import { type Connection } from '../connection/connection.js';
import { type QueueWorker } from '../worker/queue-worker.js';
import { WorkerRegistry } from '../worker/worker-registry.js';
import { SetupWarnings } from './setup-warnings.js';

/** The status is `down` by then, so further queues are listed by the age of their jobs alone, without a search. */
const CONFIRMED_STALLS_MAX = 10;

export interface HealthLimits {
  /**
   * Makes the health check report `down` if a job has been due for longer than this.
   *
   * Jobs that a concurrency limit or a rate holds back count too. Jobs in a paused queue or group do not count, nor do
   * those in an ordered group whose first job is delayed, sleeping or waiting for a message.
   * @defaultValue No limit
   * @range At least 0 ms
   */
  readonly oldestReadyMsMax?: number;
}

export interface HealthReport {
  readonly status: 'up' | 'down';
  /** Human-readable descriptions. Empty when the status is `up`. */
  readonly problems: readonly string[];
  /** Mistakes in the application's setup, such as a misused decorator, if any. They do not affect the status. */
  readonly warnings?: readonly string[];
  /** Keyed by connection name. */
  readonly stores: Readonly<Record<string, StoreHealth>>;
  /** The workers in this process, keyed by queue name, or by `connection/queue` on a named connection. */
  readonly workers: Readonly<Record<string, 'idle' | 'working' | 'failing' | 'closed'>>;
}

/** The result shape of a Terminus health indicator. */
export type HealthIndicator<Key extends string> = Readonly<Record<Key, HealthReport>>;

/**
 * Checks that all stores are open, that started workers can claim jobs, that no critical background task keeps failing,
 * and optionally that no job has waited too long. `check` never rejects.
 * @example
 * const report = await app.get(HoldfastHealth).check();
 */
@Injectable()
export class HoldfastHealth {
  readonly #registry: WorkerRegistry;
  readonly #warnings: SetupWarnings;
  readonly #discovery: DiscoveryService | undefined;

  constructor(registry: WorkerRegistry, warnings: SetupWarnings, discovery?: DiscoveryService) {
    this.#registry = registry;
    this.#warnings = warnings;
    this.#discovery = discovery;
  }

  /**
   * For Terminus: `health.check([() => holdfast.isHealthy('queues')])` responds with 503 while the status is `down`.
   * Terminus 10 ignores the status, so in an application that uses it, this method rejects instead.
   */
  async isHealthy<Key extends string>(key: Key, limits: HealthLimits = {}): Promise<HealthIndicator<Key>> {
    const report = await this.check(limits);
    const indicator = { [key]: report } as HealthIndicator<Key>;
    if (report.status === 'up' || !this.#usesTerminus10()) return indicator;
    // Terminus recognizes its `HealthCheckError` by these fields.
    throw Object.assign(new Error(report.problems.join('; ')), { isHealthCheckError: true, causes: indicator });
  }

  /** Reports `down`, with the reasons in `problems`, or `up`. See docs/operations/monitoring.md#health-checks. */
  async check(limits: HealthLimits = {}): Promise<HealthReport> {
    const { oldestReadyMsMax = Number.POSITIVE_INFINITY } = readOptions(optionsFor('HoldfastHealth'), limits, {
      oldestReadyMsMax: 'number',
    });
    const { connections, workers } = this.#registry;
    const waits = await Promise.all(connections.map((connection) => problemsOf(connection, oldestReadyMsMax)));
    const stores = connections.map(
      ({ name, store }) => [name, backgroundTasksOf(store).addTo(store.health())] as const,
    );
    const claims = workers.map(({ problem }) => problem).filter((problem) => problem !== undefined);
    const problems = [...waits.flat(), ...claims, ...stores.flatMap(([name, health]) => criticalTasks(name, health))];
    const warnings = [...this.#warnings.list(), ...stores.flatMap(([, health]) => health.warnings ?? [])];
    return {
      status: problems.length === 0 ? 'up' : 'down',
      problems,
      ...(warnings.length > 0 && { warnings }),
      stores: Object.fromEntries(stores),
      workers: Object.fromEntries(workers.map((worker) => [worker.label, stateOf(worker)])),
    };
  }

  /** `HealthIndicatorService` came with Terminus 11, as did indicators that return their failure. */
  #usesTerminus10(): boolean {
    const names = new Set(this.#discovery?.getProviders().map(({ name }) => name));
    return names.has('HealthCheckExecutor') && !names.has('HealthIndicatorService');
  }
}

/** Housekeeping is left out: jobs still run, and a failed probe would take the application out of service. */
function criticalTasks(name: string, { status, failingTasks = [] }: StoreHealth): string[] {
  return failingTasks
    .filter(({ critical }) => critical && status === 'open')
    .map(({ task, message }) => `the background task "${task}" of the store "${name}" keeps failing: ${message}`);
}

function stateOf(worker: QueueWorker): HealthReport['workers'][string] {
  return worker.problem === undefined ? worker.report().state : 'failing';
}

async function problemsOf({ name, store, overrides }: Connection, oldestReadyMsMax: number): Promise<string[]> {
  const { status, detail } = store.health();
  if (status !== 'open') return [`the store "${name}" is ${status}${detail === undefined ? '' : `: ${detail}`}`];
  if (oldestReadyMsMax === Number.POSITIVE_INFINITY) return [];
  try {
    const nowMs = overrides?.clock.now() ?? realTime.now();
    const queues = (await unlessFailed(store, () => store.queues())).filter(({ name }) => !isInternalQueue(name));
    const problems: string[] = [];
    for (const queue of queues) {
      for (const problem of tooOld(queue, nowMs, oldestReadyMsMax)) {
        const { findStalledJob } = await import('@holdfast/core/internal/operator');
        const find = () => findStalledJob(store, queue, nowMs - oldestReadyMsMax);
        if (problems.length >= CONFIRMED_STALLS_MAX || (await unlessFailed(store, find))) problems.push(problem);
      }
    }
    return problems;
  } catch (error) {
    return [`could not list the queues of the store "${name}": ${String(error)}`];
  }
}

function tooOld(queue: QueueSummary, nowMs: number, maxMs: number): string[] {
  const { name, paused } = queue;
  if (paused !== undefined || nowMs - oldestDueAtMs(queue) <= maxMs) return [];
  const waitedMs = Math.round(nowMs - oldestDueAtMs(queue));
  return [`a job in the queue "${name}" has waited ${waitedMs} ms, which exceeds the limit of ${maxMs} ms`];
}

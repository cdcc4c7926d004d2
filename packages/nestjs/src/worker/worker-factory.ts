import { Injectable } from '@nestjs/common';
import { Connection } from '../connection/connection.js';
import { SetupWarnings } from '../health/setup-warnings.js';
import { type NestModule } from '../lifecycle/nest-internals.js';
import { ProcessorCalls } from '../processor/processor-calls.js';
import { ProcessorExplorer } from '../processor/processor-explorer.js';
import { type FoundProcessor } from '../processor/processor-metadata.js';
import { checkSchedule, planSchedules } from '../schedule/schedule-plans.js';
import { namesOf, QueueWorker } from './queue-worker.js';
import { isPlanOf, planWorkers, type QueueWorkerPlan } from './worker-plans.js';
import { WorkerRegistry } from './worker-registry.js';

/** Adds the connections, workers and schedules of modules to the `WorkerRegistry`, at boot and after each lazy load. */
@Injectable()
export class WorkerFactory {
  readonly #explorer: ProcessorExplorer;
  readonly #calls: ProcessorCalls;
  readonly #registry: WorkerRegistry;
  readonly #warnings: SetupWarnings;
  readonly #searched = new WeakSet<NestModule>();
  #processors: readonly FoundProcessor[] = [];
  #plans: readonly QueueWorkerPlan[] = [];

  constructor(explorer: ProcessorExplorer, calls: ProcessorCalls, registry: WorkerRegistry, warnings: SetupWarnings) {
    this.#explorer = explorer;
    this.#calls = calls;
    this.#registry = registry;
    this.#warnings = warnings;
  }

  /** One for each queue that has processors, also on connections with `workers: false`. */
  get plans(): readonly QueueWorkerPlan[] {
    return this.#plans;
  }

  /**
   * Creates or updates workers and declares limits and schedules, but starts nothing.
   * @throws ScheduledOptionError, or what `ProcessorExplorer.find` and `planWorkers` throw
   */
  async add(modules: Iterable<NestModule>): Promise<void> {
    const added = [...modules].filter((module) => !this.#searched.has(module));
    if (added.length === 0) return;
    for (const connection of added.flatMap(connectionsOf)) this.#registry.addConnection(connection);
    const found = await this.#explorer.find(added, (type) => this.#has(type));
    const planned = this.#plan(found);
    for (const { connection, queue, queueName } of planned.plans) {
      connection.settings.declareProcessor(queueName, connection.queues.settings(queue));
    }
    for (const schedule of planned.schedules) await checkSchedule(schedule);
    // After all validation, and before any worker exists that could claim the queues' jobs.
    await Promise.all(this.#registry.connections.map(({ settings, queues }) => settings.declare(queues.byStoreName())));
    // Planned again: a concurrent load may have added processors in the meantime.
    const { fresh, processors, plans, schedules } = this.#plan(found);
    for (const plan of plans) {
      if (fresh.some(({ queue, connection }) => isPlanOf(plan, queue, connection))) this.#apply(plan);
    }
    this.#processors = processors;
    this.#plans = plans;
    for (const module of added) this.#searched.add(module);
    this.#warnings.logNew();
    await Promise.all(schedules.map((plan) => this.#registry.schedulerOf(plan.worker.connection)?.declare(plan)));
  }

  /** Plans the workers of all processors, and the schedules of those that are new. Changes nothing. */
  #plan(found: readonly FoundProcessor[]) {
    const fresh = found.filter(({ processor }) => !this.#has(processor.type));
    const processors = [...this.#processors, ...fresh];
    const plans = planWorkers(processors, this.#registry.connections);
    const schedules = planSchedules(processors, plans).filter(({ method }) => !this.#has(method.processor.type));
    return { fresh, processors, plans, schedules };
  }

  #has(type: unknown): boolean {
    return this.#processors.some(({ processor }) => processor.type === type);
  }

  #apply(plan: QueueWorkerPlan): void {
    plan.connection.gateways.setProcessed(plan.queueName, namesOf(plan));
    if (plan.connection.options.workers === false) return;
    const siblings = () => this.#registry.workersOf(plan.connection, plan.queueName);
    const existing = siblings().find((worker) => !worker.plan.dynamic);
    if (existing === undefined) {
      this.#registry.add(new QueueWorker(plan, this.#calls, siblings));
      plan.connection.checks.addProcessed(plan.queueName);
    } else existing.replace(plan);
  }
}

function connectionsOf({ providers }: NestModule): Connection[] {
  return [...providers.values()]
    .map(({ instance }): unknown => instance)
    .filter((instance) => instance instanceof Connection);
}

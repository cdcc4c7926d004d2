import { Injectable } from '@nestjs/common';
import { Connection } from '../connection/connection.js';
import { type NestModule } from '../lifecycle/nest-internals.js';
import { ProcessorCalls } from '../processor/processor-calls.js';
import { ProcessorExplorer } from '../processor/processor-explorer.js';
import { type FoundProcessor } from '../processor/processor-metadata.js';
import { QueueWorker } from './queue-worker.js';
import { isPlanOf, planWorkers, type QueueWorkerPlan } from './worker-plans.js';
import { WorkerRegistry } from './worker-registry.js';

/** Adds the connections and workers of modules to the `WorkerRegistry`, at boot and after each lazy load. */
@Injectable()
export class WorkerFactory {
  readonly #explorer: ProcessorExplorer;
  readonly #calls: ProcessorCalls;
  readonly #registry: WorkerRegistry;
  readonly #searched = new WeakSet<NestModule>();
  #processors: readonly FoundProcessor[] = [];
  #plans: readonly QueueWorkerPlan[] = [];

  constructor(explorer: ProcessorExplorer, calls: ProcessorCalls, registry: WorkerRegistry) {
    this.#explorer = explorer;
    this.#calls = calls;
    this.#registry = registry;
  }

  /** One for each queue that has processors, also on connections with `workers: false`. */
  get plans(): readonly QueueWorkerPlan[] {
    return this.#plans;
  }

  /** Creates or updates workers, and starts none. @throws what `ProcessorExplorer.find` and `planWorkers` throw. */
  async add(modules: Iterable<NestModule>): Promise<void> {
    const added = [...modules].filter((module) => !this.#searched.has(module));
    if (added.length === 0) return;
    this.#registry.connections = [...new Set([...this.#registry.connections, ...added.flatMap(connectionsOf)])];
    const found = await this.#explorer.find(added, (type) => this.#has(type));
    // Checked again: a concurrent load may have added the same class in the meantime.
    const fresh = found.filter(({ processor }) => !this.#has(processor.type));
    const processors = [...this.#processors, ...fresh];
    const plans = planWorkers(processors, this.#registry.connections);
    for (const plan of plans) {
      if (fresh.some(({ queue, connection }) => isPlanOf(plan, queue, connection))) this.#apply(plan);
    }
    this.#processors = processors;
    this.#plans = plans;
    for (const module of added) this.#searched.add(module);
  }

  #has(type: unknown): boolean {
    return this.#processors.some(({ processor }) => processor.type === type);
  }

  #apply(plan: QueueWorkerPlan): void {
    if (plan.connection.options.workers === false) return;
    const existing = this.#registry.workers.find((worker) => isPlanOf(worker.plan, plan.queue, plan.connection.name));
    if (existing === undefined) this.#registry.add(new QueueWorker(plan, this.#calls));
    else existing.replace(plan);
  }
}

function connectionsOf({ providers }: NestModule): Connection[] {
  return [...providers.values()]
    .map(({ instance }): unknown => instance)
    .filter((instance) => instance instanceof Connection);
}

import { realTime } from '@holdfast/contract/internal';
import { createScheduler, type Scheduler, type SchedulerEvents } from '@holdfast/core';
import { type Connection } from '../connection/connection.js';
import { type SchedulePlan } from './schedule-plans.js';
import { logScheduler } from './scheduler-log.js';

/** How long the boot waits for declared schedules to be stored. After that, they are stored in the background. */
const START_MS = 2000;

/** Handles the ticks of one connection's schedules, and declares those from `@Scheduled`. */
export class ConnectionScheduler {
  readonly connection: Connection;
  readonly #plans: SchedulePlan[] = [];
  readonly #tickListeners: ((event: SchedulerEvents['tick']) => void)[] = [];
  #scheduler: Scheduler;

  private constructor(connection: Connection) {
    this.connection = connection;
    this.#scheduler = this.#create();
  }

  /** Returns `undefined` if the connection runs no scheduler. */
  static of(connection: Connection): ConnectionScheduler | undefined {
    const { options, store } = connection;
    const runs = options.scheduler !== false && !store.capabilities.readOnly;
    return runs ? new ConnectionScheduler(connection) : undefined;
  }

  onTick(listener: (event: SchedulerEvents['tick']) => void): void {
    this.#tickListeners.push(listener);
  }

  declare(plan: SchedulePlan): Promise<void> {
    this.#plans.push(plan);
    return this.#scheduler.declare(plan.queue, plan.key, plan.options);
  }

  /** Idempotent. Never rejects, and does not wait long for a store that is not responding. */
  async start(): Promise<void> {
    const started = this.#scheduler.start();
    if (this.#plans.length === 0) return;
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise((resolve) => {
      timer = realTime.setTimeout(resolve, START_MS);
    });
    await Promise.race([started, timeout]);
    realTime.clearTimeout(timer);
  }

  close(): Promise<void> {
    return this.#scheduler.close();
  }

  /** Withdraws the declarations, runs `meanwhile`, and declares them again. */
  async restart(meanwhile: () => void): Promise<void> {
    await this.close();
    meanwhile();
    this.#scheduler = this.#create();
    for (const plan of this.#plans.splice(0)) await this.declare(plan);
    await this.start();
  }

  #create(): Scheduler {
    const { store, overrides, logger } = this.connection;
    // Unreferenced, so that a script without workers can still exit.
    const scheduler = createScheduler({ store, unref: true, ...overrides?.schedulerOptions });
    logScheduler(scheduler, logger);
    scheduler.on('tick', (event) => {
      for (const listener of this.#tickListeners) listener(event);
    });
    return scheduler;
  }
}

import { randomUUID } from 'node:crypto';
import { runUserCode } from '../runtime/async-context.js';
import { systemClock } from '../runtime/system-clock.js';
import { Scheduler as BaseScheduler, type SchedulerOptions } from './scheduler/scheduler.js';

/** Turns the due ticks of a store's schedules into jobs. Each listener starts in a fresh async context. */
export class Scheduler extends BaseScheduler {
  constructor(options: SchedulerOptions) {
    super(options, runUserCode);
  }
}

/**
 * The options of `startScheduler` and `createScheduler`.
 * @interface
 */
export type StartSchedulerOptions = Omit<SchedulerOptions, 'clock' | 'id'> &
  Partial<Pick<SchedulerOptions, 'clock' | 'id'>>;

/**
 * Creates a scheduler without starting it. You need one only to declare schedules without Nest, to observe ticks, or
 * to handle them in a process that has no worker.
 * @throws InvalidArgumentError if an option is invalid
 */
export function createScheduler(options: StartSchedulerOptions): Scheduler {
  const { clock = systemClock, id = randomUUID() } = options;
  return new Scheduler({ ...options, clock, id });
}

/**
 * Creates a scheduler and starts it. Listeners that you add synchronously afterwards miss no events.
 * @throws InvalidArgumentError if an option is invalid
 * @example
 * const scheduler = startScheduler({ store });
 */
export function startScheduler(options: StartSchedulerOptions): Scheduler {
  const scheduler = createScheduler(options);
  void scheduler.start();
  return scheduler;
}

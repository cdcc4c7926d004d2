import { runUserCode } from '../runtime/async-context.js';
import { systemClock } from '../runtime/system-clock.js';
import { Coordinator as BaseCoordinator, type CoordinatorOptions } from './coordinator.js';

/** Advances the flows and batches of a store. Each listener starts in a fresh async context. */
export class Coordinator extends BaseCoordinator {
  constructor(options: CoordinatorOptions) {
    super(options, runUserCode);
  }
}

/**
 * The options of `startCoordinator` and `createCoordinator`.
 * @interface
 */
export type StartCoordinatorOptions = Omit<CoordinatorOptions, 'clock'> & Partial<Pick<CoordinatorOptions, 'clock'>>;

/**
 * Creates a coordinator without starting it. You need one only to advance flows in a process that has no worker, or
 * step by step in a test.
 * @throws InvalidArgumentError if an option is invalid
 */
export function createCoordinator(options: StartCoordinatorOptions): Coordinator {
  return new Coordinator({ ...options, clock: options.clock ?? systemClock });
}

/**
 * Creates a coordinator and starts it. Listeners that you add synchronously afterwards miss no events.
 * @throws InvalidArgumentError if an option is invalid
 * @example
 * const coordinator = startCoordinator({ store });
 */
export function startCoordinator(options: StartCoordinatorOptions): Coordinator {
  return createCoordinator(options).start();
}

import { warnUnknownOptions } from '@holdfast/contract/internal';
import { runInFreshContext } from '../isolation/async-context.js';
import { systemClock } from '../system/system-clock.js';
import { Coordinator as BaseCoordinator, type CoordinatorOptions } from './coordinator/coordinator.js';
import { FlowClient, type FlowsOptions } from './flows.js';

/**
 * Enqueues and manages flows and batches: jobs that wait for other jobs, in any queues of one store. It holds no
 * resources. Any process that runs a worker advances them.
 * @typeParam Transaction The type of the `transaction` option, for stores that support it.
 * @example
 * await new Flows({ store }).enqueue({
 *   fetch: media.draft('fetch', { url }),
 *   resize: media.draft('resize', { width: 200 }, { after: ['fetch'] }),
 * });
 */
export class Flows<Transaction = never> extends FlowClient<Transaction> {
  /** @throws InvalidArgumentError if the store does not support flows */
  constructor(options: FlowsOptions<Transaction>) {
    warnUnknownOptions('new Flows()', options, ['store', 'clock']);
    const { store, clock = systemClock } = options;
    super(store, clock);
  }
}

/** Advances the flows and batches of a store. Each listener starts in a fresh async context. */
export class Coordinator extends BaseCoordinator {
  /** @throws InvalidArgumentError if the store does not support flows */
  constructor(options: CoordinatorOptions) {
    super(options, runInFreshContext);
  }
}

export type StartCoordinatorOptions = Omit<CoordinatorOptions, 'clock'> & Partial<Pick<CoordinatorOptions, 'clock'>>;

/**
 * Creates a coordinator without starting it. You need one only to advance flows in a process that has no worker, or
 * step by step in a test.
 * @throws InvalidArgumentError if the store does not support flows
 */
export function createCoordinator(options: StartCoordinatorOptions): Coordinator {
  return new Coordinator({ ...options, clock: options.clock ?? systemClock });
}

/**
 * Creates a coordinator and starts it. Listeners that you add synchronously afterwards miss no events.
 * @throws InvalidArgumentError if the store does not support flows
 */
export function startCoordinator(options: StartCoordinatorOptions): Coordinator {
  return createCoordinator(options).start();
}

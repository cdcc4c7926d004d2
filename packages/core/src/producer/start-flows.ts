import { checkOptions, optionsOf, WARN_OF_OTHERS } from '@holdfast/contract/internal';
import { FlowClient, type FlowsOptions } from '../flows/flows.js';
import { systemClock } from '../runtime/system-clock.js';
import { JobRetry } from '../steps/retry/job-retry.js';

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
  constructor(options: FlowsOptions<Transaction>) {
    checkOptions(optionsOf('new Flows'), options, ['store', 'clock'], WARN_OF_OTHERS);
    const { store, clock = systemClock } = options;
    super(store, clock, (retryOptions) => new JobRetry(store, retryOptions));
  }
}

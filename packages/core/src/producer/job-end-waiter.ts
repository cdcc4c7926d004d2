import { InvalidArgumentError, type JobEnd, type JobId, type JobStore, StoreFailedError } from '@holdfast/contract';
import { endOfJob } from '@holdfast/contract/rules';
import { orAborted } from '../runtime/abort-listener.js';
import { beginWait } from '../runtime/current-caller.js';
import { EndEvents } from './end-events.js';

type EndStore = Pick<JobStore, 'waitForEnd' | 'events' | 'job'>;

/** How often a call is repeated after a StoreFailedError. Stores recover automatically, so it is worth retrying. */
const RETRIES_MAX = 3;

/** Waits for jobs of one queue to end, using the store's `waitForEnd` if it has one and its events otherwise. */
export class JobEndWaiter {
  readonly #store: EndStore;
  readonly #queue: string;
  readonly #events: EndEvents;

  constructor(store: EndStore, queue: string) {
    this.#store = store;
    this.#queue = queue;
    this.#events = new EndEvents(store);
  }

  /** @throws InvalidArgumentError if the store has neither `waitForEnd` nor `events`. */
  wait(id: JobId, signal: AbortSignal | undefined, queue = this.#queue): Promise<JobEnd> {
    const ending = this.#wait(queue, id, signal);
    const endWait = beginWait(this.#store, { jobId: id });
    return endWait === undefined ? ending : ending.finally(endWait);
  }

  #wait(queue: string, id: JobId, signal: AbortSignal | undefined): Promise<JobEnd> {
    const store = this.#store;
    if (store.waitForEnd !== undefined) return retried(() => store.waitForEnd!(queue, id, signal));
    if (store.events !== undefined) return this.#waitByEvents(queue, id, signal);
    throw new InvalidArgumentError(
      'store',
      'Cannot wait for the job: the store implements neither waitForEnd nor events. Use a store that implements one.',
    );
  }

  /** Reads the job after each event, so it misses a job that retention deletes in between. */
  async #waitByEvents(queue: string, id: JobId, signal: AbortSignal | undefined): Promise<JobEnd> {
    // Subscribe before the first read, so that an end between the two is not missed.
    const waiter = this.#events.listen(id);
    try {
      for (;;) {
        const job = retried(() => this.#store.job(id));
        const end = endOfJob(queue, await orAborted(job, signal));
        if (end !== undefined) return end;
        await waiter.next(signal);
      }
    } finally {
      waiter.stop();
    }
  }
}

async function retried<Value>(call: () => Promise<Value>): Promise<Value> {
  for (let retries = 0; ; retries++) {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof StoreFailedError) || retries === RETRIES_MAX) throw error;
    }
  }
}

import {
  type EventsRequest,
  type HoldfastError,
  StoreClosedError,
  type StoreEvent,
  StoreFailedError,
} from '@holdfast/contract';
import type { CheckedEvents, EventsPage } from '@holdfast/contract/internal';
import type { EngineEvents } from '../engine/engine-calls.js';

/** Sends one long poll to the engine. Returns a function that cancels it. */
export type PullEvents = (
  request: EngineEvents,
  settled: (error: HoldfastError | undefined, page: EventsPage | undefined) => void,
) => () => void;

const WAIT_MS = 30_000;
const BEFORE_ALL = '000000.00000000000';
/**
 * A lost engine is reopened, and the missed events are reported as a gap. After this many consecutive losses the
 * iterator throws instead.
 */
const LOSSES_MAX = 3;

/** Iterates over store events. The next page is requested only when the last one is consumed, so nothing piles up. */
export class StoreEvents implements AsyncIterable<StoreEvent>, AsyncIterator<StoreEvent> {
  readonly #pull: PullEvents;
  readonly #kinds: CheckedEvents['kinds'];
  readonly #signal: AbortSignal | undefined;
  #after: string | undefined;
  #page: readonly StoreEvent[] = [];
  #taken = 0;
  #losses = 0;
  #ended = false;
  /** The error that ended the iteration. It is thrown once. */
  #failure: HoldfastError | undefined;
  #giveUp: (() => void) | undefined;
  #polled: Promise<void>;

  /** Starts listening immediately. */
  constructor({ after, kinds }: CheckedEvents, signal: EventsRequest['signal'], pull: PullEvents) {
    this.#pull = pull;
    this.#kinds = kinds;
    this.#after = after;
    this.#signal = signal;
    signal?.addEventListener('abort', this.#abort, { once: true });
    if (signal?.aborted) this.#end();
    // The first poll does not wait. It establishes the cursor.
    this.#polled = this.#ended ? Promise.resolve() : this.#poll(0);
  }

  [Symbol.asyncIterator](): AsyncIterator<StoreEvent> {
    return this;
  }

  /** May be called again before it resolves. Concurrent calls are served in order. */
  async next(): Promise<IteratorResult<StoreEvent>> {
    for (;;) {
      const polled = this.#polled;
      await polled;
      if (this.#ended) return this.#over();
      const event = this.#page[this.#taken];
      if (event !== undefined) {
        this.#taken++;
        return { done: false, value: event };
      }
      // Only the first waiter polls. A second poll from the same cursor would deliver the same events twice.
      if (this.#polled === polled) this.#polled = this.#poll(WAIT_MS);
    }
  }

  async return(): Promise<IteratorResult<StoreEvent>> {
    this.#failure = undefined;
    this.#end();
    return { done: true, value: undefined };
  }

  #over(): IteratorResult<StoreEvent> {
    const failure = this.#failure;
    this.#failure = undefined;
    if (failure !== undefined) throw failure;
    return { done: true, value: undefined };
  }

  readonly #abort = () => this.#end();

  #end(): void {
    this.#ended = true;
    this.#signal?.removeEventListener('abort', this.#abort);
    this.#giveUp?.();
    this.#giveUp = undefined;
  }

  #poll(waitMs: number): Promise<void> {
    const place = this.#after === undefined ? {} : { after: this.#after };
    const kinds = this.#kinds === undefined ? {} : { kinds: this.#kinds };
    return new Promise((resolve) => {
      const giveUp = this.#pull({ ...place, ...kinds, waitMs }, (error, page) => {
        this.#giveUp = undefined;
        if (page !== undefined) this.#take(page);
        else if (error instanceof StoreClosedError) this.#end();
        else if (!(error instanceof StoreFailedError) || ++this.#losses > LOSSES_MAX) {
          this.#failure = error;
          this.#end();
        } else {
          this.#page = [];
          // Without a cursor, use one that is too old, so that the next page reports a gap.
          this.#after ??= BEFORE_ALL;
        }
        resolve();
      });
      this.#giveUp = () => {
        giveUp();
        resolve();
      };
    });
  }

  #take({ events, cursor }: EventsPage): void {
    this.#losses = 0;
    this.#page = events;
    this.#taken = 0;
    this.#after = cursor;
  }
}

import type { Clock, Entry, JobId, JobStore } from '@holdfast/contract';
import { readKeys } from '@holdfast/contract/internal';
import { SharedPoll } from '../../runtime/shared-poll.js';
import { STREAMS_NAMESPACE, streamKeys } from '../storage/stream-records.js';

const PACE = { busyPauseMs: 50, pauseFactor: 1 };

/** Finds the changed heads for all readers of a store with one read. A notification only brings that read forward. */
export class HeadPoll {
  readonly clock: Clock;
  readonly #store: JobStore;
  readonly #poll: SharedPoll<Entry>;
  #readers = 0;
  #stopListening: (() => void) | undefined;

  constructor(store: JobStore, clock: Clock) {
    this.clock = clock;
    this.#store = store;
    this.#poll = new SharedPoll(clock, (keys) => this.#read(keys), PACE);
  }

  /** @returns the function to call when the reader has ended */
  join(): () => void {
    this.#stopListening ??= this.#store.onEntriesChanged(STREAMS_NAMESPACE, () => this.#poll.wake());
    this.#readers++;
    return () => {
      if (--this.#readers > 0) return;
      this.#stopListening?.();
      this.#stopListening = undefined;
    };
  }

  /** Resolves with a job's head once it differs from `known`. It waits through outages of the store. */
  next(id: JobId, known: Entry | undefined, signal: AbortSignal): Promise<Entry | undefined> {
    return this.#poll.next(streamKeys.head(id), (entry) => entry?.version !== known?.version, signal);
  }

  async #read(keys: readonly string[]): Promise<Map<string, Entry>> {
    const { entries } = await readKeys(this.#store, STREAMS_NAMESPACE, keys);
    return new Map(entries.map((entry) => [entry.key, entry]));
  }
}

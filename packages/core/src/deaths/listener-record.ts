import type { Clock, JobStore } from '@holdfast/contract';
import { type ListenedEvent, listenerEntry, STORE_LIMITS } from '@holdfast/contract/internal';
import { idleFor, PassLoop } from '../runtime/pass-loop.js';

const RENEWAL_MS = 86_400_000;
/** The entries lapse by the wall clock, which can jump ahead of a timer, as after a suspension. */
const CHECK_MS = 3_600_000;

export interface ListeningWorker {
  readonly store: JobStore;
  readonly clock: Clock;
  readonly queues: readonly string[];
  /** `undefined` means all names. */
  readonly names: readonly string[] | undefined;
}

/**
 * Records in the store that a worker listens for the ends of waiting jobs, without which those leave no notices. The
 * entries lapse instead of being deleted, because jobs also end while no worker runs.
 */
export class ListenerRecord {
  readonly #worker: ListeningWorker;
  readonly #listenedEvents: () => readonly ListenedEvent[];
  readonly #loop: PassLoop;
  #recorded: readonly ListenedEvent[] = [];
  #recordedAtMs = 0;

  constructor(worker: ListeningWorker, listenedEvents: () => readonly ListenedEvent[]) {
    const { store, clock, queues } = worker;
    this.#worker = worker;
    this.#listenedEvents = listenedEvents;
    const run = () => this.#write().then(() => idleFor(CHECK_MS));
    this.#loop = new PassLoop(
      { task: `recording of listeners in ${queues.join(', ')}`, run },
      { store, clock, onStoreClosed: () => this.#loop.stop() },
    );
  }

  /** Call when the worker may have a new listener. */
  update(): void {
    if (this.#isRecorded) return;
    void this.#loop.start();
    this.#loop.wake();
  }

  /** Never rejects. If the store fails, the next worker records the listeners. */
  close(): Promise<void> {
    return this.#loop.close(() => this.#write().catch(() => {}));
  }

  get #isRecorded(): boolean {
    const isRecent = Math.abs(this.#worker.clock.now() - this.#recordedAtMs) < RENEWAL_MS;
    return this.#listenedEvents().every((event) => isRecent && this.#recorded.includes(event));
  }

  /** Reads nothing first, not even the store's time, so that the write precedes the application's next calls. */
  async #write(): Promise<void> {
    if (this.#isRecorded) return;
    const { store, clock, queues, names = [''] } = this.#worker;
    const [events, nowMs] = [this.#listenedEvents(), clock.now()];
    const entries = events.flatMap((event) =>
      queues.flatMap((queue) => names.map((name) => listenerEntry(event, queue, name, nowMs))),
    );
    while (entries.length > 0) {
      await store.commit({ writes: entries.splice(0, STORE_LIMITS.entriesMax), essential: true });
    }
    this.#recorded = events;
    this.#recordedAtMs = nowMs;
  }
}

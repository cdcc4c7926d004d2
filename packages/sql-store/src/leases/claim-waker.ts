import type { QueueRegistry } from '../queue-registry.js';
import type { QueueChanges } from './queue-changes.js';
import type { WaitingClaims } from './waiting-claims.js';

/** No queue has this id. A process that does not know an id wakes all of its claims. */
const ANY_QUEUE = -1;

export interface Start {
  readonly queue_id: number;
  readonly waits_ms: number | null;
}

export interface ClaimWakerParts {
  readonly queues: QueueRegistry;
  readonly waiting: WaitingClaims;
  readonly changes: QueueChanges;
  /** Adds the queues that share a limiter with the given ones. */
  readonly withPeers: (queues: readonly string[]) => readonly string[];
  /** Notifies other processes. */
  readonly announce: (queueIds: Iterable<number>) => void;
  readonly requestSweep: (inMs: number) => void;
}

/** Wakes the waiting claims of this process and of others. */
export class ClaimWaker {
  readonly #parts: ClaimWakerParts;

  constructor(parts: ClaimWakerParts) {
    this.#parts = parts;
  }

  /** Wakes claims for the jobs that are ready, and schedules a sweep for the earliest delayed one. */
  starting(starts: readonly Start[]): void {
    const later = starts.map(({ waits_ms }) => waits_ms ?? 0).filter((waitsMs) => waitsMs > 0);
    if (later.length > 0) this.#parts.requestSweep(later.reduce((one, other) => Math.min(one, other)));
    this.ready(starts.filter(({ waits_ms }) => (waits_ms ?? 0) <= 0).map(({ queue_id }) => queue_id));
  }

  /** Wakes claims in all processes. Without an argument, on all queues. */
  ready(queueIds: readonly number[] = [ANY_QUEUE]): void {
    if (queueIds.length === 0) return;
    const ids = new Set(queueIds);
    this.heard([...ids]);
    this.#parts.announce(ids);
  }

  /** Wakes claims in this process only. `undefined` means all queues. */
  heard(queueIds: readonly number[] | undefined): void {
    const { queues, waiting, changes, withPeers } = this.#parts;
    changes.add(queueIds);
    const names = queueIds?.map((id) => queues.nameIfKnown(id));
    // An unknown id may be a queue that another process has just created, so all claims are woken.
    waiting.wake(names?.every((name) => name !== undefined) ? withPeers(names) : undefined);
  }
}

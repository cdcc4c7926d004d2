import { realTime } from '@holdfast/contract/internal';
import { within } from '../connection/timeouts.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { QueueChanges } from './queue-changes.js';
import type { WaitingClaims } from './waiting-claims.js';

/** No queue has this id. It wakes all claims. */
const ANY_QUEUE = -1;
/** How long the claims of this process have to take a job before other processes are notified of it. */
const OFFER_MS = 50;
/** Later times are left to polling. */
const TIMER_MS_MAX = 60_000;

export interface Start {
  readonly number: number;
  readonly queue_id: number;
  readonly waits_ms: number | null;
  /** Other processes need no further notification of the job. */
  readonly isAnnounced?: boolean;
}

export interface ClaimWakerParts {
  readonly queues: Pick<QueueRegistry, 'nameIfKnown' | 'readNames'>;
  readonly waiting: Pick<WaitingClaims, 'isEmpty' | 'wake' | 'wakeSoon'>;
  readonly changes: QueueChanges;
  /** Adds the queues that share a limiter with the given ones. */
  readonly withPeers: (queues: readonly string[]) => readonly string[];
  /** Notifies other processes. */
  readonly announce: (queueIds: Iterable<number>) => void;
  readonly requestSweep: (inMs: number) => void;
}

/** Wakes the waiting claims of this process, and notifies other processes of the jobs that those do not take. */
export class ClaimWaker {
  readonly #parts: ClaimWakerParts;
  /** The queue of each job that has been neither claimed here nor announced, by job number. */
  readonly #offered = new Map<number, number>();

  constructor(parts: ClaimWakerParts) {
    this.#parts = parts;
  }

  /** Wakes claims for the jobs that are ready, and schedules a sweep for the earliest delayed one. */
  starting(starts: readonly Start[]): void {
    const later = starts.map(({ waits_ms }) => waits_ms ?? 0).filter((waitsMs) => waitsMs > 0);
    if (later.length > 0) this.#parts.requestSweep(later.reduce((one, other) => Math.min(one, other)));
    const jobs = starts.filter(({ waits_ms }) => (waits_ms ?? 0) <= 0);
    if (jobs.length === 0) return;
    const queueIds = [...new Set(jobs.map(({ queue_id }) => queue_id))];
    const polls = this.wakeHere(queueIds);
    if (jobs.every(({ isAnnounced }) => isAnnounced)) return;
    if (polls.length === 0) {
      this.#parts.announce(queueIds);
      return;
    }
    for (const { number, queue_id } of jobs) this.#offered.set(number, queue_id);
    void within(OFFER_MS, Promise.all(polls)).then(() => this.announceOffered());
  }

  /** Call this with the result of every claim of this process. */
  claimed(jobs: readonly { readonly number: number }[]): void {
    for (const { number } of jobs) this.#offered.delete(number);
  }

  announceOffered(): void {
    this.#parts.announce(this.#offered.values());
    this.#offered.clear();
  }

  /** Wakes claims in all processes. Without an argument, on all queues. */
  ready(queueIds: readonly number[] = [ANY_QUEUE]): void {
    if (queueIds.length === 0) return;
    const ids = [...new Set(queueIds)];
    this.wakeHere(ids);
    this.#parts.announce(ids);
  }

  /** Calls `ready` after a delay. The extra millisecond allows for a timer that fires early. */
  readyIn(ms: number, queueId: number): void {
    if (ms <= TIMER_MS_MAX) realTime.setTimeout(() => this.ready([queueId]), ms + 1).unref();
  }

  /** Wakes claims in this process only. @returns the polls that it has started */
  wakeHere(queueIds: readonly number[]): Promise<void>[] {
    return this.#parts.waiting.wake(this.#affectedBy(queueIds));
  }

  /** Handles the notification of another process. `undefined` means all queues. */
  heard(queueIds: readonly number[] = [ANY_QUEUE]): void {
    this.#parts.waiting.wakeSoon(this.#affectedBy(queueIds));
  }

  /** Returns the queues to wake, or `undefined` for all. Those with unknown ids are woken once their names are read. */
  #affectedBy(queueIds: readonly number[]): readonly string[] | undefined {
    const { queues, waiting, changes, withPeers } = this.#parts;
    const isAny = queueIds.includes(ANY_QUEUE);
    changes.add(isAny ? undefined : queueIds);
    if (isAny || waiting.isEmpty) return undefined;
    const unknown = queueIds.filter((id) => queues.nameIfKnown(id) === undefined);
    if (unknown.length > 0) {
      queues.readNames(unknown).then(
        (names) => waiting.wakeSoon(withPeers(names)),
        // The next poll finds the jobs, or reports the failure.
        () => {},
      );
    }
    return withPeers(queueIds.flatMap((id) => queues.nameIfKnown(id) ?? []));
  }
}

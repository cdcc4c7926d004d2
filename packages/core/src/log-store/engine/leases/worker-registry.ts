import type { Clock, WorkerName, WorkerSummary } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { LeaseTable } from '../../state/jobs/lease-table.js';
import type { EngineClaim } from '../engine-calls.js';
import type { Subscription } from './subscription.js';

interface SeenWorker {
  readonly queues: Set<string>;
  /** `undefined` if the worker claims jobs of any name. */
  names: Set<string> | undefined;
  /** The subscriptions whose lists are already in `queues` and `names`. */
  readonly merged: WeakSet<Subscription>;
  slots: number;
  /** Number of claims that are currently waiting. */
  waits: number;
  seenAtMs: number;
}

/** Tracks workers from their claims. It is kept in memory only, so it is empty after an open. */
export class WorkerRegistry {
  readonly #clock: Clock;
  readonly #leases: LeaseTable;
  /** Ordered from least to most recently seen. */
  readonly #seen = new Map<WorkerName, SeenWorker>();

  constructor(clock: Clock, leases: LeaseTable) {
    this.#clock = clock;
    this.#leases = leases;
  }

  claimed({ worker, limit, concurrency = limit }: EngineClaim, subscription: Subscription): void {
    const seen = this.#seen.get(worker) ?? newWorker();
    if (!seen.merged.has(subscription)) merge(seen, subscription);
    seen.slots = concurrency;
    seen.seenAtMs = this.#clock.now();
    // Move the worker to the end of the map.
    this.#seen.delete(worker);
    this.#seen.set(worker, seen);
    if (this.#seen.size > STORE_LIMITS.workersMax) this.#dropFirst();
  }

  waitBegins(worker: WorkerName): void {
    const seen = this.#seen.get(worker);
    if (seen !== undefined) seen.waits++;
  }

  waitEnds(worker: WorkerName): void {
    const seen = this.#seen.get(worker);
    if (seen !== undefined) seen.waits = Math.max(0, seen.waits - 1);
  }

  seen(worker: WorkerName): void {
    const seen = this.#seen.get(worker);
    if (seen !== undefined) seen.seenAtMs = this.#clock.now();
  }

  /** Returns the recently active workers, sorted by name. */
  list(): WorkerSummary[] {
    const busy = this.#busy();
    const nowMs = this.#clock.now();
    for (const [name, { seenAtMs, waits }] of this.#seen) {
      const isGone = seenAtMs + STORE_LIMITS.workerSeenMs < nowMs && waits === 0 && !busy.has(name);
      if (isGone) this.#seen.delete(name);
    }
    const workers = [...this.#seen].map(([name, seen]) => summary(name, seen, busy.get(name) ?? 0));
    return workers.sort((one, other) => (one.name < other.name ? -1 : 1));
  }

  #busy(): Map<WorkerName, number> {
    const busy = new Map<WorkerName, number>();
    for (const lease of this.#leases.all()) {
      const worker = this.#leases.worker[lease]!;
      busy.set(worker, (busy.get(worker) ?? 0) + 1);
    }
    return busy;
  }

  #dropFirst(): void {
    for (const name of this.#seen.keys()) {
      this.#seen.delete(name);
      return;
    }
  }
}

function newWorker(): SeenWorker {
  return { queues: new Set(), names: new Set(), merged: new WeakSet(), slots: 0, waits: 0, seenAtMs: 0 };
}

function merge(seen: SeenWorker, subscription: Subscription): void {
  const { queues, names } = subscription;
  for (const queue of queues) seen.queues.add(queue);
  if (names instanceof Set) for (const name of names) seen.names?.add(name);
  else seen.names = undefined;
  seen.merged.add(subscription);
}

function summary(name: WorkerName, { queues, names, slots, waits, seenAtMs }: SeenWorker, busy: number): WorkerSummary {
  return {
    name,
    queues: [...queues].sort(),
    ...(names === undefined ? {} : { names: [...names].sort() }),
    busy,
    free: Math.max(0, slots - busy),
    waiting: waits > 0,
    lastSeenAtMs: seenAtMs,
  };
}

import { LruMap } from '../../../runtime/lru-map.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Lane, QueueLanes } from '../../state/scheduling/lane.js';
import { listedNames } from '../../state/scheduling/name-filter.js';
import type { ReadyListener } from '../../state/scheduling/waiting-jobs.js';
import type { EngineClaim } from '../engine-calls.js';
import { Subscription } from './subscription.js';

/** Bounds the total weight of the subscriptions that no claim is using. */
const IDLE_WEIGHT_MAX = 250_000;

const NONE: ReadonlySet<never> = new Set();

/**
 * Keeps subscriptions up to date between claims, so that only the first claim reads its lists. They are a cache of the
 * job table: one that no claim is using can be dropped, and the next claim creates it again.
 */
export class Subscriptions<Waiter> implements ReadyListener {
  readonly #table: JobTable;
  readonly #byKey = new Map<string, Subscription<Waiter>>();
  /** By name, because a subscription may precede its queue. */
  readonly #byQueue = new Map<string, Set<Subscription<Waiter>>>();
  readonly #idle = new LruMap<string, Subscription<Waiter>>(IDLE_WEIGHT_MAX, (evicted) => this.#drop(evicted));

  constructor(table: JobTable) {
    this.#table = table;
    table.waiting.listener = this;
  }

  /** Returns the subscription for the claim's lists. It stays up to date until `release`. */
  acquire(claim: EngineClaim): Subscription<Waiter> {
    const key = claim.listsKey ?? JSON.stringify([claim.queues, claim.names, claim.exceptNames]);
    const subscription = this.#byKey.get(key) ?? this.#add(new Subscription(key, claim, this.#table));
    if (subscription.users++ === 0) this.#idle.delete(key);
    return subscription;
  }

  release(subscription: Subscription<Waiter>): void {
    if (--subscription.users > 0) return;
    subscription.idleUpdates = 0;
    this.#idle.set(subscription.key, subscription, subscription.weight);
  }

  of(queue: QueueLanes): ReadonlySet<Subscription<Waiter>> {
    return this.#byQueue.get(queue.name) ?? NONE;
  }

  laneAdvanced(lane: Lane): void {
    for (const subscription of this.of(lane.queue)) {
      subscription.offerLane(lane);
      this.#countUpdate(subscription);
    }
  }

  queueWoken(queue: QueueLanes): void {
    for (const subscription of this.of(queue)) {
      subscription.offerQueue(queue);
      this.#countUpdate(subscription);
    }
  }

  isListed({ queue, name }: Lane): boolean {
    for (const { names } of this.of(queue)) if (names !== undefined && listedNames(names).has(name)) return true;
    return false;
  }

  /** Drops an idle subscription once updating it has cost as much as creating it again would. */
  #countUpdate(subscription: Subscription<Waiter>): void {
    if (subscription.users === 0 && ++subscription.idleUpdates > subscription.weight) this.#drop(subscription);
  }

  #add(subscription: Subscription<Waiter>): Subscription<Waiter> {
    this.#byKey.set(subscription.key, subscription);
    for (const queue of subscription.queues) {
      this.#byQueue.set(queue, (this.#byQueue.get(queue) ?? new Set<Subscription<Waiter>>()).add(subscription));
    }
    return subscription;
  }

  #drop(subscription: Subscription<Waiter>): void {
    this.#byKey.delete(subscription.key);
    this.#idle.delete(subscription.key);
    for (const queue of subscription.queues) {
      const subscriptions = this.#byQueue.get(queue)!;
      subscriptions.delete(subscription);
      if (subscriptions.size === 0) this.#byQueue.delete(queue);
    }
  }
}

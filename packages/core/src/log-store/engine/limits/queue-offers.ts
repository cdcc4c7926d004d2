import { IndexedHeap } from '../../state/collections/indexed-heap.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { ranksBefore } from '../../state/scheduling/job-heaps.js';
import type { QueueLanes } from '../../state/scheduling/lane.js';
import type { Subscription } from '../leases/subscription.js';
import type { Admission } from './admission.js';
import type { ClaimContext } from './limiter-lines.js';

interface Offer {
  readonly queue: QueueLanes;
  slot: number;
  /** The queue's leases, including the jobs that this claim has taken. */
  leased: number;
  /** The claim's number of starts when `slot` was chosen. Any later start may have used up a limit. */
  afterStarts: number;
}

/** Merges, for one claim, the next jobs of its queues that have limits, holds or groups. */
export class QueueOffers extends IndexedHeap {
  readonly #table: JobTable;
  readonly #admission: Admission;
  readonly #subscription: Subscription;
  readonly #claim: ClaimContext;
  readonly #offers: Offer[] = [];
  #starts = 0;

  constructor(table: JobTable, admission: Admission, subscription: Subscription, nowMs: number) {
    super();
    this.#table = table;
    this.#admission = admission;
    this.#subscription = subscription;
    this.#claim = { claimant: subscription, nowMs };
    subscription.claimedAtMs = nowMs;
    for (const queue of subscription.admissionQueues) {
      const offer = { queue, slot: NONE, leased: queue.stateCounts[STATE.leased]!, afterStarts: 0 };
      if (this.#renew(offer)) this.push(this.#offers.push(offer) - 1);
    }
  }

  /**
   * The first job that may start, or NONE.
   * @param rival the claim's first job from the other queues, or NONE. Jobs that rank after it are not considered.
   */
  firstBefore(rival: number): number {
    while (this.size > 0) {
      const offer = this.#offers[this.top]!;
      if (offer.afterStarts !== this.#starts) {
        if (this.#renew(offer)) this.reorder(0);
        else this.removeAt(0);
        continue;
      }
      if (rival !== NONE && ranksBefore(this.#table.columns, rival, offer.slot)) return NONE;
      if (this.#admission.sharedLimitersAllow(offer.queue, offer.slot, this.#claim)) return offer.slot;
      this.removeAt(0);
    }
    return NONE;
  }

  /** Takes the job that `firstBefore` has just returned. */
  take(): number {
    const offer = this.#offers[this.top]!;
    this.#admission.start(offer.slot, this.#claim);
    offer.leased++;
    this.#starts++;
    return offer.slot;
  }

  /** A queue that offers nothing leaves the subscription until it is rechecked, so later claims do not visit it. */
  #renew(offer: Offer): boolean {
    const { queue, leased } = offer;
    offer.slot = this.#admission.nextJob(queue, this.#subscription.firstOf(queue), leased, this.#claim);
    offer.afterStarts = this.#starts;
    if (offer.slot === NONE) this.#subscription.admissionQueues.delete(queue);
    return offer.slot !== NONE;
  }

  protected override before(first: number, second: number): boolean {
    return ranksBefore(this.#table.columns, this.#offers[first]!.slot, this.#offers[second]!.slot);
  }

  /** Only the top is ever removed or reordered. */
  protected override place(): void {}
}

import type { JobTable } from '../../state/jobs/job-table.js';
import type { Lane, QueueLanes } from '../../state/scheduling/lane.js';
import { type LaneSource, MergedLanes } from '../../state/scheduling/merged-lanes.js';
import { listedNames, type NameFilter, nameFilter } from '../../state/scheduling/name-filter.js';
import type { EngineClaim } from '../engine-calls.js';
import type { Claimant } from '../limits/limiter-lines.js';

/** The fixed cost of a subscription, in the unit of `weight`. */
const OWN_WEIGHT = 16;

/** The subscribed lanes of one queue. This is where a queue as a whole is withheld from claims. */
class QueueSource<Lanes extends LaneSource> implements LaneSource {
  readonly queue: QueueLanes;
  readonly lanes: Lanes;

  constructor(queue: QueueLanes, lanes: Lanes) {
    this.queue = queue;
    this.lanes = lanes;
  }

  get first(): Lane | undefined {
    if (this.queue.needsAdmission) return undefined;
    return this.queue.pause === undefined ? this.lanes.first : undefined;
  }
}

/** The lanes of one queue, except a few. It keeps nothing per lane, because there may be very many. */
class OtherLanes implements LaneSource {
  readonly #queue: QueueLanes;
  readonly #names: NameFilter;

  constructor(queue: QueueLanes, names: NameFilter) {
    this.#queue = queue;
    this.#names = names;
  }

  get first(): Lane | undefined {
    return this.#queue.readyLanes.firstNamed(this.#names);
  }
}

/**
 * The ready jobs that match a list of queues and a list of names, in claim order. All claims with the same lists share
 * it. It is a heap of the queues that have such jobs, and each of these queues is a heap of lanes. Queues with
 * limits, holds or groups are kept apart, because their next job can be known only during a claim.
 */
export class Subscription<Waiter = unknown> implements LaneSource, Claimant {
  readonly key: string;
  readonly queues: ReadonlySet<string>;
  /** `undefined` means all names. */
  readonly names: NameFilter | undefined;
  /** Proportional to its memory, and to the cost of creating it. */
  readonly weight: number;
  /** The claims that are waiting for jobs, in call order. */
  readonly waiting = new Set<Waiter>();
  /** Its queues that need admission, except those that offered nothing to a claim and have not changed since. */
  readonly admissionQueues = new Set<QueueLanes>();
  /** The wall-clock time of the last claim that involved such a queue, or of the last end of a wait. */
  claimedAtMs = 0;
  /** Owned by Subscriptions: the number of claims that are using it, and the updates since that number became 0. */
  users = 0;
  idleUpdates = 0;
  readonly #table: JobTable;
  readonly #ready: MergedLanes;
  /** Only used with a list of wanted names. Otherwise, a queue's own heap of lanes serves. */
  readonly #named = new Map<QueueLanes, QueueSource<MergedLanes>>();

  constructor(
    key: string,
    { queues, names, exceptNames }: Pick<EngineClaim, 'queues' | 'names' | 'exceptNames'>,
    table: JobTable,
  ) {
    this.key = key;
    this.queues = new Set(queues);
    this.names = nameFilter(names, exceptNames);
    this.weight = OWN_WEIGHT + this.queues.size + ((names ?? exceptNames)?.length ?? 0);
    this.#table = table;
    this.#ready = new MergedLanes(table.columns);
    for (const name of this.queues) {
      const queue = table.shapes.queue(name);
      if (queue !== undefined) this.#addQueue(queue);
    }
  }

  /** Only from the queues that need no admission. */
  get first(): Lane | undefined {
    return this.#ready.first;
  }

  /** The first subscribed lane of one queue, whether or not the queue is withheld. */
  firstOf(queue: QueueLanes): Lane | undefined {
    return this.#sourceOf(queue)?.lanes.first;
  }

  seenAtMs(nowMs: number): number {
    return this.waiting.size > 0 ? nowMs : this.claimedAtMs;
  }

  /** Call when a lane of one of its queues has an earlier first job. */
  offerLane(lane: Lane): void {
    const { queue } = lane;
    if (this.names instanceof Set) {
      if (!this.names.has(lane.name)) return;
      this.#namedLanes(queue).offer(lane.name, lane);
    }
    this.offerQueue(queue);
  }

  /** Call when one of its queues may no longer be withheld. */
  offerQueue(queue: QueueLanes): void {
    if (queue.needsAdmission) {
      this.admissionQueues.add(queue);
      return;
    }
    if (this.admissionQueues.size > 0) this.admissionQueues.delete(queue);
    const source = this.#sourceOf(queue);
    if (source !== undefined) this.#ready.offer(queue.name, source);
  }

  #sourceOf(queue: QueueLanes): QueueSource<LaneSource> | undefined {
    const { names } = this;
    if (names instanceof Set) return this.#named.get(queue);
    return new QueueSource(queue, names === undefined ? queue.readyLanes : new OtherLanes(queue, names));
  }

  /** Walks the shorter of two lists: the listed names, or the queue's lanes. */
  #addQueue(queue: QueueLanes): void {
    this.offerQueue(queue);
    if (this.names === undefined) return;
    const listed = listedNames(this.names);
    const lanes = listed.size < queue.lanes ? [...listed].map((name) => queue.lane(name)) : queue.lanesNow();
    for (const lane of lanes) {
      if (lane === undefined || !listed.has(lane.name)) continue;
      this.#table.waiting.separate(lane);
      this.offerLane(lane);
    }
  }

  #namedLanes(queue: QueueLanes): MergedLanes {
    let source = this.#named.get(queue);
    if (source === undefined) {
      source = new QueueSource(queue, new MergedLanes(this.#table.columns));
      this.#named.set(queue, source);
    }
    return source.lanes;
  }
}

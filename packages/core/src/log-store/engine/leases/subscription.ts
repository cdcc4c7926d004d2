import type { JobTable } from '../../state/jobs/job-table.js';
import type { Lane, QueueLanes } from '../../state/scheduling/lane.js';
import { type LaneSource, MergedLanes } from '../../state/scheduling/merged-lanes.js';
import { type NameFilter, nameFilter } from '../../state/scheduling/name-filter.js';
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
  /** Only used with `names`. Without, a queue's own heap of lanes serves. */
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
    return (this.names === undefined ? queue.readyLanes : this.#named.get(queue)?.lanes)?.first;
  }

  seenAtMs(nowMs: number): number {
    return this.waiting.size > 0 ? nowMs : this.claimedAtMs;
  }

  /** Call when a lane of one of its queues has an earlier first job. */
  offerLane(lane: Lane): void {
    const { queue } = lane;
    if (this.names !== undefined) {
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
    const source = this.names === undefined ? new QueueSource(queue, queue.readyLanes) : this.#named.get(queue);
    if (source !== undefined) this.#ready.offer(queue.name, source);
  }

  /** Walks the shorter of two lists: the names, or the queue's lanes that have ready jobs. */
  #addQueue(queue: QueueLanes): void {
    const { names } = this;
    this.offerQueue(queue);
    if (names === undefined) return;
    const { readyLanes } = queue;
    const hasFewerNames = names instanceof Set && names.size < readyLanes.size;
    const lanes = hasFewerNames ? [...names].map((name) => queue.lane(name)) : readyLanes.all();
    for (const lane of lanes) if (lane !== undefined) this.offerLane(lane);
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

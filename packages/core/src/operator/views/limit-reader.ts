import type { Clock, GroupPage, GroupStatus, GroupsRequest, JobStore, QueueLimitStatus } from '@holdfast/contract';
import { limitsOf } from '../checks/store-support.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import type { QueueSnapshots } from './queue-snapshots.js';
import { SharedQueries } from './shared-queries.js';

/** The minimum time for which a listing is reused. The OpenAPI description of `GET groups` states it. */
const LISTING_SHARED_MS = 2000;

/**
 * Reads limits and groups. Ranking groups costs the store time for each one, so listings are shared. An action in this
 * process discards them, so the operator sees its effect immediately.
 */
export class LimitReader {
  readonly #store: JobStore;
  readonly #redacted: RedactedJobs;
  readonly #snapshots: QueueSnapshots;
  readonly #listings: SharedQueries<GroupPage<GroupStatus>>;

  constructor(store: JobStore, redacted: RedactedJobs, snapshots: QueueSnapshots, clock: Pick<Clock, 'monotonicMs'>) {
    this.#store = store;
    this.#redacted = redacted;
    this.#snapshots = snapshots;
    this.#listings = new SharedQueries(clock, LISTING_SHARED_MS);
  }

  async ofQueue(queue: string): Promise<QueueLimitStatus> {
    return limitsOf(this.#store).ofQueue(queue);
  }

  /** `undefined` if redaction hides the key. If it does so only in the group's jobs, the group seems to have none. */
  async ofGroup(queue: string, group: string): Promise<GroupStatus | undefined> {
    const status = await limitsOf(this.#store).ofGroup(queue, group);
    const { head: _head, ...withoutHead } = status;
    const idle = { ...withoutHead, waiting: 0, leased: 0, use: { leased: 0, started: 0 } };
    for (const shown of [status, idle]) if ((await this.#redacted.groupKey(queue, shown)) === group) return shown;
    return undefined;
  }

  groups(request: GroupsRequest): Promise<GroupPage<GroupStatus>> {
    return this.#redacted.groups(request, (listing) => this.unredactedGroups(listing, { stoppedFirst: true }));
  }

  /** @throws OperatorError if the store does not support limits */
  unredactedGroups(request: GroupsRequest, { stoppedFirst = false } = {}): Promise<GroupPage<GroupStatus>> {
    const { queue, limit, prefix = '', heldByDeadJob = false } = request;
    const key = JSON.stringify([this.#snapshots.generation, queue, limit, prefix, heldByDeadJob, stoppedFirst]);
    return this.#listings.get(key, () => limitsOf(this.#store).groups(request, { stoppedFirst }));
  }
}

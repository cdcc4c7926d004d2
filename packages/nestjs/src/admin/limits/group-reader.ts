import type { Clock, GroupPage, GroupStatus, GroupsRequest, JobStore } from '@holdfast/contract';
import { Inject, Injectable } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { QueueSnapshots } from '../queues/queue-snapshots.js';
import { SharedQueries } from '../shared-queries.js';
import { limitsOf } from './limit-support.js';

/** The minimum time for which a listing is reused. Stated in docs/reference/rest-api.md. */
const LISTING_SHARED_MS = 2000;

/**
 * Lists groups. Ranking them costs the store time for each group, so listings are shared. An action on this server
 * discards them, so the operator sees its effect immediately.
 */
@Injectable()
export class GroupReader {
  readonly #store: JobStore;
  readonly #snapshots: QueueSnapshots;
  readonly #listings: SharedQueries<GroupPage<GroupStatus>>;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    snapshots: QueueSnapshots,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'monotonicMs'>,
  ) {
    this.#store = store;
    this.#snapshots = snapshots;
    this.#listings = new SharedQueries(clock, LISTING_SHARED_MS);
  }

  /** @throws ApiError if the store does not support limits */
  list(request: GroupsRequest): Promise<GroupPage<GroupStatus>> {
    const { queue, limit, prefix = '', heldByDeadJob = false } = request;
    const key = JSON.stringify([this.#snapshots.generation, queue, limit, prefix, heldByDeadJob]);
    return this.#listings.get(key, () => limitsOf(this.#store).groups(request));
  }
}

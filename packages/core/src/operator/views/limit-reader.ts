import type {
  Clock,
  GroupPage,
  GroupStatus,
  GroupsRequest,
  GroupsResponse,
  JobStore,
  QueueLimitStatus,
} from '@holdfast/contract';
import { Limits } from '../../queue-settings/limits/limits.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import { FailingJobs } from './failing-jobs.js';
import type { QueueSnapshots } from './queue-snapshots.js';
import { SharedQueries } from './shared-queries.js';

/** The minimum time for which a listing is reused. The OpenAPI description of `GET groups` states it. */
const LISTING_SHARED_MS = 2000;

type ShownGroup = GroupsResponse['groups'][number];

/**
 * Reads limits and groups. Ranking groups costs the store time for each one, so listings are shared. An action in this
 * process discards them, so the operator sees its effect immediately.
 */
export class LimitReader {
  readonly #store: JobStore;
  readonly #redacted: RedactedJobs;
  readonly #snapshots: QueueSnapshots;
  readonly #listings: SharedQueries<GroupPage<ShownGroup>>;
  readonly #failing: FailingJobs;

  constructor(store: JobStore, redacted: RedactedJobs, snapshots: QueueSnapshots, clock: Pick<Clock, 'monotonicMs'>) {
    this.#store = store;
    this.#redacted = redacted;
    this.#snapshots = snapshots;
    this.#listings = new SharedQueries(clock, LISTING_SHARED_MS);
    this.#failing = new FailingJobs(store, redacted);
  }

  async ofQueue(queue: string): Promise<QueueLimitStatus> {
    return new Limits(this.#store).ofQueue(queue);
  }

  /** `undefined` if redaction hides the key. If it does so only in the group's jobs, the group seems to have none. */
  async ofGroup(queue: string, group: string): Promise<ShownGroup | undefined> {
    const status = await new Limits(this.#store).ofGroup(queue, group);
    const { head: _head, ...withoutHead } = status;
    const idle = { ...withoutHead, waiting: 0, leased: 0, use: { leased: 0, started: 0 } };
    if ((await this.#redacted.groupKey(queue, status)) !== group)
      return (await this.#redacted.groupKey(queue, idle)) === group ? idle : undefined;
    return (await this.#isOrdered(queue)) ? (await this.#withFailingJobs([status]))[0] : status;
  }

  groups(request: GroupsRequest): Promise<GroupPage<GroupStatus>> {
    return this.#redacted.groups(request, (listing) => this.unredactedGroups(listing, { stoppedFirst: true }));
  }

  /** Like `groups`, with the failing jobs that hold ordered groups. Those groups follow the dead and paused ones. */
  list(request: GroupsRequest, { heldByFailingJob = false } = {}): Promise<GroupPage<ShownGroup>> {
    return this.#redacted.groups(request, (listing) => {
      const key = JSON.stringify([this.#snapshots.generation, listing, heldByFailingJob]);
      return this.#listings.get(key, () => this.#list(listing, heldByFailingJob));
    });
  }

  unredactedGroups(request: GroupsRequest, { stoppedFirst = false } = {}): Promise<GroupPage<GroupStatus>> {
    const { queue, limit, prefix = '', heldByDeadJob = false } = request;
    const key = JSON.stringify([this.#snapshots.generation, queue, limit, prefix, heldByDeadJob, stoppedFirst]);
    return this.#listings.get(key, () => new Limits(this.#store).groups(request, { stoppedFirst }));
  }

  async #list(request: GroupsRequest, onlyFailing: boolean): Promise<GroupPage<ShownGroup>> {
    const { queue, limit, heldByDeadJob } = request;
    const page = await new Limits(this.#store).groups(request, { stoppedFirst: true });
    if (heldByDeadJob || !(await this.#isOrdered(queue)))
      return onlyFailing ? { groups: [], total: { value: 0, relation: 'exact' } } : page;
    const listed = await this.#withFailingJobs(page.groups);
    const isComplete = page.total.relation === 'exact' && page.total.value <= listed.length;
    const others = isComplete ? undefined : await this.#otherHeldGroups(request, listed);
    const all = [...listed, ...(others?.groups ?? [])];
    if (!onlyFailing) return { ...page, groups: all.sort((one, other) => rankOf(one) - rankOf(other)).slice(0, limit) };
    const held = all.filter(({ failing }) => failing);
    return { groups: held, total: { value: held.length, relation: others?.relation ?? 'exact' } };
  }

  /** Stores rank groups by backlog alone, so smaller ones are found through their failing jobs. */
  async #otherHeldGroups({ queue, limit, prefix = '' }: GroupsRequest, listed: readonly ShownGroup[]) {
    const wanted = limit - listed.filter(({ failing }) => failing).length;
    if (wanted === 0) return { groups: [], relation: 'atLeast' } as const;
    const { rows, relation } = await this.#failing.search({ queue });
    const known = new Set(listed.map(({ group }) => group));
    const unlisted = rows.filter(({ group }) => group?.startsWith(prefix) && !known.has(group));
    const found = await this.#failing.among(unlisted, wanted);
    const keys = new Set(unlisted.flatMap(({ id, group = '' }) => (found.has(id) ? group : [])));
    const statuses = await mapInBatches([...keys], (group) => new Limits(this.#store).ofGroup(queue, group));
    const groups = await this.#withFailingJobs(statuses.sort((one, other) => other.waiting - one.waiting));
    return { groups, relation: found.size < wanted ? relation : 'atLeast' } as const;
  }

  async #withFailingJobs(groups: readonly GroupStatus[]): Promise<ShownGroup[]> {
    const found = await this.#failing.among(groups.flatMap(({ head }) => head ?? []));
    return mapInBatches(groups, async (status) => ({
      ...status,
      ...(await this.#failing.shown(status.head && found.get(status.head.id))),
    }));
  }

  async #isOrdered(queue: string): Promise<boolean> {
    return (await new Limits(this.#store).declared(queue)).groups?.ordered === true;
  }
}

function rankOf({ head, paused, failing }: ShownGroup): number {
  if (head?.state === 'dead' || paused !== undefined) return 0;
  return failing === undefined ? 2 : 1;
}

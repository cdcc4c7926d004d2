import { together } from '../../connection/pipeline.js';
import { inClaimOrder } from '../../leases/queue-heads.js';
import type { GroupRequest, LaneJobRow, LaneJobsRequest } from '../../rows/limit-rows.js';
import type { Queries } from '../../statements.js';
import { headRequest } from '../limit-reader.js';
import type { LimitRules } from '../limit-rules.js';
import type { ScopeTable } from '../scope-table.js';
import { byQueue } from './lane-table.js';
import type { Lane } from './queue-lanes.js';
import type { QueueOffers } from './queue-offers.js';

/** Per queue and read. */
const READ_MAX = 1000;
/** Finding this many groups by job name costs about as much as examining a small page of lanes. */
const NAMED_GROUPS = 250;

type Wanted = readonly (readonly [queue: QueueOffers, lanes: readonly Lane[]])[];

/**
 * Reads what the queues of a claim need to make their offers, with one statement of each kind for all of them. Each
 * further read for a queue is twice as large, so a claim needs few reads however many lanes have nothing to give.
 */
export class ReadAhead {
  readonly #queries: Queries;
  readonly #rules: LimitRules;
  readonly #table: ScopeTable;
  readonly #names: readonly string[] | null;
  readonly #reads = new Map<QueueOffers, number>();

  constructor(queries: Queries, rules: LimitRules, table: ScopeTable, names: readonly string[] | null) {
    this.#queries = queries;
    this.#rules = rules;
    this.#table = table;
    this.#names = names;
  }

  /**
   * Reads the scopes of the queues, and with them those of the first `count` lanes of each.
   * @param expectsJobs also locks jobs in the same round trip, which is a wasted write if the limits allow none
   */
  async begin(queues: readonly QueueOffers[], count: number, expectsJobs: boolean): Promise<void> {
    const wanted: Wanted = queues.map((queue) => [queue, queue.lanesToRead(count)]);
    const [, addJobs] = await together(
      this.#queries,
      () => this.#readGroups(wanted),
      () => this.#lockJobs(expectsJobs ? wanted : [], (queue, lanes) => queue.likelyRequests(lanes, count)),
    );
    for (const queue of queues) queue.begin();
    addJobs();
  }

  /** @param share the number of jobs that each queue is expected to give */
  async more(queues: readonly QueueOffers[], share: number): Promise<void> {
    const counts = new Map(queues.map((queue) => [queue, this.#nextCount(queue, share)]));
    await this.#readLanes(counts);
    const wanted: Wanted = queues.map((queue) => [queue, queue.lanesToRead(counts.get(queue)!)]);
    await this.#readGroups(wanted);
    const addJobs = await this.#lockJobs(wanted, (queue, lanes) => queue.jobRequests(lanes, counts.get(queue)!));
    addJobs();
  }

  #nextCount(queue: QueueOffers, share: number): number {
    const reads = this.#reads.get(queue) ?? 0;
    this.#reads.set(queue, reads + 1);
    return Math.min(READ_MAX, Math.min(share, queue.capacity) * 2 ** reads);
  }

  async #readLanes(counts: ReadonlyMap<QueueOffers, number>): Promise<void> {
    const unread = [...counts].filter(([{ lanes }]) => lanes.first() === 'unread');
    if (unread.length === 0) return;
    const pages = unread.map(([{ lanes }, count]) => lanes.nextPage(count));
    const reads = Math.max(...unread.map(([queue]) => (queue.hasPassedLane ? this.#reads.get(queue)! : 0)));
    const filter =
      this.#names !== null && reads > 0 ? { names: this.#names, groupsMax: NAMED_GROUPS * reads ** 2 } : undefined;
    const rows = byQueue(await this.#queries.run('openLanes', [pages, filter]));
    for (const [{ lanes }, count] of unread) lanes.addPage(rows.get(lanes.queue.id) ?? [], count);
  }

  async #readGroups(wanted: Wanted): Promise<void> {
    const unknown = wanted.flatMap(([queue, lanes]) =>
      lanes.filter((lane) => !queue.isKnown(lane)).map((lane) => ({ queue, lane, group: lane.group })),
    );
    const groups = unknown.flatMap(({ queue: { name, isOrdered }, group }): GroupRequest[] => {
      if (group === undefined) return [];
      return [isOrdered ? headRequest(this.#rules, name, group) : { queue: name, group_key: group, members: 'none' }];
    });
    const scopes = [
      ...wanted.flatMap(([{ name }]) => this.#rules.scopesOf(name)),
      ...groups.flatMap(({ queue, group_key }) => this.#rules.scopesOf(queue, group_key)),
    ];
    const facts = [...(await this.#table.read(scopes, groups))];
    for (const { queue, lane, group } of unknown) queue.learn(lane, group === undefined ? undefined : facts.shift());
  }

  /** @returns a function that passes the jobs to their queues, which must know the lanes by then */
  async #lockJobs(
    wanted: Wanted,
    requestsOf: (queue: QueueOffers, lanes: readonly Lane[]) => Map<Lane, LaneJobsRequest>,
  ): Promise<() => void> {
    const reads = wanted.flatMap(([queue, lanes]) =>
      [...requestsOf(queue, lanes)].map(([lane, request]) => ({ queue, lane, request })),
    );
    const requests = reads.map(({ request }) => request);
    const contested = reads.flatMap(({ queue, request }) => (queue.needsRivals && request.group_key ? [request] : []));
    const [named, ofAnyName] = await together(
      this.#queries,
      () => this.#jobsByLane(requests, this.#names),
      () => this.#jobsByLane(contested, null),
    );
    return () => {
      for (const { queue, lane, request } of reads) {
        queue.addJobs(lane, request, named.get(laneName(request))!, ofAnyName.get(laneName(request)) ?? []);
      }
    };
  }

  async #jobsByLane(
    requests: readonly LaneJobsRequest[],
    names: readonly string[] | null,
  ): Promise<Map<string, LaneJobRow[]>> {
    const rows = requests.length === 0 ? [] : await this.#queries.run('lockLaneJobs', [requests, names]);
    const jobs = new Map(requests.map((request): [string, LaneJobRow[]] => [laneName(request), []]));
    for (const row of rows.toSorted(inClaimOrder)) jobs.get(laneName(row))!.push(row);
    return jobs;
  }
}

/** A group key is never empty. */
function laneName({ queue_id, group_key }: Pick<LaneJobRow, 'queue_id' | 'group_key'>): string {
  return `${queue_id} ${group_key ?? ''}`;
}

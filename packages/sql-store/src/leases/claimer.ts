import { type CheckedClaim, realTime } from '@holdfast/contract/internal';
import type { LimitedClaimer } from '../limits/claims/limited-claimer.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { NewGroup } from '../rows/enqueue-rows.js';
import type { QueueHeadRow } from '../rows/queue-rows.js';
import type { ClaimRow, SqlDatabase } from '../statements.js';
import { claimKey, setOf } from './claim-lists.js';
import { QueueChanges } from './queue-changes.js';
import { QueueHeads } from './queue-heads.js';

/** Up to this many queues, reading all of them costs less than choosing among them first. */
const DIRECT_QUEUES_MAX = 64;
/** The number of different claims whose queue heads are cached. */
const CACHES_MAX = 64;
/** What reading ahead costs, in names sent to the database: for each statement, and for each row. */
const STATEMENT_COST = 500;
const ROW_COST = 4;
/** The number of names that are listed for each queue of a claim with `exceptNames`. */
const READY_NAMES_MAX = 1000;

type Limited = Pick<LimitedClaimer, 'claim' | 'claimWithin' | 'hasClaimed' | 'isBusy' | 'isInLine'>;

/**
 * Runs claims, and narrows long lists of queues and job names to those that the next jobs have. The database decides
 * whether a claim is one statement or must go to the `LimitedClaimer`.
 */
export class Claimer {
  readonly changes = new QueueChanges();
  readonly #database: Pick<SqlDatabase, 'run' | 'enqueueAndClaim'>;
  readonly #queues: QueueRegistry;
  readonly #limited: Limited;
  /** By `claimKey`, from least to most recently used. */
  readonly #heads = new Map<string, QueueHeads>();

  constructor(database: Pick<SqlDatabase, 'run' | 'enqueueAndClaim'>, queues: QueueRegistry, limited: Limited) {
    this.#database = database;
    this.#queues = queues;
    this.#limited = limited;
  }

  /** Returns those of the queues that have ready jobs, or a place in a limiter's line that a claim must give up. */
  async activeQueues(names: readonly string[]): Promise<string[]> {
    const ids = await this.#queues.known(names);
    const heads = ids.length === 0 ? [] : await this.#database.run('queueHeads', [ids, null]);
    const inLine = ids.filter((id) => this.#limited.isInLine(id));
    return [...heads.map(({ queue_id }) => queue_id), ...inLine].map((id) => this.#queues.name(id));
  }

  /** Whether one of the queues has such a place. */
  isInLine(names: readonly string[]): boolean {
    return names.flatMap((name) => this.#queues.cached.get(name) ?? []).some((id) => this.#limited.isInLine(id));
  }

  async claim(request: CheckedClaim): Promise<readonly ClaimRow[]> {
    if (request.exceptNames !== undefined) {
      const names = await this.#readyNamesExcept(request.exceptNames, request);
      return names.length === 0 ? [] : this.claim({ ...request, names, exceptNames: undefined });
    }
    if (request.queues.length > DIRECT_QUEUES_MAX) {
      return this.#headsFor(request).claim(request.limit, request.waitMs > 0, (ids, next) =>
        this.#take(ids, request, next),
      );
    }
    const ids = await this.#queues.known(request.queues);
    return ids.length === 0 ? [] : this.#take(ids, request);
  }

  /** Uses `SqlDatabase.enqueueAndClaim`, if a plain claim on the queue of the group's first job can take that job. */
  enqueueAndClaim(group: NewGroup, { names, exceptNames, limit, leaseMs, worker }: CheckedClaim) {
    const { queue_id, name, group_key } = group.jobs[0]!;
    if (group_key !== null || exceptNames !== undefined || this.#limited.hasClaimed(queue_id)) return undefined;
    if (names !== undefined && (names.length > STATEMENT_COST || !setOf(names).has(name))) return undefined;
    return this.#database.enqueueAndClaim?.(group, [[queue_id], names ?? null, limit, leaseMs, worker]);
  }

  async #take(queueIds: readonly number[], request: CheckedClaim, before?: QueueHeadRow): Promise<readonly ClaimRow[]> {
    const takeLimited = (ids: readonly number[]) =>
      this.#limited.claim({ ...request, queues: [...new Set(ids)].map((id) => this.#queues.name(id)), before });
    if (queueIds.some((id) => this.#limited.isInLine(id))) return takeLimited(queueIds);
    const queues = queueIds.map((id) => this.#queues.name(id));
    if (queues.every((queue) => this.#limited.isBusy(queue))) return takeLimited(queueIds);
    const { names = null, limit, leaseMs, worker } = request;
    // A queue at its limit leaves space for jobs that sort after `before`.
    const within = before ? undefined : this.#limited.claimWithin(queues, [queueIds, names, limit, leaseMs, worker]);
    const rows = await (within ?? this.#takePlain(queueIds, request));
    return rows.every((row) => row.token !== null) ? rows : takeLimited(rows.map(({ queue_id }) => queue_id));
  }

  async #takePlain(queueIds: readonly number[], request: CheckedClaim) {
    const { names, limit, leaseMs, worker } = request;
    const take = (wanted: readonly string[] | null) =>
      this.#database.run('claim', [queueIds, wanted, limit, leaseMs, worker]);
    const upcoming = names && (await this.#upcomingNames(queueIds, names, limit));
    if (upcoming === undefined) return take(names ?? null);
    if (upcoming.length === 0) return [];
    const rows = await take(upcoming);
    // Concurrent claims may have taken every job that was read.
    return rows.length > 0 ? rows : take(names ?? null);
  }

  /** A claim by name uses an index. One that skipped names would read past their whole backlog. */
  async #readyNamesExcept(exceptNames: readonly string[], { queues, limit }: CheckedClaim): Promise<string[]> {
    const names = new Set<string>();
    const known = await this.#queues.known(queues);
    const heads = known.length > 1 ? await this.#database.run('queueHeads', [known, null]) : undefined;
    for (const id of heads?.map(({ queue_id }) => queue_id) ?? known) {
      const listed = await this.#database.run('readyNames', [id, READY_NAMES_MAX]);
      // If the list of names was truncated, add the names of the jobs that are next in the queue.
      const next = listed.length < READY_NAMES_MAX ? [] : await this.#database.run('nextNames', [id, 4 * limit]);
      for (const { name } of [...listed, ...next]) names.add(name);
    }
    return [...names].filter((name) => !setOf(exceptNames).has(name));
  }

  /** @returns the names of the claim's next jobs, or `undefined` if sending all of its names is cheaper or necessary */
  async #upcomingNames(queueIds: readonly number[], names: readonly string[], limit: number) {
    // Reads past the jobs that concurrent claims are about to take.
    const count = 4 * limit;
    if (queueIds.length * (STATEMENT_COST + ROW_COST * count) > names.length) return undefined;
    const handled = setOf(names);
    const upcoming = new Set<string>();
    for (const id of queueIds) {
      const rows = await this.#database.run('nextNames', [id, count]);
      const matches = rows.filter(({ name }) => handled.has(name));
      if (rows.length === count && matches.length < limit) return undefined;
      for (const { name } of matches) upcoming.add(name);
    }
    return [...upcoming];
  }

  #headsFor(request: CheckedClaim): QueueHeads {
    const key = claimKey(request);
    const heads = this.#heads.get(key) ?? this.#newHeads(request);
    this.#heads.delete(key);
    this.#heads.set(key, heads);
    if (this.#heads.size > CACHES_MAX) this.#heads.delete(this.#heads.keys().next().value!);
    return heads;
  }

  #newHeads({ queues, names }: CheckedClaim): QueueHeads {
    return new QueueHeads({
      queues: setOf(queues).size,
      queueIds: () => this.#queues.known([...setOf(queues)]),
      mayInclude: (id) => {
        const name = this.#queues.nameIfKnown(id);
        return name === undefined || setOf(queues).has(name);
      },
      readHeads: (ids) => this.#database.run('queueHeads', [ids, names ?? null]),
      changes: this.changes,
      nowMs: () => realTime.monotonicMs(),
    });
  }
}

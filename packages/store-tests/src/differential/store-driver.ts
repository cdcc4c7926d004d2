import {
  type ClaimRequest,
  type JobFilter,
  type JobStore,
  type LeasedJob,
  type LeaseRef,
  type LimitScope,
  type NewJob,
  type QueueSummary,
  RequestMismatchError,
} from '@holdfast/contract';
import { LIMITS_NAMESPACE, limitKey, storeTime } from '@holdfast/contract/internal';
import { FlowDriver, readCancelNotices, readNotices } from './flow-operations.js';
import { type LimitCall, priorityOf, SCOPES } from './limit-operations.js';
import type { PlannedFilter, StoreCall } from './operations.js';
import { QUEUES } from './random-values.js';

/** The differences from the memory store that a store is allowed to have. */
export interface Tolerances {
  /** Fields that are not compared, at any depth of a result. */
  readonly ignoredFields?: readonly string[];
  /** The store compacts its history, so after a restart it may have lost its counters and idle queues. */
  readonly compacts?: boolean;
}

type CallOf<Type> = Extract<StoreCall, { type: Type }>;

interface WaitingClaim {
  jobs: LeasedJob[] | undefined;
  readonly abort: AbortController;
}

const BY = { actor: 'olga', reason: 'test' };
const UNKNOWN_LEASE: LeaseRef = { id: 'unknown', token: 'unknown' };
/** How many of the newest jobs are read in full after each step. */
const DETAILED_JOBS = 6;

/**
 * Applies calls to one of the two stores being compared. Ids, tokens and cursors differ between stores, so the driver
 * records them in order of appearance, and `normalize` replaces them with their index.
 */
export class StoreDriver {
  store: JobStore;
  readonly #tolerances: Tolerances;
  readonly #ids: string[] = [];
  readonly #flows = new FlowDriver(this.#ids);
  readonly #leases: LeaseRef[] = [];
  readonly #requests: (readonly [jobs: readonly NewJob[], requestId: string])[] = [];
  /** The keys of the limits entries that exist. */
  readonly #limitKeys = new Set<string>();
  #waiting: WaitingClaim[] = [];
  #planned: { readonly all: PlannedFilter; readonly asOf: string; readonly cursor?: string } | undefined;

  constructor(store: JobStore, tolerances: Tolerances) {
    this.store = store;
    this.#tolerances = tolerances;
  }

  async apply(call: StoreCall): Promise<unknown> {
    const { store } = this;
    switch (call.type) {
      case 'enqueue':
        if (call.requestId !== undefined) this.#requests.push([call.jobs, call.requestId]);
        return this.#enqueue(call.jobs, call.requestId);
      case 'repeatRequest':
        return this.#enqueue(...(picked(this.#requests, call.pick) ?? ([[], 'r1'] as const)));
      case 'claim':
        return this.#recordLeases(await store.claim(call.request));
      case 'waitingClaim':
        return this.#startClaim(call.request);
      case 'abortClaim':
        return picked(this.#waiting, call.pick)?.abort.abort();
      case 'abortAllClaims':
        for (const { abort } of this.#waiting) abort.abort();
        return undefined;
      case 'ack':
        return this.#ack(call);
      case 'fail':
        // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
        return store.fail(this.#items(call.picks, { error: call.error, then: call.next, ...unstartedOf(call) }));
      case 'release':
        return store.release(
          this.#items(call.picks, {
            delayMs: call.delayMs,
            ...(call.hold && { hold: call.hold }),
            ...unstartedOf(call),
          }),
        );
      case 'extend':
        return store.extend(this.#items(call.picks, { leaseMs: call.leaseMs }));
      case 'note':
        return store.note(this.#items(call.picks, call.note));
      case 'mark':
        return this.#mark(call);
      case 'action':
        return this.#action(call);
      case 'plan':
        return this.#plan(call.filter);
      case 'plannedBatch':
        return this.#plannedBatch(call);
      case 'clone':
        return this.#clone(call);
      case 'pause':
        return store.pause(call.queue, BY, call.options);
      case 'resume':
        return store.resume(call.queue, BY);
      case 'browse':
        return this.#allPages(call.filter, call.limit);
      case 'flowCommit':
        return this.#flows.commit(store, call);
      default:
        return this.#limitCall(call);
    }
  }

  /** Returns the result of each waiting claim, or `undefined` if it is pending, and stops tracking finished ones. */
  takeClaimResults(): unknown {
    const results = this.#waiting.map(({ jobs }) => jobs);
    this.#waiting = this.#waiting.filter(({ jobs }) => jobs === undefined);
    for (const jobs of results) this.#recordLeases(jobs ?? []);
    return results;
  }

  /** After a crash, waiting claims never resolve. */
  abandonClaims(): void {
    this.#waiting = [];
  }

  forgetPlan(): void {
    this.#planned = undefined;
  }

  /** Reads the store's observable state, with all queries issued in one turn. */
  async readState(): Promise<unknown> {
    const { store } = this;
    const comparable = (queues: QueueSummary[]) => (this.#tolerances.compacts ? survivingCompaction(queues) : queues);
    const [jobs, deadGroups, queues, namedQueues, leases, expiries, { totals }, details, keys] = await Promise.all([
      store.browse({}, { limit: 200 }),
      store.deadGroups({}, { limit: 200 }),
      store.queues().then(comparable),
      store.queues(['b', 'none', 'b']).then(comparable),
      store.leases(100).then(sortedByJob),
      store.leaseExpiries(),
      store.metrics(),
      Promise.all(this.#ids.slice(-DETAILED_JOBS).map((id) => store.job(id))),
      Promise.all(['a', 'b'].map(async (queue) => ({ id: await store.keyHolder(queue, 'k') }))),
    ]);
    // A log that was reopened cannot know the lateness of an extended lease, or the expiries in retired segments.
    const leaseExpiries = sortedByJob(expiries.slice(0, totals.leaseExpiries));
    return { jobs, deadGroups, queues, namedQueues, leases, leaseExpiries, totals, details, keys };
  }

  readLimits(): Promise<unknown> {
    const { store } = this;
    // A limiter without an entry is not `perGroup`, so the usage of its groups is unspecified.
    const isDefined = (scope: LimitScope) =>
      scope.kind !== 'limiter' ||
      scope.group === undefined ||
      this.#limitKeys.has(limitKey({ kind: 'limiter', limiter: scope.limiter }));
    return Promise.all([
      store.limitUsage(SCOPES.filter(isDefined)),
      ...QUEUES.map((queue) => store.groups({ queue, limit: 10 })),
    ]);
  }

  readNotices(): Promise<unknown> {
    return Promise.all([readNotices(this.store), readCancelNotices(this.store, this.#ids)]);
  }

  /** Makes a result comparable with that of the other store. */
  normalize(result: unknown): unknown {
    if (Array.isArray(result)) return result.map((item) => this.normalize(item));
    if (typeof result !== 'object' || result === null) return result;
    const ignored = this.#tolerances.ignoredFields ?? [];
    const fields = Object.entries(result).filter(([key]) => !ignored.includes(key));
    return Object.fromEntries(fields.map(([key, value]) => [key, this.#normalizeField(key, value)]));
  }

  #normalizeField(key: string, value: unknown): unknown {
    if (['id', 'clonedFrom', 'follows', 'oldestLease'].includes(key)) return this.#ids.indexOf(String(value));
    if (key === 'samples') return (value as readonly string[]).map((id) => this.#ids.indexOf(id));
    if (key === 'token') return this.#leases.findIndex(({ token }) => token === value);
    // Cursors are opaque.
    if (key === 'next') return typeof value;
    // How far a search reads ahead is up to the store.
    if (key === 'scan') return typeof value;
    return this.normalize(value);
  }

  async #enqueue(jobs: readonly NewJob[], requestId: string | undefined): Promise<unknown> {
    try {
      const results = await this.store.enqueue(jobs, requestId === undefined ? undefined : { requestId });
      for (const { id } of results) if (!this.#ids.includes(id)) this.#ids.push(id);
      return results;
    } catch (error) {
      if (error instanceof RequestMismatchError) return error.code;
      throw error;
    }
  }

  #startClaim(request: ClaimRequest): void {
    const claim: WaitingClaim = { jobs: undefined, abort: new AbortController() };
    this.#waiting.push(claim);
    void this.store.claim({ ...request, signal: claim.abort.signal }).then((jobs) => {
      claim.jobs = jobs;
    });
  }

  #recordLeases(jobs: readonly LeasedJob[]): readonly LeasedJob[] {
    this.#leases.push(...jobs.map(({ id, token }) => ({ id, token })));
    return jobs;
  }

  #ack({ picks, result }: CallOf<'ack'>): Promise<unknown> {
    const lostOrNone = (pick: number) => (pick % 2 === 0 ? {} : ({ resultLost: true } as const));
    return this.store.ack(
      picks.map((pick) => ({ ...this.#lease(pick), ...(result === undefined ? lostOrNone(pick) : { result }) })),
    );
  }

  async #mark({ pick, state, releaseMs }: CallOf<'mark'>): Promise<unknown> {
    const lease = picked(this.#leases.toReversed(), pick) ?? UNKNOWN_LEASE;
    await this.store.commit({ writes: [{ namespace: 'steps', key: 'job', value: '' }], mark: { ...lease, state } });
    return releaseMs === undefined ? undefined : this.store.release([{ ...lease, delayMs: releaseMs }]);
  }

  async #action({ action, target, priority, queue }: CallOf<'action'>): Promise<unknown> {
    const selection =
      typeof target === 'string' ? { all: { state: target } } : { ids: target.map((pick) => this.#id(pick)) };
    if (action === 'reschedule')
      return this.store.reschedule(selection, (await storeTime(this.store)) + [-1, 50, 5000][priority]!, BY);
    if (action === 'reprioritise') return this.store.reprioritise(selection, priority, BY);
    if (action === 'transfer') return this.store.transfer(selection, queue, BY);
    return this.store[action](selection, BY);
  }

  async #limitCall(call: LimitCall): Promise<unknown> {
    const { store } = this;
    if (call.type === 'clearHold') return store.clearHold(call.scope);
    if (call.type === 'setLevel') {
      const id = this.#id(call.pick);
      return store.reprioritise({ ids: [id] }, priorityOf(call.level, (await store.job(id))?.group), BY);
    }
    const value = call.settings && JSON.stringify(call.settings);
    const key = limitKey(call.target);
    if (value === null) this.#limitKeys.delete(key);
    else this.#limitKeys.add(key);
    return (await store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key, value }] })).outcome;
  }

  async #plan(all: PlannedFilter): Promise<unknown> {
    // `mayBeStale` is a hint, which a store may set for more jobs than another does.
    const { asOf, mayBeStale: _hint, ...plan } = await this.store.plan({ all });
    this.#planned = { all, asOf };
    const { rows } = await this.store.browse({ state: 'dead' }, { limit: 100 });
    const { superseded } = await this.store.plan({ ids: rows.map(({ id }) => id) });
    return { ...plan, isSuperseded: rows.map(({ id }) => superseded?.includes(id)) };
  }

  /** Runs the next batch of the latest plan, whatever has happened since it was made. */
  async #plannedBatch({ action, limit }: CallOf<'plannedBatch'>): Promise<unknown> {
    if (this.#planned === undefined) return undefined;
    const { all, asOf } = this.#planned;
    const outcome = await this.store[action]({ ...this.#planned, limit }, BY);
    this.#planned = { all, asOf, ...(outcome.next === undefined ? {} : { cursor: outcome.next }) };
    return outcome;
  }

  async #clone({ pick, changes }: CallOf<'clone'>): Promise<unknown> {
    const cloned = await this.store.clone(this.#id(pick), BY, changes);
    if (cloned !== undefined) this.#ids.push(cloned.id);
    return cloned;
  }

  async #allPages(filter: JobFilter, limit: number): Promise<unknown> {
    const pages = [await this.store.browse(filter, { limit })];
    for (let cursor = pages[0]?.next; cursor !== undefined; cursor = pages.at(-1)?.next) {
      pages.push(await this.store.browse(filter, { limit, cursor }));
    }
    return pages;
  }

  #items<Fields>(picks: readonly number[], fields: Fields): (LeaseRef & Fields)[] {
    return picks.map((pick) => ({ ...this.#lease(pick), ...fields }));
  }

  #lease(pick: number): LeaseRef {
    return picked(this.#leases, pick) ?? UNKNOWN_LEASE;
  }

  #id(pick: number): string {
    return picked(this.#ids, pick) ?? 'unknown';
  }
}

function picked<Item>(items: readonly Item[], pick: number): Item | undefined {
  return items[pick % Math.max(1, items.length)];
}

function survivingCompaction(queues: readonly QueueSummary[]): unknown[] {
  return queues
    .filter(({ counts, paused }) => paused !== undefined || Object.values(counts).some((count) => count > 0))
    .map(({ throughput: _, evictedDead: __, ...summary }) => summary);
}

/** Leases with the same deadline have no defined order. Every store's ids end in the job number, in radix 10 or 36. */
function sortedByJob<Row extends { readonly id: string; readonly attempt: number }>(rows: readonly Row[]): Row[] {
  const position = ({ id }: Row) => Number.parseInt(id.slice(id.lastIndexOf('-') + 1), 36);
  return rows.toSorted((one, other) => position(one) - position(other) || one.attempt - other.attempt);
}

function unstartedOf({ unstarted }: { readonly unstarted?: true }): { readonly unstarted?: true } {
  return unstarted ? { unstarted } : {};
}

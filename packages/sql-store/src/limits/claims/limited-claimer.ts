import type { LimitScope } from '@holdfast/contract';
import { DEFAULT_WEIGHT, realTime } from '@holdfast/contract/internal';
import type { ClaimRow, SqlDatabase, Statements } from '../../statements.js';
import type { LimitRules } from '../limit-rules.js';
import type { RulesCache } from '../rules-cache.js';
import { lockOf, ScopeTransactions } from '../scope-locks.js';
import { ClaimRound, expectedLanes, type LimitedClaim, type RoundOutcome } from './claim-round.js';
import { LaneTable } from './lane-table.js';

/** A claim first handles this many full batches of wake-ups, any of which may announce a job of better priority. */
const CATCH_UP_ROUNDS = 20;
/** After this many claims in a row for which `claimInTurns` did nothing, only one in `SHORTCUT_EVERY` tries it. */
const SHORTCUT_MISSES_MAX = 3;
const SHORTCUT_EVERY = 16;

export interface LimitedClaimerParts {
  readonly database: SqlDatabase;
  readonly rules: RulesCache;
  /** Whether the queue has limits, and processes that handle different job names. */
  readonly isContested: (queue: string) => boolean;
  /** Called when the waiting claims of this process should try a queue again. */
  readonly retry: (queueId: number) => void;
  /** Called when the waiting claims of all processes should try these queues and their peers again. */
  readonly ready: (queueIds: readonly number[]) => void;
}

/** Later times are left to polling, which reports them again. */
const RETRY_WAIT_MS_MAX = 3_600_000;

/** One timer per queue, for the earliest time at which a rate, hold or pause may let a waiting claim through. */
class RetryTimers {
  readonly #retry: (queueId: number) => void;
  readonly #timers = new Map<number, { readonly atMs: number; readonly timer: NodeJS.Timeout }>();

  constructor(retry: (queueId: number) => void) {
    this.#retry = retry;
  }

  /** @param atMs on the clock of `realTime.monotonicMs()` */
  request(queueId: number, atMs: number): void {
    const inMs = atMs - realTime.monotonicMs();
    const earlier = this.#timers.get(queueId);
    if (inMs > RETRY_WAIT_MS_MAX || (earlier !== undefined && earlier.atMs <= atMs)) return;
    realTime.clearTimeout(earlier?.timer);
    const fire = () => {
      this.#timers.delete(queueId);
      this.#retry(queueId);
    };
    this.#timers.set(queueId, { atMs, timer: realTime.setTimeout(fire, Math.max(0, inMs)).unref() });
  }

  stop(): void {
    for (const { timer } of this.#timers.values()) realTime.clearTimeout(timer);
    this.#timers.clear();
  }
}

/**
 * Runs claims on queues that have limits, groups or holds, each as a transaction that locks its queues and limiters.
 */
export class LimitedClaimer {
  readonly #parts: LimitedClaimerParts;
  readonly #transactions: ScopeTransactions;
  readonly #timers: RetryTimers;
  readonly #claimed = new Set<number>();
  readonly #inLine = new Set<number>();
  readonly #withLimitedGroups = new Set<string>();
  /** For each busy queue, the number of claims in a row that `claimInTurns` has not served. */
  readonly #busy = new Map<string, number>();

  constructor(parts: LimitedClaimerParts) {
    this.#parts = parts;
    this.#transactions = new ScopeTransactions(parts.database);
    this.#timers = new RetryTimers(parts.retry);
  }

  /** Whether this process has claimed from the queue here. The end of one of its leases may then free a slot. */
  hasClaimed(queueId: number): boolean {
    return this.#claimed.has(queueId);
  }

  /** Whether the queue has limits as a whole, or a claim of this process has found a group with limits in it. */
  isLimited(queue: string): boolean {
    return this.#parts.rules.cached.isLimited(queue) || this.#withLimitedGroups.has(queue);
  }

  /** Whether the latest claim left the queue in a line, which it must leave even if its jobs are gone by now. */
  isInLine(queueId: number): boolean {
    return this.#inLine.has(queueId);
  }

  /** Whether the queue's latest claim was limited and got all the jobs that it asked for, as the next one may. */
  isBusy(queue: string): boolean {
    return this.#busy.has(queue);
  }

  /** Uses `SqlDatabase.claimWithin`. Returns `undefined` if that does not apply to the queues, as far as is known. */
  claimWithin(queues: readonly string[], values: Statements['claim']['values']) {
    const {
      database,
      rules: { cached: rules },
    } = this.#parts;
    if (rules.revision === null || queues.some((queue) => this.#needsRound(queue, rules))) return undefined;
    const concurrencies = queues.map((queue) => rules.queue(queue).concurrency ?? null);
    const isLimited = (_: unknown, index: number) => concurrencies[index] !== null;
    const locks = queues.filter(isLimited).map((queue) => lockOf({ kind: 'queue', queue }));
    if (locks.length === 0) return undefined;
    for (const id of values[0].filter(isLimited)) this.#claimed.add(id);
    return this.#transactions.inTurn(locks, () =>
      database.claimWithin!({ locks, concurrencies, revision: rules.revision }, values),
    );
  }

  async claim(claim: LimitedClaim): Promise<readonly ClaimRow[]> {
    let rules = this.#parts.rules.cached;
    const rows = await this.#claimInTurns(claim, rules);
    if (rows.length > 0) return rows;
    for (let round = 0, mayRepeat = true; ; round++) {
      const outcome = await this.#round(claim, rules, round < CATCH_UP_ROUNDS);
      if (outcome === 'outdated') rules = await this.#parts.rules.current();
      if (outcome === 'outdated' || outcome === 'behind') continue;
      this.#report(outcome);
      this.#noteBusy(claim, rules, outcome.rows);
      if (outcome.rows.length > 0 || !(outcome.hasMovedLines && mayRepeat)) return outcome.rows;
      // The line of a `perGroup` limiter may have moved after another of the claim's queues had closed its lane.
      mayRepeat = false;
    }
  }

  stop(): void {
    this.#timers.stop();
  }

  /** Uses `SqlDatabase.claimInTurns` where it is likely to succeed. */
  async #claimInTurns(claim: LimitedClaim, rules: LimitRules): Promise<readonly ClaimRow[]> {
    const { database } = this.#parts;
    const { queues, names = null, limit, leaseMs, worker, before } = claim;
    const queue = queues[0]!;
    const misses = this.#busy.get(queue);
    if (database.claimInTurns === undefined || queues.length > 1 || before || misses === undefined) return [];
    if (misses > SHORTCUT_MISSES_MAX && misses % SHORTCUT_EVERY > 0) return [];
    const { concurrency: groupConcurrency = null, rate, ordered, weight = DEFAULT_WEIGHT } = rules.groups(queue);
    if (rate || ordered || weight !== DEFAULT_WEIGHT || this.#needsRound(queue, rules)) return [];
    const lock = lockOf({ kind: 'queue', queue });
    const { concurrency = null } = rules.queue(queue);
    const version = { revision: rules.revision, laneVersion: rules.laneVersion(queue) };
    const rows = await this.#transactions.inTurn([lock], () =>
      database.claimInTurns!({ queue, lock, concurrency, groupConcurrency, ...version }, [
        names,
        limit,
        leaseMs,
        worker,
      ]),
    );
    if (rows.length > 0) this.#busy.set(queue, 0);
    return rows;
  }

  #needsRound(queue: string, rules: LimitRules): boolean {
    const { concurrency, rate, limiters } = rules.queue(queue);
    const { database, isContested } = this.#parts;
    return Boolean(rate || limiters?.length || (concurrency && !database.claimWithin)) || isContested(queue);
  }

  #noteBusy({ queues, limit }: LimitedClaim, rules: LimitRules, rows: readonly ClaimRow[]): void {
    const hasGroups = rows.some(({ group_key }) => group_key);
    const isBusy = rows.length === limit && (hasGroups || queues.some((queue) => this.#needsRound(queue, rules)));
    for (const queue of queues) {
      if (isBusy) this.#busy.set(queue, (this.#busy.get(queue) ?? 0) + 1);
      else this.#busy.delete(queue);
    }
  }

  #round(claim: LimitedClaim, rules: LimitRules, mayCatchUp: boolean): Promise<RoundOutcome | 'outdated' | 'behind'> {
    const scopes = [
      ...[...claim.queues, ...rules.linkedTo(claim.queues)].map((queue): LimitScope => ({ kind: 'queue', queue })),
      ...claim.queues
        .flatMap((queue) => rules.limitersOf(queue))
        .map(({ name }): LimitScope => ({ kind: 'limiter', limiter: name })),
    ];
    return this.#transactions.run(scopes, async (queries) => {
      const lanes = await LaneTable.read(queries, rules, claim.queues, expectedLanes(claim, rules));
      if (lanes === undefined) return 'outdated';
      if (lanes.isBehind && mayCatchUp) {
        await lanes.save(queries);
        return 'behind';
      }
      const expectsJobs = claim.queues.every((queue) => this.isBusy(queue));
      const outcome = await new ClaimRound(queries, rules, lanes, claim, this.#parts.isContested).run(expectsJobs);
      return lanes.isBehind && outcome.rows.length === 0 ? 'behind' : outcome;
    });
  }

  #report({ queues, hasMovedLines }: RoundOutcome): void {
    for (const { id, name, isInLine, hasLimitedGroup, retryAtMs } of queues) {
      this.#claimed.add(id);
      if (hasLimitedGroup) this.#withLimitedGroups.add(name);
      if (isInLine) this.#inLine.add(id);
      else this.#inLine.delete(id);
      this.#timers.request(id, retryAtMs);
    }
    if (hasMovedLines) this.#parts.ready(queues.map(({ id }) => id));
  }
}

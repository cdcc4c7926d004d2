import type { LimitScope } from '@holdfast/contract';
import type { ClaimRow, SqlDatabase } from '../../statements.js';
import type { LimitRules } from '../limit-rules.js';
import type { RulesCache } from '../rules-cache.js';
import { ScopeTransactions } from '../scope-locks.js';
import { ClaimRound, expectedLanes, type LimitedClaim, type RoundOutcome } from './claim-round.js';
import { LaneTable } from './lane-table.js';
import { RetryTimers } from './retry-timers.js';

/** A claim first handles this many full batches of wake-ups, any of which may announce a job of better priority. */
const CATCH_UP_ROUNDS = 20;

export interface LimitedClaimerParts {
  readonly database: SqlDatabase;
  readonly rules: RulesCache;
  /** Called when the waiting claims of this process should try a queue again. */
  readonly retry: (queueId: number) => void;
  /** Called when the waiting claims of all processes should try these queues and their peers again. */
  readonly ready: (queueIds: readonly number[]) => void;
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

  constructor(parts: LimitedClaimerParts) {
    this.#parts = parts;
    this.#transactions = new ScopeTransactions(parts.database);
    this.#timers = new RetryTimers(parts.retry);
  }

  /** Whether this process has claimed from the queue here. The end of one of its leases may then free a slot. */
  hasClaimed(queueId: number): boolean {
    return this.#claimed.has(queueId);
  }

  /** Whether the latest claim left the queue in a line, which it must leave even if its jobs are gone by now. */
  isInLine(queueId: number): boolean {
    return this.#inLine.has(queueId);
  }

  async claim(claim: LimitedClaim): Promise<readonly ClaimRow[]> {
    let rules = this.#parts.rules.cached;
    for (let round = 0, mayRepeat = true; ; round++) {
      const outcome = await this.#round(claim, rules, round < CATCH_UP_ROUNDS);
      if (outcome === 'outdated') rules = await this.#parts.rules.current();
      if (outcome === 'outdated' || outcome === 'behind') continue;
      this.#report(outcome);
      if (outcome.rows.length > 0 || !(outcome.hasMovedLines && mayRepeat)) return outcome.rows;
      // The line of a `perGroup` limiter may have moved after another of the claim's queues had closed its lane.
      mayRepeat = false;
    }
  }

  stop(): void {
    this.#timers.stop();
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
      const outcome = await new ClaimRound(queries, rules, lanes, claim).run();
      return lanes.isBehind && outcome.rows.length === 0 ? 'behind' : outcome;
    });
  }

  #report({ queues, hasMovedLines }: RoundOutcome): void {
    for (const { id, isInLine, retryAtMs } of queues) {
      this.#claimed.add(id);
      if (isInLine) this.#inLine.add(id);
      else this.#inLine.delete(id);
      this.#timers.request(id, retryAtMs);
    }
    if (hasMovedLines) this.#parts.ready(queues.map(({ id }) => id));
  }
}

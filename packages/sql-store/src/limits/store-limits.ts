import type { LimitScope } from '@holdfast/contract';
import type { ClaimWaker } from '../leases/claim-waker.js';
import { type SettleCall, type Settled, settle } from '../leases/settlement.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { JobIds } from '../rows/job-ids.js';
import type { SqlDatabase } from '../statements.js';
import { LimitedClaimer } from './claims/limited-claimer.js';
import { Holds } from './holds.js';
import { LimitReader } from './limit-reader.js';
import { RulesCache } from './rules-cache.js';

export interface StoreLimitsParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
  readonly isContested: (queue: string) => boolean;
}

/** Connects the components that enforce limits. */
export class StoreLimits {
  readonly rules: RulesCache;
  readonly reader: LimitReader;
  readonly claimer: LimitedClaimer;
  readonly #database: SqlDatabase;
  readonly #waker: () => ClaimWaker;
  readonly #holds: Holds;

  constructor(parts: StoreLimitsParts, waker: () => ClaimWaker) {
    const { database, jobIds, isContested } = parts;
    const rules = new RulesCache(database, jobIds);
    this.rules = rules;
    this.reader = new LimitReader({ ...parts, rules });
    this.claimer = new LimitedClaimer({
      database,
      rules,
      isContested,
      retry: (queueId) => waker().wakeHere([queueId]),
      ready: (queueIds) => waker().ready(queueIds),
    });
    this.#database = database;
    this.#waker = waker;
    this.#holds = new Holds(database, rules);
  }

  /** Settles leases, and places the holds that they ask for. */
  settle(call: SettleCall): Promise<Settled> {
    return call.holds === undefined ? settle(this.#database, call) : this.#holds.release(call, call.holds);
  }

  /** The queues in which these settlements may have freed a slot. Plain queues cause no notifications. */
  freedBy({ queueIds }: Settled): number[] {
    return queueIds.filter((id) => this.claimer.hasClaimed(id));
  }

  async clearHold(scope: LimitScope): Promise<boolean> {
    const wasHeld = await this.#holds.clear(scope);
    if (wasHeld) this.#waker().ready();
    return wasHeld;
  }
}

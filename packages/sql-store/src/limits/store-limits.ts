import type { LimitScope } from '@holdfast/contract';
import type { ClaimWaker } from '../leases/claim-waker.js';
import { type SettleCall, type Settled, settle } from '../leases/settlement.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { JobIds } from '../rows/job-ids.js';
import type { SqlDatabase } from '../statements.js';
import { LimitedClaimer } from './claims/limited-claimer.js';
import { LimitReader } from './limit-reader.js';
import { RulesCache } from './rules-cache.js';
import { UsageChanges } from './usage-changes.js';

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
  readonly #usage: UsageChanges;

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
    this.#usage = new UsageChanges(database, rules);
  }

  /** Settles leases, places the holds that they ask for, and takes back the starts of unstarted jobs. */
  settle(call: SettleCall): Promise<Settled> {
    return call.holds || call.unstarted ? this.#usage.settle(call) : settle(this.#database, call);
  }

  /** The queues in which these settlements may have freed a slot. Plain queues cause no notifications. */
  freedBy({ queueIds }: Settled): number[] {
    return queueIds.filter((id) => this.claimer.hasClaimed(id));
  }

  async clearHold(scope: LimitScope): Promise<boolean> {
    const wasHeld = await this.#usage.clearHold(scope);
    if (wasHeld) this.#waker().ready();
    return wasHeld;
  }
}

import type { GroupDefaults, GroupLimits, LimitBounds, LimiterLimits, QueueLimits } from '@holdfast/contract';
import { limitsOfGroup } from '@holdfast/contract/internal';

/** The key of the scope of a whole queue or limiter. All other keys are groups, which are never empty. */
export const WHOLE = '';

/** The recent starts and the hold of one scope. */
export interface Usage {
  readonly rules: ScopeRules;
  readonly key: string;
  starts: number[];
  /** 0 if that is unknown, or the scope is not held. */
  heldAtMs: number;
  /** 0 if the scope is not held. The hold may have ended. */
  heldUntilMs: number;
  /** The oldest record that a replay needs, and the size of a rewrite. Both are 0 until the first record. */
  location: number;
  bytes: number;
  /** The cost of the jobs that the claim in progress has started. */
  claimedCost: number;
}

/** The settings and usage of a queue or limiter, and of its groups. */
export interface ScopeRules {
  readonly name: string;
  readonly isLimiter: boolean;
  /** By key. Only scopes with starts or a hold are present. */
  readonly usage: Map<string, Usage>;
  boundsOf(key: string): LimitBounds;
}

const NO_LIMITS = {};

export class LimiterRules implements ScopeRules {
  readonly name: string;
  readonly isLimiter = true;
  readonly usage = new Map<string, Usage>();
  /** The queues that list this limiter. */
  readonly queues = new Set<QueueRules>();
  limits: LimiterLimits = NO_LIMITS;

  constructor(name: string) {
    this.name = name;
  }

  boundsOf(key: string): LimitBounds {
    return (key !== WHOLE) === (this.limits.perGroup === true) ? this.limits : NO_LIMITS;
  }
}

/** What is stored for one group. */
export interface GroupSettings {
  readonly limits: GroupLimits;
  /** See `pauseEndMs`. */
  readonly pausedUntilMs: number;
}

export class QueueRules implements ScopeRules {
  readonly name: string;
  readonly isLimiter = false;
  readonly usage = new Map<string, Usage>();
  readonly groupSettings = new Map<string, GroupSettings>();
  limits: QueueLimits = NO_LIMITS;
  /** The limiters that the queue lists, by kind and in name order. */
  sharedLimiters: readonly LimiterRules[] = [];
  perGroupLimiters: readonly LimiterRules[] = [];
  #groups: GroupDefaults = NO_LIMITS;
  #ofAnyGroup: GroupLimits = NO_LIMITS;

  constructor(name: string) {
    this.name = name;
  }

  get groups(): GroupDefaults {
    return this.#groups;
  }

  set groups(defaults: GroupDefaults) {
    this.#groups = defaults;
    this.#ofAnyGroup = limitsOfGroup(defaults);
  }

  /** Whether anything can keep a job without a group from starting. */
  get limitsUngrouped(): boolean {
    const { concurrency, rate } = this.limits;
    return Boolean(concurrency || rate || this.sharedLimiters.length > 0 || this.usage.has(WHOLE));
  }

  boundsOf(key: string): GroupLimits {
    if (key === WHOLE) return this.limits;
    const own = this.groupSettings.get(key);
    return own === undefined ? this.#ofAnyGroup : limitsOfGroup(this.#groups, own.limits);
  }
}

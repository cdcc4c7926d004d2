import { hash } from 'node:crypto';
import type { Entry, GroupDefaults, LimiterLimits, LimitScope, QueueLimits } from '@holdfast/contract';
import {
  deadJobsHold,
  limiterScope,
  limitKey,
  limitsInForce,
  parseLimitEntry,
  parseLimitKey,
} from '@holdfast/contract/internal';

export interface Limiter {
  readonly name: string;
  readonly limits: LimiterLimits;
  /** The queues that list it. */
  readonly queues: readonly string[];
}

type Declared = QueueLimits & GroupDefaults & LimiterLimits;

/** One revision of the settings of all queues and limiters. Those of single groups are too many to keep in memory. */
export class LimitRules {
  readonly revision: string | null;
  readonly #entries = new Map<string, { readonly limits: Declared; readonly version: string }>();
  /** The queues that list each limiter. */
  readonly #members = new Map<string, string[]>();

  constructor(revision: string | null, entries: readonly Pick<Entry, 'key' | 'value' | 'version'>[]) {
    this.revision = revision;
    for (const { key, value, version } of entries) {
      const { target, settings } = parseLimitEntry(key, value);
      const limits: Declared = limitsInForce(settings);
      this.#entries.set(key, { limits, version });
      if (target.kind !== 'queue') continue;
      for (const name of new Set(limits.limiters)) {
        if (!this.#members.has(name)) this.#members.set(name, []);
        this.#members.get(name)!.push(target.queue);
      }
    }
  }

  queue(queue: string): QueueLimits {
    return this.#entries.get(limitKey({ kind: 'queue', queue }))?.limits ?? {};
  }

  /** Whether any limit counts the jobs of the queue as a whole. */
  isLimited(queue: string): boolean {
    const { concurrency, rate } = this.queue(queue);
    return Boolean(concurrency || rate) || this.scopesOf(queue).length > 1;
  }

  groups(queue: string): GroupDefaults {
    return this.#entries.get(limitKey({ kind: 'groups', queue }))?.limits ?? {};
  }

  limiter(name: string): Limiter {
    const limits = this.#entries.get(limitKey({ kind: 'limiter', limiter: name }))?.limits ?? {};
    return { name, limits, queues: this.#members.get(name) ?? [] };
  }

  /** In name order, which is the order in which they are asked. */
  limitersOf(queue: string): Limiter[] {
    return [...new Set(this.queue(queue).limiters)].sort().map((name) => this.limiter(name));
  }

  /** The scopes that limit a queue as a whole, or else one of its groups: its own, then those of its limiters. */
  scopesOf(queue: string, group?: string): LimitScope[] {
    const limiters = this.limitersOf(queue).filter(
      ({ limits }) => (limits.perGroup ?? false) === (group !== undefined),
    );
    const own: LimitScope = group === undefined ? { kind: 'queue', queue } : { kind: 'group', queue, group };
    return [own, ...limiters.flatMap(({ name, limits }) => limiterScope(name, limits, group) ?? [])];
  }

  /** The queues in which a redriven job goes to the back of its group. */
  get continuingQueues(): string[] {
    return [...this.#entries].flatMap(([key, { limits }]) => {
      const target = parseLimitKey(key);
      return target?.kind === 'groups' && limits.ordered && !deadJobsHold(limits) ? [target.queue] : [];
    });
  }

  /** The given queues, and those that share a limiter with them. */
  withPeers(queues: readonly string[]): string[] {
    const limiters = new Set(queues.flatMap((queue) => this.queue(queue).limiters ?? []));
    return [...new Set([...queues, ...[...limiters].flatMap((name) => this.limiter(name).queues)])];
  }

  /**
   * The queues that `perGroup` limiters connect to the given ones, directly or not. A lease that ends in one of them
   * can let its group run in another, so their wake-ups are handled together.
   */
  linkedTo(queues: readonly string[]): string[] {
    const seen = new Set<string>();
    const linked = new Set<string>();
    const pending = [...queues];
    for (const queue of pending) {
      for (const limiter of this.#perGroupLimiters(queue)) {
        if (seen.has(limiter.name) || limiter.queues.length < 2) continue;
        seen.add(limiter.name);
        for (const member of limiter.queues) if (!linked.has(member) && linked.add(member)) pending.push(member);
      }
    }
    return [...linked];
  }

  /** Changes whenever settings change that may have closed a lane of the queue, except those of single groups. */
  laneVersion(queue: string): string {
    const keys = this.#perGroupLimiters(queue).flatMap(({ name, queues }) => [
      limitKey({ kind: 'limiter', limiter: name }),
      ...queues.map((member) => limitKey({ kind: 'queue', queue: member })),
    ]);
    const versions = [limitKey({ kind: 'groups', queue }), ...keys].map((key) => this.#entries.get(key)?.version);
    return hash('sha256', versions.join(), 'base64');
  }

  #perGroupLimiters(queue: string): Limiter[] {
    return this.limitersOf(queue).filter(({ limits }) => limits.perGroup);
  }
}

import type { GroupDefaults, LimiterLimits, LimitScope, LimitTarget, Rate } from '@holdfast/contract';
import { LIMITS_NAMESPACE, limitKey, limitsInForce, limitsOfGroup, parseLimitEntry } from '@holdfast/contract/internal';
import type { MovedEntry, MovedUsage } from '@holdfast/contract/moving';

/** Reduces exported starts and holds to those that still limit something. Stores drop the others at different times. */
export class UsageInEffect {
  readonly #nowMs: number;
  /** The limits in force, by the key of their entry. */
  readonly #limits = new Map<string, GroupDefaults & LimiterLimits>();

  constructor(nowMs: number) {
    this.#nowMs = nowMs;
  }

  /** Call for all entries before `of`. */
  observe({ namespace, key, value }: MovedEntry): void {
    if (namespace === LIMITS_NAMESPACE) this.#limits.set(key, limitsInForce(parseLimitEntry(key, value).settings));
  }

  /** @returns by the key of each scope that has any: the end of its hold or 0, followed by its starts */
  async of(batches: AsyncIterable<readonly MovedUsage[]>): Promise<Map<string, number[]>> {
    const found = new Map<string, number[]>();
    for await (const batch of batches) {
      for (const { scope, starts, heldUntilMs = 0 } of batch) {
        const rate = this.#rateOf(scope);
        const first = starts.findIndex((atMs, index) => index % 2 === 0 && rate && atMs + rate.perMs > this.#nowMs);
        const counted = first === -1 ? [] : starts.slice(first);
        const holdEndMs = heldUntilMs > this.#nowMs ? heldUntilMs : 0;
        if (holdEndMs > 0 || counted.length > 0) found.set(limitKey(scope), [holdEndMs, ...counted]);
      }
    }
    return found;
  }

  #rateOf(scope: LimitScope): Rate | null | undefined {
    if (scope.kind === 'queue') return this.#limitsOf(scope).rate;
    if (scope.kind === 'group') {
      return limitsOfGroup(this.#limitsOf({ kind: 'groups', queue: scope.queue }), this.#limitsOf(scope)).rate;
    }
    const { rate, perGroup = false } = this.#limitsOf({ kind: 'limiter', limiter: scope.limiter });
    return perGroup === (scope.group !== undefined) ? rate : undefined;
  }

  #limitsOf(target: LimitTarget): GroupDefaults & LimiterLimits {
    return this.#limits.get(limitKey(target)) ?? {};
  }
}

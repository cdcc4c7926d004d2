import type {
  GroupDefaults,
  GroupLimits,
  LimitBounds,
  LimiterLimits,
  LimitScope,
  LimitSettings,
  LimitsByKind,
  LimitTarget,
} from '@holdfast/contract';
import {
  deadJobsHold,
  holdScope,
  limiterScope,
  limitKey,
  limitsInForce,
  limitsOfGroup,
  parseLimitEntry,
  pauseEndMs,
} from '@holdfast/contract/rules';
import type { MemoryJob } from '../jobs/memory-job.js';

/** The parsed entries of `LIMITS_NAMESPACE`, and the limits and scopes that follow from them. */
export class SettingsTable {
  readonly #settings = new Map<string, LimitSettings>();

  /** Call for each write to the namespace. */
  observe(key: string, value: string | null): void {
    if (value === null) this.#settings.delete(key);
    else this.#settings.set(key, parseLimitEntry(key, value).settings);
  }

  clear(): void {
    this.#settings.clear();
  }

  groupDefaults(queue: string): GroupDefaults {
    return this.#inForce({ kind: 'groups', queue });
  }

  groupLimits(queue: string, group: string): GroupLimits {
    return limitsOfGroup(this.groupDefaults(queue), this.#inForce({ kind: 'group', queue, group }));
  }

  /** Whether the job is dead and keeps its place in an ordered group. */
  isHoldingGroup({ state, group, shape }: MemoryJob): boolean {
    return state === 'dead' && group !== undefined && deadJobsHold(this.groupDefaults(shape.queue));
  }

  boundsOf(scope: LimitScope): LimitBounds {
    if (scope.kind === 'queue') return this.#inForce(scope);
    if (scope.kind === 'group') return this.groupLimits(scope.queue, scope.group);
    const limits = this.#limiter(scope.limiter);
    return (limits.perGroup ?? false) === (scope.group !== undefined) ? limits : {};
  }

  /** When the scope's pause ends, or 0. Only groups have pauses in their settings. */
  pauseEndMs(scope: LimitScope): number {
    return pauseEndMs(this.#settings.get(limitKey(scope)));
  }

  /** The scopes that must allow a job to start: its queue, its group, and then its limiters in name order. */
  scopesOf({ shape: { queue }, group }: MemoryJob): LimitScope[] {
    return [
      { kind: 'queue', queue },
      ...(group === undefined ? [] : [{ kind: 'group' as const, queue, group }]),
      ...this.#limitersOf(queue).flatMap((name) => limiterScope(name, this.#limiter(name), group) ?? []),
    ];
  }

  /** Whether the job's lease counts in the scope. */
  includes(scope: LimitScope, { shape: { queue }, group }: MemoryJob): boolean {
    const hasQueue = scope.kind === 'limiter' ? this.#limitersOf(queue).includes(scope.limiter) : scope.queue === queue;
    return hasQueue && (!('group' in scope) || scope.group === group);
  }

  /** @param name The limiter that the hold names, if any. */
  scopeToHold({ shape: { queue }, group }: MemoryJob, name: string | undefined): LimitScope {
    const isListed = name !== undefined && this.#limitersOf(queue).includes(name);
    return holdScope({ queue, group }, isListed ? { name, limits: this.#limiter(name) } : undefined);
  }

  #limitersOf(queue: string): string[] {
    return [...new Set(this.#inForce({ kind: 'queue', queue }).limiters)].sort();
  }

  #limiter(limiter: string): LimiterLimits {
    return this.#inForce({ kind: 'limiter', limiter });
  }

  #inForce<Target extends LimitTarget>(target: Target): LimitsByKind[Target['kind']] {
    return limitsInForce(this.#settings.get(limitKey(target))) as LimitsByKind[Target['kind']];
  }
}

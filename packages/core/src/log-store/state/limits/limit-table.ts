import type { LimitScope, LimitSettings, LimitTarget } from '@holdfast/contract';
import { limitsInForce, parseLimitEntry, parseLimitKey, pauseEndMs } from '@holdfast/contract/internal';
import { RecordError } from '../records/record-body.js';
import { scopeName, startItemBytes } from '../records/usage-record.js';
import { LimiterRules, QueueRules, type ScopeRules } from './scope-rules.js';

/**
 * The limits in force, derived from the entries in `LIMITS_NAMESPACE`. Rules are kept by name, because settings can
 * precede their queue and must not make it appear in lists. Like queues, rules are never deleted.
 */
export class LimitTable {
  readonly #queues = new Map<string, QueueRules>();
  readonly #limiters = new Map<string, LimiterRules>();
  readonly #changed: (rules: QueueRules, target?: LimitTarget) => void;

  /** @param changed called for a queue when it gets rules, and when the settings of a target that affects it change */
  constructor(changed: (rules: QueueRules, target?: LimitTarget) => void) {
    this.#changed = changed;
  }

  queue(name: string): QueueRules | undefined {
    return this.#queues.get(name);
  }

  queues(): Iterable<QueueRules> {
    return this.#queues.values();
  }

  *all(): Iterable<ScopeRules> {
    yield* this.#queues.values();
    yield* this.#limiters.values();
  }

  rulesOf(scope: LimitScope): ScopeRules | undefined {
    return (scope.kind === 'limiter' ? this.#limiters : this.#queues).get(scopeName(scope));
  }

  rulesFor(scope: LimitScope): ScopeRules {
    return scope.kind === 'limiter' ? this.#limiterFor(scope.limiter) : this.#queueFor(scope.queue);
  }

  /** Applies an ENTRY of the namespace. @param value `null` if it was deleted @throws RecordError */
  observe(key: string, value: string | null): void {
    const { target, settings } = parsed(key, value);
    if (target === undefined) return;
    if (target.kind === 'limiter') {
      const limiter = this.#limiterFor(target.limiter);
      limiter.limits = limitsInForce(settings);
      for (const rules of [...limiter.queues]) {
        this.#linkLimiters(rules);
        this.#changed(rules, target);
      }
      return;
    }
    const rules = this.#queueFor(target.queue);
    if (target.kind === 'group') {
      if (settings === undefined) rules.groupSettings.delete(target.group);
      else
        rules.groupSettings.set(target.group, { limits: limitsInForce(settings), pausedUntilMs: pauseEndMs(settings) });
    } else if (target.kind === 'groups') {
      rules.groups = limitsInForce(settings);
    } else {
      rules.limits = limitsInForce(settings);
      this.#linkLimiters(rules);
    }
    this.#changed(rules, target);
  }

  #linkLimiters(rules: QueueRules): void {
    for (const limiter of [...rules.sharedLimiters, ...rules.perGroupLimiters]) limiter.queues.delete(rules);
    const limiters = [...new Set(rules.limits.limiters)].sort().map((name) => this.#limiterFor(name));
    for (const limiter of limiters) limiter.queues.add(rules);
    rules.sharedLimiters = limiters.filter(({ limits }) => !limits.perGroup);
    rules.perGroupLimiters = limiters.filter(({ limits }) => limits.perGroup);
  }

  #queueFor(name: string): QueueRules {
    let rules = this.#queues.get(name);
    if (rules === undefined) {
      rules = new QueueRules(name);
      this.#queues.set(name, rules);
      this.#changed(rules);
    }
    return rules;
  }

  #limiterFor(name: string): LimiterRules {
    const limiter = this.#limiters.get(name) ?? new LimiterRules(name);
    this.#limiters.set(name, limiter);
    return limiter;
  }
}

/** An upper bound on the USAGE items that the start of one job in this queue writes. */
export function bytesPerStart(rules: QueueRules, groupBytesMax: number): number {
  const bytesIn = ({ name }: ScopeRules, keyBytes: number) => startItemBytes(Buffer.byteLength(name) + keyBytes);
  let bytes = rules.limits.rate ? bytesIn(rules, 0) : 0;
  if (rules.groups.rate || rules.groupSettings.size > 0) bytes += bytesIn(rules, groupBytesMax);
  for (const limiter of rules.sharedLimiters) if (limiter.limits.rate) bytes += bytesIn(limiter, 0);
  for (const limiter of rules.perGroupLimiters) if (limiter.limits.rate) bytes += bytesIn(limiter, groupBytesMax);
  return bytes;
}

function parsed(key: string, value: string | null): { target: LimitTarget | undefined; settings?: LimitSettings } {
  if (value === null) return { target: parseLimitKey(key) };
  try {
    return parseLimitEntry(key, value);
  } catch (error) {
    throw new RecordError(`has invalid limits. ${(error as Error).message}`, { cause: error });
  }
}

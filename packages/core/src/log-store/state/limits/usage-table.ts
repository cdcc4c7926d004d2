import type { LimitScope, Starts } from '@holdfast/contract';
import { addStart, pruneStarts, startsEndMs } from '@holdfast/contract/internal';
import { scopeGroup, scopeOf, stateItemBytes, type UsageItem } from '../records/usage-record.js';
import type { SegmentBytes } from '../retention/segment-bytes.js';
import type { LimitTable } from './limit-table.js';
import type { ScopeRules, Usage } from './scope-rules.js';

/** A sweep visits all scopes, so one that has expired may stay in memory for this long. */
const SWEEP_INTERVAL_MS = 10_000;
/** V8 reserves at least this many more elements when `push` grows an array. */
const ARRAY_SLACK = 16;

/** The recent starts and holds of all scopes. Each is kept in its `ScopeRules`, where a claim finds it. */
export class UsageTable {
  readonly #limits: LimitTable;
  readonly #liveBytes: SegmentBytes;
  /** Set while a sweep is unfinished. */
  #unswept: Iterator<Usage> | undefined;
  #firstEndMs = Number.POSITIVE_INFINITY;
  #sweptAtMs = 0;

  constructor(limits: LimitTable, liveBytes: SegmentBytes) {
    this.#limits = limits;
    this.#liveBytes = liveBytes;
  }

  find(scope: LimitScope): Usage | undefined {
    return this.#limits.rulesOf(scope)?.usage.get(scopeGroup(scope));
  }

  /** The table may change during the iteration. */
  *all(): Generator<Usage, void> {
    for (const rules of this.#limits.all()) yield* rules.usage.values();
  }

  /** Includes starts and holds that have expired but were not swept yet. */
  *exported(): Generator<{ scope: LimitScope; starts: Starts; heldUntilMs?: number }, void> {
    for (const usage of this.all()) {
      const { starts, heldUntilMs } = usage;
      if (starts.length === 0 && heldUntilMs === 0) continue;
      yield { scope: scopeOfUsage(usage), starts: [...starts], ...(heldUntilMs > 0 && { heldUntilMs }) };
    }
  }

  /** Applies one item of USAGE. */
  apply(item: UsageItem, location: number): void {
    const usage = this.usageFor(this.#limits.rulesFor(item.scope), scopeGroup(item.scope));
    if (item.change === 'start') {
      pruneStarts(usage.starts, { max: item.cost, perMs: item.perMs }, item.atMs);
      addStartTo(usage, item.cost, item.atMs);
    } else {
      usage.heldAtMs = item.heldAtMs ?? 0;
      usage.heldUntilMs = item.heldUntilMs;
      if (item.change === 'state') usage.starts = [...item.starts];
    }
    this.written(usage, item, location);
  }

  /** Creates the usage if necessary. `written` must follow. */
  usageFor(rules: ScopeRules, key: string): Usage {
    let usage = rules.usage.get(key);
    if (usage === undefined) {
      usage = { rules, key, starts: [], heldAtMs: 0, heldUntilMs: 0, location: 0, bytes: 0, claimedCost: 0 };
      rules.usage.set(key, usage);
    }
    return usage;
  }

  /** Call for an item whose change was already made. A claim needs each start before it can choose the next job. */
  written(usage: Usage, { change }: UsageItem, location: number): void {
    this.#liveBytes.remove(usage.location, usage.bytes);
    if (usage.location === 0 || change === 'state') usage.location = location;
    usage.bytes = stateItemBytes(usage.rules.name.length + usage.key.length, usage);
    this.#liveBytes.add(usage.location, usage.bytes);
    this.#firstEndMs = Math.min(this.#firstEndMs, endOf(usage));
  }

  /** Deletes the usage if it no longer limits anything, and returns whether it did. */
  deleteIfExpired(usage: Usage, nowMs: number): boolean {
    if (endOf(usage) > nowMs) return false;
    this.#liveBytes.remove(usage.location, usage.bytes);
    usage.rules.usage.delete(usage.key);
    return true;
  }

  /** The wall-clock time at which to call `sweep`, or Infinity. */
  get nextSweepMs(): number {
    return this.#unswept === undefined ? Math.max(this.#firstEndMs, this.#sweptAtMs + SWEEP_INTERVAL_MS) : 0;
  }

  /** Call when a rate may have been shortened or removed. */
  sweepSoon(): void {
    if (this.#firstEndMs !== Number.POSITIVE_INFINITY) this.#firstEndMs = 0;
  }

  /** Visits up to `limit` scopes, and reports those that it deletes. */
  sweep(nowMs: number, limit: number, deleted: (usage: Usage) => void): void {
    if (this.#unswept === undefined) this.#firstEndMs = Number.POSITIVE_INFINITY;
    this.#unswept ??= this.all();
    this.#sweptAtMs = nowMs;
    for (let left = limit; left > 0; left--) {
      const { done, value: usage } = this.#unswept.next();
      if (done) {
        this.#unswept = undefined;
        return;
      }
      if (this.deleteIfExpired(usage, nowMs)) deleted(usage);
      else this.#firstEndMs = Math.min(this.#firstEndMs, endOf(usage));
    }
  }
}

/** Keeps short lists at their exact size: most groups have few starts, and the slack would outweigh them. */
export function addStartTo(usage: Usage, cost: number, atMs: number): void {
  const isShort = usage.starts.length < ARRAY_SLACK;
  const starts = isShort ? usage.starts.slice() : usage.starts;
  addStart(starts, cost, atMs);
  if (isShort) usage.starts = starts.slice();
}

export function scopeOfUsage({ rules, key }: Usage): LimitScope {
  return scopeOf(rules.isLimiter, rules.name, key);
}

function endOf({ rules, key, starts, heldUntilMs }: Usage): number {
  const { rate } = rules.boundsOf(key);
  return Math.max(heldUntilMs, rate ? startsEndMs(starts, rate) : 0);
}

import type { Clock, Rate } from '@holdfast/contract';
import { removeStart } from '@holdfast/contract/internal';
import { SKIPPABLE } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type ScopeRules, type Usage, WHOLE } from '../../state/limits/scope-rules.js';
import { addStartTo, scopeOfUsage } from '../../state/limits/usage-table.js';
import { RECORD } from '../../state/records/record-kinds.js';
import {
  encodeUsage,
  type StoredHold,
  startItemBytes,
  type UsageItem,
  usageBodyBytes,
} from '../../state/records/usage-record.js';
import type { Commits } from '../commit/commits.js';
import { type FeatureParts, storesDetails } from '../commit/log-features.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import { limitersOf } from './limiter-lines.js';

export interface UsageWriterParts {
  readonly table: JobTable;
  readonly log: FeatureParts['log'];
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
  readonly clock: Clock;
}

const WORD = 2 ** 32;
/** Limits the size of a record that rewrites scopes, and the length of a compaction step. */
const SCOPES_PER_CHUNK = 200;

/** Writes USAGE records, which make starts and holds survive a restart. */
export class UsageWriter {
  readonly #parts: UsageWriterParts;
  /** The scopes in which the claim in progress has started jobs. */
  #started: { readonly usage: Usage; readonly atMs: number; readonly perMs: number }[] = [];
  #startedBytes = 0;
  /** The scopes in which the call in progress has taken back starts, or moved times from the future to now. */
  readonly #corrected = new Set<Usage>();

  constructor(parts: UsageWriterParts) {
    this.#parts = parts;
  }

  /** The size of the starts that `writeClaimed` will write. */
  get startedBytes(): number {
    return this.#startedBytes;
  }

  /** Counts a start at once. The scope's starts must be pruned, and `writeClaimed` must follow. */
  start(rules: ScopeRules, key: string, { perMs }: Rate, cost: number, atMs: number): void {
    const usage = this.#parts.table.usage.usageFor(rules, key);
    addStartTo(usage, cost, atMs);
    if (usage.claimedCost === 0) {
      this.#started.push({ usage, atMs, perMs });
      this.#startedBytes += startItemBytes(Buffer.byteLength(rules.name) + Buffer.byteLength(key));
    }
    usage.claimedCost += cost;
  }

  /** Call when `pruneStarts` or `moveHoldBack` has found a time in the future. `writeClaimed` must follow. */
  corrected(usage: Usage): void {
    this.#corrected.add(usage);
  }

  /** Takes back the start of a leased job in all its scopes. `writeCorrected` must follow. */
  returnStart(slot: number): void {
    const { table } = this.#parts;
    const rules = table.shapeOf(slot).lane.queue.limits;
    if (rules === undefined) return;
    const [cost, atMs] = [table.columns.costOf(slot), table.leases.leasedAtMs[table.columns.position[slot]!]!];
    for (const key of new Set([WHOLE, table.groups.keyOfJob(slot) ?? WHOLE])) {
      for (const scope of [rules, ...limitersOf(rules, key)]) {
        const usage = scope.usage.get(key);
        if (usage === undefined || !removeStart(usage.starts, cost, atMs)) continue;
        this.#corrected.add(usage);
        table.recheckScope(scope, key);
      }
    }
  }

  /** Call before the ATTEMPT is written, so that no replay finds a lease without its starts. */
  writeClaimed(): void {
    if (this.#started.length > 0) this.#writeStarts();
    this.writeCorrected();
  }

  writeCorrected(): void {
    if (this.#corrected.size === 0) return;
    const corrected = [...this.#corrected];
    this.#corrected.clear();
    for (let from = 0; from < corrected.length; from += SCOPES_PER_CHUNK) {
      const chunk = corrected.slice(from, from + SCOPES_PER_CHUNK);
      const items = this.#statesOf(chunk);
      // Without this record, a restart can only delay the scope's jobs.
      if (usageBodyBytes(items) <= this.#parts.diskBudget.bytesFor('change')) this.#write(chunk, items);
    }
  }

  /** Sets a scope's hold. Times of 0 clear it. */
  hold(usage: Usage, heldAtMs: number, heldUntilMs: number): void {
    usage.heldAtMs = heldAtMs;
    usage.heldUntilMs = heldUntilMs;
    this.#write([usage], [{ scope: scopeOfUsage(usage), change: 'hold', ...this.#holdOf(usage) }]);
  }

  /** Rewrites the scopes that a replay could not restore without this segment. Yields between chunks. */
  *rewrite(segmentNumber: number): Generator<void, void> {
    const { table, clock } = this.#parts;
    const end = (segmentNumber + 1) * WORD;
    const chunk: Usage[] = [];
    let visited = 0;
    for (const usage of table.usage.all()) {
      if (usage.location < end && !table.usage.deleteIfExpired(usage, clock.now())) chunk.push(usage);
      if (++visited % SCOPES_PER_CHUNK !== 0) continue;
      this.#write(chunk, this.#statesOf(chunk));
      chunk.length = 0;
      yield;
    }
    this.#write(chunk, this.#statesOf(chunk));
  }

  #writeStarts(): void {
    const usages: Usage[] = [];
    const items: UsageItem[] = [];
    for (const { usage, atMs, perMs } of this.#started) {
      usages.push(usage);
      items.push({ scope: scopeOfUsage(usage), change: 'start', atMs, cost: usage.claimedCost, perMs });
      usage.claimedCost = 0;
    }
    this.#write(usages, items, this.#startedBytes);
    this.#started = [];
    this.#startedBytes = 0;
  }

  #write(usages: readonly Usage[], items: readonly UsageItem[], bodyBytes = usageBodyBytes(items)): void {
    if (items.length === 0) return;
    const { table, commits } = this.#parts;
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.usage, bodyBytes, SKIPPABLE);
    encodeUsage(record, items);
    for (let index = 0; index < items.length; index++)
      table.usage.written(usages[index]!, items[index]!, record.location);
  }

  #statesOf(usages: readonly Usage[]): UsageItem[] {
    return usages.map((one) => ({
      scope: scopeOfUsage(one),
      change: 'state',
      ...this.#holdOf(one),
      starts: one.starts,
    }));
  }

  /** Release 0.5.0 cannot read when a hold was placed. */
  #holdOf({ heldAtMs, heldUntilMs }: Usage): StoredHold {
    return storesDetails(this.#parts.log) ? { heldAtMs, heldUntilMs } : { heldUntilMs };
  }
}

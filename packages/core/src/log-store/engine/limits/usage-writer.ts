import type { Clock, Rate } from '@holdfast/contract';
import { SKIPPABLE } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { ScopeRules, Usage } from '../../state/limits/scope-rules.js';
import { addStartTo, scopeOfUsage } from '../../state/limits/usage-table.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { encodeUsage, startItemBytes, type UsageItem, usageBodyBytes } from '../../state/records/usage-record.js';
import type { Commits } from '../commit/commits.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';

export interface UsageWriterParts {
  readonly table: JobTable;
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
  /** The scopes whose starts the claim in progress has moved from the future to now. */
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

  /** Call when `pruneStarts` has found starts in the future. `writeClaimed` must follow. */
  corrected(usage: Usage): void {
    this.#corrected.add(usage);
  }

  /** Call before the ATTEMPT is written, so that no replay finds a lease without its starts. */
  writeClaimed(): void {
    if (this.#started.length > 0) this.#writeStarts();
    if (this.#corrected.size === 0) return;
    const corrected = [...this.#corrected];
    this.#corrected.clear();
    for (let from = 0; from < corrected.length; from += SCOPES_PER_CHUNK) {
      const chunk = corrected.slice(from, from + SCOPES_PER_CHUNK);
      const items = chunk.map(stateOf);
      // Without this record, a restart can only delay the scope's jobs.
      if (usageBodyBytes(items) <= this.#parts.diskBudget.bytesFor('change')) this.#write(chunk, items);
    }
  }

  /** Sets the end of a scope's hold. 0 clears it. */
  hold(usage: Usage, heldUntilMs: number): void {
    usage.heldUntilMs = heldUntilMs;
    this.#write([usage], [{ scope: scopeOfUsage(usage), change: 'hold', heldUntilMs }]);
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
      this.#write(chunk, chunk.map(stateOf));
      chunk.length = 0;
      yield;
    }
    this.#write(chunk, chunk.map(stateOf));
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
}

function stateOf(usage: Usage): UsageItem {
  return { scope: scopeOfUsage(usage), change: 'state', heldUntilMs: usage.heldUntilMs, starts: usage.starts };
}

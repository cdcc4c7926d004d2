import type { Clock, Rate } from '@holdfast/contract';
import { addStart } from '@holdfast/contract/rules';
import { SKIPPABLE } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { ScopeRules, Usage } from '../../state/limits/scope-rules.js';
import { scopeOfUsage } from '../../state/limits/usage-table.js';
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
  /** What the claim in progress has started in each scope. */
  readonly #started = new Map<Usage, Extract<UsageItem, { change: 'start' }>>();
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
    addStart(usage.starts, cost, atMs);
    const earlier = this.#started.get(usage);
    const scope = earlier?.scope ?? scopeOfUsage(usage);
    this.#started.set(usage, { scope, change: 'start', atMs, cost: cost + (earlier?.cost ?? 0), perMs });
    if (earlier === undefined) this.#startedBytes += startItemBytes(Buffer.byteLength(rules.name + key));
  }

  /** Call when `pruneStarts` has found starts in the future. `writeClaimed` must follow. */
  corrected(usage: Usage): void {
    this.#corrected.add(usage);
  }

  /** Call before the ATTEMPT is written, so that no replay finds a lease without its starts. */
  writeClaimed(): void {
    if (this.#started.size > 0) this.#write([...this.#started.keys()], [...this.#started.values()]);
    this.#started.clear();
    this.#startedBytes = 0;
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

  #write(usages: readonly Usage[], items: readonly UsageItem[]): void {
    if (items.length === 0) return;
    const { table, commits } = this.#parts;
    const bodyBytes = usageBodyBytes(items);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.usage, bodyBytes, SKIPPABLE);
    encodeUsage(record, items);
    for (const [index, usage] of usages.entries()) table.usage.written(usage, items[index]!, record.location);
  }
}

function stateOf(usage: Usage): UsageItem {
  return { scope: scopeOfUsage(usage), change: 'state', heldUntilMs: usage.heldUntilMs, starts: usage.starts };
}

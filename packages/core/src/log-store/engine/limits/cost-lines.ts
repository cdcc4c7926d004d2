import {
  type CostPlace,
  type CostRequest,
  DEFAULT_COST,
  hasLapsed,
  leaveCostLine,
  type RateState,
  waitInCostLine,
  yieldsToCostLine,
} from '@holdfast/contract/internal';
import { NONE } from '../../state/jobs/job-columns.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { QueueRules } from '../../state/limits/scope-rules.js';
import { keyOfNames } from '../../state/scheduling/name-filter.js';
import { type ClaimContext, limitersOf } from './limiter-lines.js';

const FIRST_PURGE_LINES = 1000;

/** The places of costly jobs (see `cost-line.ts` in the contract). A `key` is that of a group, or `WHOLE`. */
export class CostLines {
  readonly #table: JobTable;
  readonly #lines = new Map<string, CostPlace[]>();
  #purgeAtLines = FIRST_PURGE_LINES;

  constructor(table: JobTable) {
    this.#table = table;
  }

  mustYield(rules: QueueRules, key: string, slot: number, claim: ClaimContext): boolean {
    const line = this.#lineOf(rules, key);
    return line !== undefined && yieldsToCostLine(line, this.#requestOf(slot, claim), ratesOf(rules, key), claim.nowMs);
  }

  /** Call when a limit has turned the job down. */
  wait(rules: QueueRules, key: string, slot: number, claim: ClaimContext): void {
    const known = this.#lineOf(rules, key);
    if (known === undefined && this.#table.columns.costOf(slot) === DEFAULT_COST) return;
    const line = known ?? [];
    waitInCostLine(line, this.#requestOf(slot, claim), ratesOf(rules, key), claim.nowMs);
    if (known !== undefined || line.length === 0) return;
    if (this.#lines.size >= this.#purgeAtLines) this.#purge(claim.nowMs);
    this.#lines.set(nameOf(rules, key), line);
  }

  /** Call when the claim starts the job in `slot`, or with NONE when it finds no job. */
  leave(rules: QueueRules, key: string, slot: number, { claimant }: ClaimContext): void {
    const line = this.#lineOf(rules, key);
    if (line === undefined) return;
    const id = slot === NONE ? undefined : this.#table.columns.id[slot];
    if (leaveCostLine(line, keyOfNames(claimant.names), id)) this.#table.recheckScope(rules, key);
    if (line.length === 0) this.#lines.delete(nameOf(rules, key));
  }

  #lineOf(rules: QueueRules, key: string): CostPlace[] | undefined {
    return this.#lines.size === 0 ? undefined : this.#lines.get(nameOf(rules, key));
  }

  #requestOf(slot: number, { claimant }: ClaimContext): CostRequest {
    const { columns } = this.#table;
    const namesKey = keyOfNames(claimant.names);
    return { namesKey, job: columns.id[slot]!, priority: columns.priority[slot]!, cost: columns.costOf(slot) };
  }

  /** Deletes the lines of groups whose jobs were removed, which no claim will visit again. */
  #purge(nowMs: number): void {
    for (const [name, line] of this.#lines)
      if (line.every((place) => hasLapsed(place, nowMs))) this.#lines.delete(name);
    this.#purgeAtLines = Math.max(FIRST_PURGE_LINES, 2 * this.#lines.size);
  }
}

function nameOf({ name }: QueueRules, key: string): string {
  return `${name.length} ${name}${key}`;
}

function ratesOf(rules: QueueRules, key: string): RateState[] {
  return [rules, ...limitersOf(rules, key)].flatMap((scope) => {
    const { rate } = scope.boundsOf(key);
    return rate ? { rate, starts: scope.usage.get(key)?.starts ?? [] } : [];
  });
}

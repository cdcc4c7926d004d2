import { isFirstInLine, LINE_PATIENCE_MS, type LinePlace, leaveLine } from '@holdfast/contract/rules';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type LimiterRules, type QueueRules, WHOLE } from '../../state/limits/scope-rules.js';

/** The claims that have the same queues and names. */
export interface Claimant {
  /** `undefined` means all names. */
  readonly names: ReadonlySet<string> | undefined;
  /** The wall-clock time at which one of the claims was last made or waiting. */
  seenAtMs(nowMs: number): number;
}

interface Place extends LinePlace {
  /** Whose claim was turned down. A claim with other names sees other jobs, and so cannot give up the place. */
  claimant: Claimant;
  /** When the rate or hold will allow the job, or 0 if it does not wait for a time. */
  dueMs: number;
  /** The limiter was found free for the job, so the claimant's further claims no longer keep the place. */
  isOverdue: boolean;
  /** The queue has taken a job in the claim in progress. */
  isServed: boolean;
}

const FIRST_PURGE_LINES = 1000;

/**
 * The queues that each limiter scope has turned down, so that it can serve them in turn. A queue waits in at most one
 * line for each key. A line exists only while a queue waits in it, and only for a limiter that several queues list.
 */
export class LimiterLines {
  /** Counts the places that were given up, after which another queue may be first. */
  moves = 0;
  readonly #table: JobTable;
  readonly #lines = new Map<LimiterRules, Map<string, Place[]>>();
  readonly #served: { readonly limiter: LimiterRules; readonly key: string; readonly place: Place }[] = [];
  #purgeAtLines = FIRST_PURGE_LINES;

  constructor(table: JobTable) {
    this.#table = table;
  }

  /** The index of the limiter in whose line the queue waits, or -1. */
  indexOfWait(rules: QueueRules, key: string): number {
    if (this.#lines.size === 0) return -1;
    return limitersOf(rules, key).findIndex((limiter) => this.#placeOf(limiter, key, rules) !== undefined);
  }

  /**
   * Call when the limiter has capacity.
   * @returns `nowMs` if no other queue is ahead, and otherwise the time at which the first may lose its place
   */
  turnMs(limiter: LimiterRules, key: string, { name }: QueueRules, nowMs: number): number {
    const line = this.#lines.get(limiter)?.get(key);
    if (line === undefined) return nowMs;
    const { length } = line;
    for (const place of line.filter(({ queue }) => !this.#hasReadyJobs(queue, key))) leaveLine(line, place.queue);
    for (const place of line) if (!place.isOverdue) place.seenAtMs = place.claimant.seenAtMs(nowMs);
    const isFirst = isFirstInLine(line, name, nowMs);
    if (line.length < length) this.#moved(limiter, key, line);
    if (isFirst) return nowMs;
    const first = line[0]!;
    first.isOverdue ||= first.dueMs <= nowMs;
    return first.seenAtMs + LINE_PATIENCE_MS;
  }

  /** Call when the limiter turns the queue down. */
  join(limiter: LimiterRules, key: string, rules: QueueRules, claimant: Claimant, dueMs: number, nowMs: number): void {
    const known = this.#placeOf(limiter, key, rules);
    if (known !== undefined && !known.isServed) {
      Object.assign(known, { claimant, dueMs, seenAtMs: nowMs, isOverdue: false });
    } else if (this.leave(rules, key, claimant) && limiter.queues.size > 1) {
      const place = { queue: rules.name, claimant, dueMs, seenAtMs: nowMs, isOverdue: false, isServed: false };
      this.#lineFor(limiter, key).push(place);
    }
  }

  /** Call when a claim finds no job that only a limiter stops. @returns whether the queue is now in no line */
  leave(rules: QueueRules, key: string, claimant: Claimant): boolean {
    const index = this.indexOfWait(rules, key);
    if (index < 0) return true;
    const limiter = limitersOf(rules, key)[index]!;
    const place = this.#placeOf(limiter, key, rules)!;
    if (!place.isServed && !haveSameNames(place.claimant, claimant)) return false;
    this.#remove(limiter, key, place);
    return true;
  }

  /** Call when the queue takes a job. It leaves its line with `endClaim`. */
  serve(rules: QueueRules, key: string): void {
    const index = this.indexOfWait(rules, key);
    if (index < 0) return;
    const limiter = limitersOf(rules, key)[index]!;
    const place = this.#placeOf(limiter, key, rules)!;
    if (place.isServed) return;
    place.isServed = true;
    this.#served.push({ limiter, key, place });
  }

  endClaim(): void {
    for (const { limiter, key, place } of this.#served.splice(0)) this.#remove(limiter, key, place);
  }

  /** Call when a limiter, or a queue's list of limiters, has changed. */
  clear(): void {
    for (const [limiter, lines] of this.#lines) for (const key of lines.keys()) this.#table.recheckScope(limiter, key);
    this.#lines.clear();
  }

  #placeOf(limiter: LimiterRules, key: string, { name }: QueueRules): Place | undefined {
    return this.#lines
      .get(limiter)
      ?.get(key)
      ?.find(({ queue }) => queue === name);
  }

  #remove(limiter: LimiterRules, key: string, place: Place): void {
    const line = this.#lines.get(limiter)?.get(key);
    if (line === undefined || !line.includes(place)) return;
    leaveLine(line, place.queue);
    this.#moved(limiter, key, line);
  }

  #moved(limiter: LimiterRules, key: string, line: readonly Place[]): void {
    this.moves++;
    this.#table.recheckScope(limiter, key);
    const lines = this.#lines.get(limiter)!;
    if (line.length === 0) lines.delete(key);
    if (lines.size === 0) this.#lines.delete(limiter);
  }

  #lineFor(limiter: LimiterRules, key: string): Place[] {
    const lines = this.#lines.get(limiter) ?? new Map<string, Place[]>();
    this.#lines.set(limiter, lines);
    if (lines.size >= this.#purgeAtLines) this.#purge(lines);
    const line = lines.get(key) ?? [];
    lines.set(key, line);
    return line;
  }

  /** Deletes the lines of groups whose jobs were removed, which no claim will visit again. */
  #purge(lines: Map<string, Place[]>): void {
    for (const [key, line] of lines) if (!line.some(({ queue }) => this.#hasReadyJobs(queue, key))) lines.delete(key);
    this.#purgeAtLines = Math.max(FIRST_PURGE_LINES, 2 * lines.size);
  }

  #hasReadyJobs(queue: string, key: string): boolean {
    const { shapes, groups, waiting } = this.#table;
    if (key === WHOLE) return shapes.queueFor(queue).stateCounts[STATE.ready]! > 0;
    return waiting.turns.queueOf(groups.find(queue, key)) !== undefined;
  }
}

/** The limiters of a queue that count by this kind of key. */
export function limitersOf(rules: QueueRules, key: string): readonly LimiterRules[] {
  return key === WHOLE ? rules.sharedLimiters : rules.perGroupLimiters;
}

function haveSameNames({ names: one }: Claimant, { names: other }: Claimant): boolean {
  if (one === other || one === undefined || other === undefined) return one === other;
  return one.size === other.size && [...one].every((name) => other.has(name));
}

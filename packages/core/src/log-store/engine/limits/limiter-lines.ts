import { askLimiters, dropLapsedPlaces, type LinePlace, leaveLine, takePlaces } from '@holdfast/contract/internal';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type LimiterRules, type QueueRules, WHOLE } from '../../state/limits/scope-rules.js';
import { areSameNames, type NameFilter } from '../../state/scheduling/name-filter.js';

/** The claims that have the same queues and names. */
export interface Claimant {
  /** `undefined` means all names. */
  readonly names: NameFilter | undefined;
  /** The wall-clock time at which one of the claims was last made or waiting. */
  seenAtMs(nowMs: number): number;
}

/** A claim in progress. */
export interface ClaimContext {
  readonly claimant: Claimant;
  readonly nowMs: number;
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
 * The queues that each limiter scope has turned down, so that it can serve them in turn. A line exists only while a
 * queue waits in it.
 */
export class LimiterLines {
  /** Counts the places that were given up, after which another queue may be first. */
  moves = 0;
  readonly #table: JobTable;
  readonly #lines = new Map<LimiterRules, Map<string, Place[]>>();
  readonly #served: { readonly rules: QueueRules; readonly key: string }[] = [];
  #purgeAtLines = FIRST_PURGE_LINES;

  constructor(table: JobTable) {
    this.#table = table;
  }

  /**
   * Returns `nowMs` if the limiters allow a job of the queue. Otherwise, the queue waits in line, and the result is the
   * time at which to ask again.
   * @param freeMs for each limiter, when its limits allow the job
   */
  askMs(rules: QueueRules, key: string, freeMs: readonly number[], claimant: Claimant, nowMs: number): number {
    if (this.#lines.size === 0 && freeMs.every((atMs) => atMs <= nowMs)) return nowMs;
    const limiters = limitersOf(rules, key);
    const states = limiters.map((limiter, index) => {
      return { limits: limiter.limits, freeMs: freeMs[index]!, line: this.#currentLine(limiter, key, rules, nowMs) };
    });
    const wait = askLimiters(states, rules.name, nowMs);
    if (wait === undefined) return nowMs;
    if (this.#endTurn(rules, key)) return this.askMs(rules, key, freeMs, claimant, nowMs);
    const behind = wait.behind as Place | undefined;
    if (behind !== undefined) behind.isOverdue ||= behind.dueMs <= nowMs;
    const awaitedMs = freeMs[wait.index]!;
    const dueMs = Number.isFinite(awaitedMs) && !wait.reservations ? awaitedMs : 0;
    const place = { queue: rules.name, claimant, dueMs, seenAtMs: nowMs, isOverdue: false, isServed: false };
    const lines = states.map(({ line }) => line);
    const left = takePlaces(lines, wait, place);
    for (const [index, limiter] of limiters.entries()) {
      // A queue that has a limiter to itself needs no place to be served by it.
      if (limiter.queues.size > 1 || wait.reservations) this.#store(limiter, key, lines[index]!);
      if (left.includes(index)) this.#moved(limiter, key, lines[index]!);
    }
    return wait.retryAtMs;
  }

  /** Call when a claim finds no job that only a limiter stops. */
  leave(rules: QueueRules, key: string, claimant: Claimant): void {
    this.#leaveIf(rules, key, (place) => place.isServed || areSameNames(place.claimant.names, claimant.names));
  }

  /** Call when the queue takes a job. It leaves its lines with `endClaim`, or when it is turned down before that. */
  serve(rules: QueueRules, key: string): void {
    if (this.#lines.size === 0) return;
    for (const limiter of limitersOf(rules, key)) {
      const place = this.#placeOf(limiter, key, rules);
      if (place === undefined || place.isServed) continue;
      place.isServed = true;
      this.#served.push({ rules, key });
    }
  }

  endClaim(): void {
    for (const { rules, key } of this.#served.splice(0)) this.#endTurn(rules, key);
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

  /** The line without the queues that have lost their place or their jobs. */
  #currentLine(limiter: LimiterRules, key: string, { name }: QueueRules, nowMs: number): Place[] {
    const line = this.#lines.get(limiter)?.get(key);
    if (line === undefined) return [];
    const { length } = line;
    for (const place of line.filter(({ queue }) => !this.#hasReadyJobs(queue, key))) leaveLine(line, place.queue);
    for (const place of line) if (!place.isOverdue) place.seenAtMs = place.claimant.seenAtMs(nowMs);
    dropLapsedPlaces(line, name, nowMs);
    if (line.length < length) this.#moved(limiter, key, line);
    return line;
  }

  #endTurn(rules: QueueRules, key: string): boolean {
    return this.#leaveIf(rules, key, ({ isServed }) => isServed);
  }

  /** @returns whether the queue has left a line */
  #leaveIf(rules: QueueRules, key: string, shouldLeave: (place: Place) => boolean): boolean {
    if (this.#lines.size === 0) return false;
    const { moves } = this;
    for (const limiter of limitersOf(rules, key)) {
      const place = this.#placeOf(limiter, key, rules);
      if (place === undefined || !shouldLeave(place)) continue;
      const line = this.#lines.get(limiter)!.get(key)!;
      leaveLine(line, rules.name);
      this.#moved(limiter, key, line);
    }
    return this.moves > moves;
  }

  #moved(limiter: LimiterRules, key: string, line: readonly Place[]): void {
    this.moves++;
    this.#table.recheckScope(limiter, key);
    const lines = this.#lines.get(limiter);
    if (line.length === 0) lines?.delete(key);
    if (lines?.size === 0) this.#lines.delete(limiter);
  }

  #store(limiter: LimiterRules, key: string, line: Place[]): void {
    if (line.length === 0) return;
    const lines = this.#lines.get(limiter) ?? new Map<string, Place[]>();
    this.#lines.set(limiter, lines);
    if (lines.size >= this.#purgeAtLines) this.#purge(lines);
    lines.set(key, line);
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

import type { GroupLimits, LimitScope, Starts } from '@holdfast/contract';
import {
  addStart,
  type CostPlace,
  dropLapsedPlaces,
  type HoldTimes,
  holdsPlace,
  LINE_PATIENCE_MS,
  type LimiterState,
  type LinePlace,
  leaveLine,
  limitKey,
  moveHoldBack,
  nextStartMs,
  pruneStarts,
  removeStart,
  startedCost,
  startsEndMs,
} from '@holdfast/contract/internal';
import type { LeaseCountRow, ScopeRow } from '../rows/limit-rows.js';

export interface ScopeFacts {
  readonly scope: LimitScope;
  readonly limits: GroupLimits;
  readonly pauseEndMs: number;
  readonly leases: readonly LeaseCountRow[];
  readonly row: ScopeRow | undefined;
  readonly nowMs: number;
}

/** What one scope allows at one instant, including the changes that the transaction has made so far. */
export class ScopeUse {
  readonly scope: LimitScope;
  readonly limits: GroupLimits;
  /** The job number of the oldest stored lease. */
  readonly oldestLease: number | undefined;
  /** The queues that were in line when the scope was read. */
  readonly formerLine: readonly string[];
  leased: number;
  /** Set when a place has left the cost line, which may let another claim go. */
  hasMovedCostLine = false;
  readonly #facts: ScopeFacts;
  readonly #starts: number[];
  readonly #line: LinePlace[];
  readonly #costLine: CostPlace[];
  #hold: HoldTimes;
  #isChanged: boolean;

  constructor(facts: ScopeFacts) {
    const { scope, limits, leases, row, nowMs } = facts;
    this.#facts = facts;
    this.scope = scope;
    this.limits = limits;
    this.leased = leases.reduce((sum, { leased }) => sum + leased, 0);
    const [oldest] = leases.filter(({ leased }) => leased > 0).sort((one, other) => one.token! - other.token!);
    this.oldestLease = oldest?.number ?? undefined;
    this.#starts = JSON.parse(row?.starts ?? '[]');
    const places: (LinePlace | CostPlace)[] = JSON.parse(row?.line ?? '[]');
    this.#line = places.filter((place): place is LinePlace => !isCostPlace(place));
    this.#costLine = places.filter(isCostPlace);
    this.#hold = { heldAtMs: row?.held_at_ms ?? 0, heldUntilMs: row?.held_until_ms ?? 0 };
    this.#isChanged = moveHoldBack(this.#hold, nowMs);
    this.formerLine = this.line;
    if (!limits.rate || row === undefined) return;
    const wasInFuture = pruneStarts(this.#starts, limits.rate, nowMs);
    this.#isChanged ||= wasInFuture || startsEndMs(this.#starts, limits.rate) > row.expires_at_ms;
  }

  get starts(): Starts {
    return this.limits.rate ? this.#starts : [];
  }

  get heldUntilMs(): number | undefined {
    return this.#hold.heldUntilMs > this.#facts.nowMs ? this.#hold.heldUntilMs : undefined;
  }

  get line(): string[] {
    return this.#line.map(({ queue }) => queue);
  }

  get firstPlace(): LinePlace | undefined {
    return this.#line[0];
  }

  /** No more than this many further jobs can start now. */
  get capacity(): number {
    const { concurrency, rate } = this.limits;
    const slots = concurrency ? concurrency - this.leased : Number.POSITIVE_INFINITY;
    if (!rate) return slots;
    return Math.min(slots, rate.spread ? Math.ceil(rate.max / rate.perMs) : rate.max - startedCost(this.#starts));
  }

  /** The earliest time at which the limits allow a job, or Infinity if time alone will not allow it. */
  freeMs(cost: number): number {
    const { nowMs, pauseEndMs } = this.#facts;
    const { concurrency, rate } = this.limits;
    if (concurrency && this.leased >= concurrency) return Number.POSITIVE_INFINITY;
    return Math.max(rate ? nextStartMs(this.#starts, rate, cost, nowMs) : nowMs, this.#hold.heldUntilMs, pauseEndMs);
  }

  limiterState(queue: string, cost: number): LimiterState {
    dropLapsedPlaces(this.#line, queue, this.#facts.nowMs);
    return { limits: this.limits, freeMs: this.freeMs(cost), line: this.#line };
  }

  start(cost: number): void {
    this.leased++;
    if (!this.limits.rate) return;
    addStart(this.#starts, cost, this.#facts.nowMs);
    this.#isChanged = true;
  }

  returnStart(cost: number, atMs: number): void {
    if (removeStart(this.#starts, cost, atMs)) this.#isChanged = true;
  }

  hold(untilMs: number): void {
    if (untilMs > this.#hold.heldUntilMs) this.#hold = { heldAtMs: this.#facts.nowMs, heldUntilMs: untilMs };
    this.#isChanged = true;
  }

  clearHold(): void {
    this.#hold = { heldAtMs: 0, heldUntilMs: 0 };
    this.#isChanged = true;
  }

  /** The line, for a caller that changes it. */
  editLine(): LinePlace[] {
    this.#isChanged = true;
    return this.#line;
  }

  get hasCostLine(): boolean {
    return this.#costLine.length > 0;
  }

  /** The places of costly jobs in this queue or group, for a caller that changes them. */
  editCostLine(): CostPlace[] {
    this.#isChanged = true;
    return this.#costLine;
  }

  /** Returns whether the queue was in line. */
  leave(queue: string): boolean {
    if (!this.line.includes(queue)) return false;
    leaveLine(this.editLine(), queue);
    return true;
  }

  /** Leaves the line if a claim with these names holds the queue's place, and returns whether it did. */
  giveUpPlace(queue: string, namesKey: string | undefined): boolean {
    return holdsPlace(this.#line, queue, namesKey) && this.leave(queue);
  }

  /** The row to write, or `undefined` if the stored one will do. New starts count from `startsAtMs`. */
  changedRow(startsAtMs: number): ScopeRow | undefined {
    if (!this.#isChanged) return undefined;
    const { rate } = this.limits;
    const starts = this.#starts.at(-2) === this.#facts.nowMs ? this.#starts.with(-2, startsAtMs) : this.#starts;
    // Without a rate, starts are kept for as long as they would have been.
    const keptUntilMs = starts.length === 0 ? 0 : (this.#facts.row?.expires_at_ms ?? 0);
    const places = [...this.#line, ...this.#costLine];
    const placesEndMs = places.reduce((last, { seenAtMs }) => Math.max(last, seenAtMs + LINE_PATIENCE_MS), 0);
    return {
      scope_key: limitKey(this.scope),
      starts: JSON.stringify(starts),
      line: JSON.stringify(places),
      held_at_ms: this.#hold.heldAtMs,
      held_until_ms: this.#hold.heldUntilMs,
      expires_at_ms: Math.max(rate ? startsEndMs(starts, rate) : keptUntilMs, this.#hold.heldUntilMs, placesEndMs),
    };
  }
}

function isCostPlace(place: LinePlace | CostPlace): place is CostPlace {
  return 'cost' in place;
}

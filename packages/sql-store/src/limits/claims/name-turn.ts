import { dropLapsedPlaces, LINE_PATIENCE_MS, LINE_RENEWAL_MS } from '@holdfast/contract/internal';
import type { ScopeUse } from '../scope-use.js';

/** How long other claims can overtake a waiting one. Shorter turns would waste more capacity between turns. */
const TURN_MS = LINE_PATIENCE_MS;
/** How long a group's last slot is left to claims with other names. */
const OFFER_MS = LINE_RENEWAL_MS;
/** How long a claim keeps its turn if it is busy with other jobs when its offer of the slot ends. */
const UNUSED_TURN_MS = 86_400_000;

/**
 * Makes claims for different job names take turns in a limited queue. A process takes the slot that it frees before
 * others hear of it, so with a backlog it would keep their jobs waiting indefinitely. Each set of names therefore has a
 * place in the line of the queue's own scope.
 */
export class NameTurn {
  isWaiting = false;
  readonly #use: ScopeUse;
  readonly #key: string;
  readonly #nowMs: number;

  constructor(use: ScopeUse, namesKey: string | undefined, nowMs: number) {
    this.#use = use;
    this.#key = namesKey ?? '';
    this.#nowMs = nowMs;
    if (use.line.length > 0) dropLapsedPlaces(use.editLine(), this.#key, nowMs);
  }

  /** Whether a claim with other names has waited for so long that it goes first. */
  get mustYield(): boolean {
    const first = this.#use.firstPlace;
    return first !== undefined && first.queue !== this.#key && first.reservedFromMs! <= this.#nowMs;
  }

  /** Call when the claim has a job that may not start. */
  wait(): void {
    const line = this.#use.editLine();
    const known = line.find(({ queue }) => queue === this.#key);
    // The minimum allows for a clock that was set back.
    const reservedFromMs = Math.min(known?.reservedFromMs ?? Number.POSITIVE_INFINITY, this.#nowMs + TURN_MS);
    const place = { queue: this.#key, seenAtMs: this.#nowMs, reservedFromMs };
    if (known === undefined) line.push(place);
    else Object.assign(known, place);
    this.isWaiting = true;
  }

  /** Call when the claim takes a job, or finds none. */
  leave(): void {
    this.#use.leave(this.#key);
    this.isWaiting = false;
  }
}

/**
 * Call before a claim takes a group's last slot ahead of a job with another name. Claims do not visit a full group, so
 * they cannot wait in its line. Instead, each turn of overtaking starts with an offer of the slot to other claims. The
 * line holds one place, which is reserved from the end of the offer, and was last seen at the start of the turn.
 * @returns the end of the offer, or `undefined` if the claim may take the slot
 */
export function offerSlot(group: ScopeUse, nowMs: number): number | undefined {
  const place = group.firstPlace;
  const offerEndMs = nowMs + OFFER_MS;
  // An offer ends later than a new one only if the clock was set back.
  if (place === undefined || place.seenAtMs + TURN_MS <= nowMs || place.reservedFromMs! > offerEndMs) {
    group.editLine()[0] = { queue: '', seenAtMs: nowMs + UNUSED_TURN_MS, reservedFromMs: offerEndMs };
    return offerEndMs;
  }
  if (place.reservedFromMs! > nowMs) return place.reservedFromMs;
  if (place.seenAtMs > nowMs) group.editLine()[0] = { ...place, seenAtMs: nowMs };
  return undefined;
}

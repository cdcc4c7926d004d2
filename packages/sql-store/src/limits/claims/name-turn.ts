import { dropLapsedPlaces, LINE_PATIENCE_MS } from '@holdfast/contract/rules';
import type { ScopeUse } from '../scope-use.js';

/** How long a claim can be overtaken. A change of turn may leave capacity unused, so turns are not shorter. */
const TURN_MS = LINE_PATIENCE_MS;

/**
 * The place of one claim among those that ask a limited queue for other job names. A process takes the slot that it
 * frees before others hear of it, so with a backlog it would keep their jobs waiting indefinitely. The places are in
 * the line of the queue's own scope, and are identified by job names.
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

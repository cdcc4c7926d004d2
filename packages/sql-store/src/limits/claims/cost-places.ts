import {
  type CostRequest,
  DEFAULT_COST,
  leaveCostLine,
  type RateState,
  waitInCostLine,
  yieldsToCostLine,
} from '@holdfast/contract/internal';
import type { LaneJobRow } from '../../rows/limit-rows.js';
import type { Scopes } from './queue-places.js';

/**
 * Keeps one claim's places in the cost lines of a queue and its groups (see `cost-line.ts` in the contract). Each line
 * is stored with the first of the scopes.
 */
export class CostPlaces {
  readonly #namesKey: string | undefined;

  constructor(namesKey: string | undefined) {
    this.#namesKey = namesKey;
  }

  mustYield(scopes: Scopes, job: LaneJobRow, nowMs: number): boolean {
    const [own] = scopes;
    return (
      own?.hasCostLine === true && yieldsToCostLine(own.editCostLine(), this.#requestOf(job), ratesOf(scopes), nowMs)
    );
  }

  /** Call when a limit has turned the job down. */
  wait(scopes: Scopes, job: LaneJobRow, nowMs: number): void {
    const [own] = scopes;
    if (own === undefined || (job.cost === null && !own.hasCostLine)) return;
    const rates = ratesOf(scopes);
    if (rates.length > 0) waitInCostLine(own.editCostLine(), this.#requestOf(job), rates, nowMs);
  }

  /** Call when the claim takes `job`, or finds none. */
  leave([own]: Scopes, job?: LaneJobRow): void {
    if (own?.hasCostLine && leaveCostLine(own.editCostLine(), this.#namesKey, job?.number)) own.hasMovedCostLine = true;
  }

  #requestOf({ number, priority, cost }: LaneJobRow): CostRequest {
    return { namesKey: this.#namesKey, job: number, priority, cost: cost ?? DEFAULT_COST };
  }
}

function ratesOf(scopes: Scopes): RateState[] {
  return scopes.flatMap(({ limits: { rate }, starts }) => (rate ? { rate, starts } : []));
}

import type { LeasedJob } from '@holdfast/contract';
import type { CheckedClaim } from '@holdfast/contract/rules';
import type { JobTable } from '../jobs/job-table.js';
import type { Instant } from '../jobs/memory-job.js';
import type { WaitingClaims } from '../waiting-claims.js';
import { Claim } from './claim.js';
import { CostLines } from './cost-lines.js';
import { GroupTurns } from './group-turns.js';
import { LimiterLines } from './limiter-lines.js';

/** Gives jobs to claims. It keeps the turns of groups and the lines of limits, which do not survive a restart. */
export class Dispatcher {
  /** The wall-clock time at which a limit may let a waiting claim through, or Infinity. */
  retryAtMs = Number.POSITIVE_INFINITY;
  readonly #table: JobTable;
  readonly #turns: GroupTurns;
  readonly #lines = new LimiterLines();
  readonly #costLines: CostLines;

  constructor(table: JobTable) {
    this.#table = table;
    this.#turns = new GroupTurns(table);
    this.#costLines = new CostLines(table);
  }

  /** The wall-clock time from which `serve` must be called before the next claim, even if nothing has changed. */
  get turnsChangeAtMs(): number {
    return this.#turns.changeAtMs;
  }

  claim(request: CheckedClaim, instant: Instant): LeasedJob[] {
    const claim = new Claim(this.#table, this.#turns, this.#lines, this.#costLines, request, instant);
    const jobs = claim.run();
    if (jobs.length > 0) this.#turns.update(instant.wallMs);
    else this.retryAtMs = Math.min(this.retryAtMs, claim.retryAtMs);
    return jobs;
  }

  /** Call after every change, and at `retryAtMs`. */
  serve(waiting: WaitingClaims, instant: Instant): void {
    this.#turns.update(instant.wallMs);
    this.keepPlaces(waiting, instant.wallMs);
    for (let moves = -1; moves < this.#costLines.moves;) {
      moves = this.#costLines.moves;
      this.#lines.untilSettled(() => {
        this.retryAtMs = Number.POSITIVE_INFINITY;
        waiting.serve((request) => this.claim(request, instant));
      });
    }
  }

  /** A queue keeps its places in lines for as long as a claim waits for it. */
  keepPlaces(waiting: WaitingClaims, wallMs: number): void {
    this.#lines.renew(waiting.requests, wallMs);
  }
}

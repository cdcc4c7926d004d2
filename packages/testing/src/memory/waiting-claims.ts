import type { LeasedJob } from '@holdfast/contract';
import type { CheckedClaim } from '@holdfast/contract/rules';

/** A claim that is waiting for a job. */
export interface WaitingClaim {
  readonly request: CheckedClaim;
  /** Monotonic time. */
  readonly deadlineMs: number;
  resolve(jobs: LeasedJob[]): void;
}

/** Waiting claims, served in arrival order. */
export class WaitingClaims {
  #claims: WaitingClaim[] = [];

  get size(): number {
    return this.#claims.length;
  }

  /** The workers that have a waiting claim. */
  get workers(): ReadonlySet<string> {
    return new Set(this.#claims.map(({ request }) => request.worker));
  }

  get requests(): CheckedClaim[] {
    return this.#claims.map(({ request }) => request);
  }

  /** The earliest deadline, or Infinity. */
  get nextDeadlineMs(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...this.#claims.map(({ deadlineMs }) => deadlineMs));
  }

  add(claim: WaitingClaim): void {
    this.#claims.push(claim);
  }

  /** Resolves the claim with no jobs, unless it has already been resolved. */
  cancel(claim: WaitingClaim): void {
    this.#end(claim, []);
  }

  /** Offers jobs to each claim in turn. Claims that get none keep waiting. */
  serve(take: (request: CheckedClaim) => LeasedJob[]): void {
    for (const claim of [...this.#claims]) {
      const jobs = take(claim.request);
      if (jobs.length > 0) this.#end(claim, jobs);
    }
  }

  endOverdue(monotonicMs: number): void {
    for (const claim of [...this.#claims]) if (claim.deadlineMs <= monotonicMs) this.#end(claim, []);
  }

  endAll(): void {
    for (const claim of [...this.#claims]) this.#end(claim, []);
  }

  #end(claim: WaitingClaim, jobs: LeasedJob[]): void {
    if (!this.#claims.includes(claim)) return;
    this.#claims = this.#claims.filter((other) => other !== claim);
    claim.resolve(jobs);
  }
}

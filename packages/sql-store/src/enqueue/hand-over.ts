import type { LeasedJob } from '@holdfast/contract';
import type { CheckedClaim } from '@holdfast/contract/internal';
import { type DriverErrors, isStatementError } from '../connection/call-failure.js';
import { nextTurn } from '../connection/timeouts.js';
import type { Claimer } from '../leases/claimer.js';
import type { WaitingClaims } from '../leases/waiting-claims.js';
import type { EnqueuedRow, NewGroup } from '../rows/enqueue-rows.js';
import type { ClaimRow } from '../statements.js';

interface Claims {
  readonly waiting: WaitingClaims;
  take(request: CheckedClaim, claiming: Promise<readonly ClaimRow[]>): Promise<LeasedJob[]>;
}

/**
 * Lets a claim that waits on the queue share the round trip and the commit of an enqueue.
 * @returns the result of `SqlDatabase.enqueueIfNew`, or `undefined` if there is no such claim and nothing was sent
 */
export function handOver(
  group: NewGroup,
  queue: string,
  claims: Claims,
  claimer: Claimer,
  errors: Pick<DriverErrors, 'isRefusal'>,
): Promise<readonly EnqueuedRow[]> | undefined {
  let enqueued: Promise<readonly EnqueuedRow[]> | undefined;
  claims.waiting.pollWith(queue, (request) => {
    const both = claimer.enqueueAndClaim(group, request);
    if (both === undefined) return undefined;
    enqueued = both.then(
      ([rows]) => rows,
      // The claim may have caused the error, so the enqueue is repeated alone.
      (error) => (isStatementError(error, errors) ? [] : Promise.reject(error)),
    );
    const claimed = both.then(
      ([, rows]) => rows.filter((row) => row.token !== null),
      () => [],
    );
    // The caller of the enqueue gets the job's id before the handler starts.
    return claims.take(request, claimed.finally(nextTurn));
  });
  return enqueued;
}

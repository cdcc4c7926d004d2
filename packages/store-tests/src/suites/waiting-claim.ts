import type { ClaimRequest, JobStore, LeasedJob } from '@holdfast/contract';
import { expect, vi } from 'vitest';

/**
 * Starts a claim, and resolves once it has found nothing and is waiting. The end of a later call does not prove that,
 * because it may use another connection. The worker must have no other waiting claim.
 */
export async function startWaitingClaim(
  store: Required<Pick<JobStore, 'claim' | 'workers'>>,
  request: ClaimRequest,
): Promise<{ readonly jobs: Promise<LeasedJob[]> }> {
  const jobs = store.claim(request);
  const waiting = expect.objectContaining({ name: request.worker, waiting: true });
  await vi.waitFor(async () => expect(await store.workers()).toContainEqual(waiting), {
    timeout: 30_000,
    interval: 10,
  });
  return { jobs };
}

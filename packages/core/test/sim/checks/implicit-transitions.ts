import type { JobDetail } from '@holdfast/contract';
import type { SimProcess } from '../sim-process.js';
import { type KnownJob, UNREADABLE } from './known-job.js';

/** Records state changes that no call caused: jobs that expired, and attempts whose payload was unreadable. */
export function noteImplicitTransitions(process: SimProcess): void {
  const { ledger, files, world, writtenSeq } = process;
  for (const job of ledger.jobs.values()) {
    if (job.now.state !== 'waiting') continue;
    const mayExpire = (job.expiresAtMs ?? Number.POSITIVE_INFINITY) <= world.latestWallMs;
    if (!mayExpire && files.readFailures === 0) continue;
    const found = process.readJob(job.id);
    const isExpired = mayExpire && (found === undefined || found.state === 'cancelled');
    if (isExpired) job.change(writtenSeq, 'cancelled', job.now.attempts);
    if (found?.lastError?.class === UNREADABLE && found.attempts > job.now.attempts) noteUnread(job, found, writtenSeq);
  }
}

/** Counts as an ordinary failed attempt, since the next read may succeed. */
function noteUnread(job: KnownJob, { state, attempts, runAtMs }: JobDetail, seq: number): void {
  job.change(seq, state === 'dead' ? 'dead' : 'waiting', attempts);
  job.runAtMs = runAtMs;
  job.repeat = 'failed';
}

import { type Commit, type CommitJob, type CommitResult } from '@holdfast/contract';
import { type EnqueueInterceptor } from '../connection/enqueue-interceptor.js';

/** Whether a job belongs to a flow or a batch. */
export function isFlowJob(job: CommitJob): boolean {
  return job.noticeTag !== undefined;
}

/** Presents the jobs of a flow's commit to `intercept` as if they were being enqueued. Other commits bypass it. */
export async function commitThrough(
  intercept: EnqueueInterceptor,
  change: Commit,
  commit: (change: Commit) => Promise<CommitResult>,
): Promise<CommitResult> {
  const jobs = change.writes.flatMap((write) => write.jobs ?? []);
  if (!jobs.some(isFlowJob)) return commit(change);
  let result: CommitResult = { outcome: 'conflict' };
  await intercept(jobs, async (changed) => {
    result = await commit(withJobs(change, changed));
    const ids = result.outcome === 'conflict' ? [] : result.written.flatMap(({ jobIds }) => jobIds);
    return ids.map((id) => ({ id }));
  });
  return result;
}

function withJobs(change: Commit, jobs: readonly CommitJob[]): Commit {
  const rest = [...jobs];
  const writes = change.writes.map((write) =>
    write.jobs === undefined ? write : { ...write, jobs: rest.splice(0, write.jobs.length) },
  );
  return { ...change, writes };
}

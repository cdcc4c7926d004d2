import type { FlowId, JobDetail, JobId, JobStore } from '@holdfast/contract';
import type { Awaited } from '@holdfast/contract/internal';
import { EntryLoader } from '../../flows/storage/entry-loader.js';
import { storedJobs } from '../../flows/storage/flow-jobs.js';
import { parseTag } from '../../flows/storage/flow-keys.js';
import { StoredFlow } from '../../flows/storage/stored-flow.js';
import { awaitedChildren } from '../../steps/awaited-children.js';

/** A batch can have millions of jobs, so only its first ones are read, in chunks of up to 1,000. */
const CHUNKS_MAX = 2;

/** Yields jobs that must end before a wait does: an awaited job, its dependencies and children, or a flow's jobs. */
export async function* awaitedJobs(
  store: JobStore,
  awaited: Awaited,
  seen = new Set<JobId>(),
): AsyncGenerator<JobDetail> {
  const job = 'jobId' in awaited ? await store.job(awaited.jobId) : undefined;
  if (job !== undefined) yield job;
  const ids = 'flowId' in awaited ? await activeJobs(store, awaited.flowId) : await dependencies(store, job);
  for (const jobId of ids) {
    if (seen.has(jobId)) continue;
    seen.add(jobId);
    yield* awaitedJobs(store, { jobId }, seen);
  }
}

/** The first job of a job's group, if that is another job and is ready. */
export async function readyGroupHead(store: JobStore, { id, queue, group }: JobDetail): Promise<JobDetail | undefined> {
  if (group === undefined) return undefined;
  const head = (await store.groups({ queue, prefix: group, limit: 1 })).groups.find((row) => row.group === group)?.head;
  return head?.state === 'ready' && head.id !== id ? store.job(head.id) : undefined;
}

async function dependencies(store: JobStore, job: JobDetail | undefined): Promise<JobId[]> {
  if (job?.suspended && job.follows !== undefined) return [job.follows];
  if (job?.state === 'scheduled' && job.attemptLog.length > 0) return awaitedChildren(store, job);
  const { id, index } = (job?.suspended && parseTag(job.noticeTag)) || {};
  if (id === undefined || index === undefined) return [];
  const flow = await StoredFlow.find(new EntryLoader(store), id);
  if (flow === undefined) return [];
  if (flow.head.kind === 'batch') return activeJobs(store, id);
  await flow.load([index]);
  const { after } = flow.member(index);
  await flow.load(after);
  return after.filter((other) => flow.progress(other).outcome === undefined).map((other) => flow.member(other).jobId);
}

/** The ready and running jobs of a flow or batch. */
async function activeJobs(store: JobStore, id: FlowId): Promise<JobId[]> {
  const chunks: JobId[][] = [];
  for await (const jobs of storedJobs(store, id)) {
    chunks.push(jobs.filter(({ state }) => state === 'ready' || state === 'leased').map((job) => job.id));
    if (chunks.length === CHUNKS_MAX) break;
  }
  return chunks.flat();
}

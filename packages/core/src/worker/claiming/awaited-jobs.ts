import type { FlowId, JobDetail, JobId, JobStore } from '@holdfast/contract';
import { EntryLoader } from '../../flows/storage/entry-loader.js';
import { storedJobs } from '../../flows/storage/flow-jobs.js';
import { parseTag } from '../../flows/storage/flow-keys.js';
import { StoredFlow } from '../../flows/storage/stored-flow.js';
import type { Awaited } from '../../runtime/current-caller.js';

/** A batch can have millions of jobs, so only its first ones are read, in chunks of up to 1,000. */
const CHUNKS_MAX = 2;

/** Yields jobs that must end before a wait does: an awaited job and its dependencies, or the jobs of a flow. */
export async function* awaitedJobs(store: JobStore, awaited: Awaited): AsyncGenerator<JobDetail> {
  const job = 'jobId' in awaited ? await store.job(awaited.jobId) : undefined;
  if (job !== undefined) yield job;
  const ids = 'flowId' in awaited ? await activeJobs(store, awaited.flowId) : await dependencies(store, job);
  for (const jobId of ids) yield* awaitedJobs(store, { jobId });
}

async function dependencies(store: JobStore, job: JobDetail | undefined): Promise<JobId[]> {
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

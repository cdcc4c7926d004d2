import type { JobDetail, JobId, JobStore } from '@holdfast/contract';
import { identityOf, readKeys, readPrefix, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { jobDetails } from './matching-jobs.js';

const BATCH_JOBS_MAX = 200;
const BATCH_BYTES_MAX = 1024 * 1024;
const MAILBOXES_PREFIX = 'm/';

export interface JobToExport {
  readonly job: JobDetail;
  /** Whether it has recorded steps or unread messages, which a copy would not have. */
  readonly hasSteps: boolean;
}

/** Like `jobDetails`. Steps are read last, so a message that is consumed meanwhile is found as a step. */
export async function* jobsWithSteps(store: JobStore, ids: readonly JobId[]): AsyncGenerator<JobToExport> {
  const jobs = jobDetails(store, ids);
  const hasMessages = await unreadMessageCheck(store);
  for await (const batch of batchesOf(jobs)) {
    const keys = batch.map(({ id }) => stepKeys.head(id));
    const { entries } = await readKeys(store, STEPS_NAMESPACE, keys);
    const heads = new Map(entries.map(({ key, value }) => [key, value]));
    for (const job of batch) {
      yield { job, hasSteps: hasMessages(job.id) || recordsSteps(heads.get(stepKeys.head(job.id)), job) };
    }
  }
}

/** Lists the mailboxes once, because asking for those of the exported jobs would take one read for each. */
async function unreadMessageCheck(store: JobStore): Promise<(id: JobId) => boolean> {
  const unread = new Set<string>();
  for await (const { entries } of readPrefix(store, STEPS_NAMESPACE, MAILBOXES_PREFIX)) {
    for (const { key } of entries) {
      const mailbox = key.slice(0, key.indexOf('/', MAILBOXES_PREFIX.length) + 1);
      if (key.startsWith(stepKeys.messages(mailbox))) unread.add(mailbox);
    }
  }
  return (id) => unread.size > 0 && unread.has(stepKeys.mailbox(id));
}

function recordsSteps(head: string | undefined, job: JobDetail): boolean {
  if (head === undefined) return false;
  try {
    return JSON.parse(head).identity === identityOf(job);
  } catch {
    // Damaged steps have run too.
    return true;
  }
}

async function* batchesOf(jobs: AsyncIterable<JobDetail>): AsyncGenerator<JobDetail[]> {
  const batch: JobDetail[] = [];
  let bytes = 0;
  for await (const job of jobs) {
    bytes += job.payloadBytes + (job.result?.length ?? 0);
    if (batch.push(job) < BATCH_JOBS_MAX && bytes < BATCH_BYTES_MAX) continue;
    yield batch.splice(0);
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}

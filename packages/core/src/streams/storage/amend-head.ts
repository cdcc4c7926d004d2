/** Changes to a stream by code that has no lease on its job. They leave its values as they are. */
import type { JobDetail, JobStore, LeasedJob } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { LAST_TOKEN } from '../../steps/storage/step-records.js';
import { readHead } from './read-stream.js';
import { headWrite, noValues, type StreamHead } from './stream-records.js';

/** Keeps the worker of a cancelled job, which may learn of that late, from adding values after a reader's end. */
export function seal(store: JobStore, job: JobDetail): Promise<void> {
  return amend(store, job, (head) => (head.token === LAST_TOKEN ? undefined : { ...head, token: LAST_TOKEN }));
}

export function markIncomplete(store: JobStore, job: LeasedJob): Promise<void> {
  const identity = identityOf(job);
  return amend(store, job, (head) => (head.isCut || head.identity !== identity ? undefined : { ...head, isCut: true }));
}

async function amend(
  store: JobStore,
  job: JobDetail | LeasedJob,
  change: (head: StreamHead) => StreamHead | undefined,
): Promise<void> {
  for (;;) {
    const { entry, nowMs } = await readHead(store, job.id);
    const empty = { ...noValues(), jobId: job.id, identity: identityOf(job), token: '', atMs: nowMs };
    const head = change(entry === undefined ? empty : JSON.parse(entry.value));
    if (head === undefined) return;
    const writes = [headWrite(head, entry?.version ?? null, nowMs)];
    if ((await store.commit({ writes, essential: true })).outcome === 'committed') return;
  }
}

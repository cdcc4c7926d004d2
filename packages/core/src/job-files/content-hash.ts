import { createHash } from 'node:crypto';
import type { NewJob } from '@holdfast/contract';
import { metaHeaders } from '@holdfast/contract/internal';

type JobContent = Pick<NewJob, 'queue' | 'name' | 'headers' | 'meta' | 'group' | 'payload'>;

/**
 * Identifies what a handler would receive: queue, name, headers, group and payload. It is stored in the dedupe keys of
 * imported jobs, so it must not change between releases. It therefore includes the facts that used to be headers.
 */
export function contentHash(job: JobContent, salt = ''): string {
  const all = { ...job.headers, ...(job.meta && metaHeaders(job.meta)) };
  const headers = Object.entries(all).sort(([one], [other]) => (one < other ? -1 : 1));
  const group = job.group === undefined ? [] : [job.group];
  const head = JSON.stringify([salt, job.queue, job.name, headers, typeof job.payload, ...group]);
  return createHash('sha256').update(head).update(job.payload).digest().toString('base64url', 0, 18);
}

/** Ignores the levels, whose form depends on the release that has exported a job. */
export function hasSameContent(one: JobContent, other: JobContent): boolean {
  const hashOf = (job: JobContent) => contentHash({ ...job, meta: { ...job.meta, levels: {} } });
  return hashOf(one) === hashOf(other);
}

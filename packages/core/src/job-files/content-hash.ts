import { createHash } from 'node:crypto';
import type { NewJob } from '@holdfast/contract';

/**
 * Identifies what a handler would receive: queue, name, headers, group and payload. It is stored in the dedupe keys of
 * imported jobs, so it must not change between releases.
 */
export function contentHash(job: Pick<NewJob, 'queue' | 'name' | 'headers' | 'group' | 'payload'>, salt = ''): string {
  const headers = Object.entries(job.headers ?? {}).sort(([one], [other]) => (one < other ? -1 : 1));
  const group = job.group === undefined ? [] : [job.group];
  const head = JSON.stringify([salt, job.queue, job.name, headers, typeof job.payload, ...group]);
  return createHash('sha256').update(head).update(job.payload).digest().toString('base64url', 0, 18);
}

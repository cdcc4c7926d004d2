/**
 * Retention can delete a job before its notice is reported, so a store copies what the notice lacks. The
 * copy has entries of its own, which keeps notices cheap to list and to claim, even on a full disk. They share the
 * namespace of the notices, where every release skips a value that is not a notice, and deletes it when it is due.
 */

import type { Payload } from '../job.js';
import type { JobMeta } from '../job-meta.js';
import type { JobStore } from '../job-store.js';
import type { Retention } from '../retention.js';
import { DEATHS_NAMESPACE, type DeathEntry } from './death-notices.js';
import { readJobFacts } from './earlier-releases/read-earlier.js';
import { UNRECORDED_LEVELS } from './option-levels.js';
import { DEFAULT_RETENTION, retentionOf } from './retention.js';

/** Sorts after the keys of all copies, and before those of all notices. */
export const AFTER_DEATH_COPIES = '0';
/** The most payload bytes that a store copies for one transaction or sync, so that a flood cannot stall it. */
export const DEATH_COPIES_BYTES_MAX = 64 * 1024 * 1024;
const KEPT_MS = 14 * 86_400_000;
/** The largest payload exceeds the size of one entry in base64, but fits into two with the largest headers and meta. */
const FIRST_ENTRY_LENGTH = 1_000_000;

export interface DeathCopy {
  readonly payload: Payload;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly timeoutMs?: number | undefined;
  readonly meta?: JobMeta | undefined;
}

/** Whether retention may delete a dead job of this queue sooner than its copy would expire. */
export function needsDeathCopies(retention: Retention, queue: string): boolean {
  const { count, ageMs, bytes } = retentionOf(retention, queue).dead;
  return count < DEFAULT_RETENTION.dead.count || (ageMs !== null && ageMs < KEPT_MS) || bytes !== null;
}

/** The keys that the copy for a notice can have. */
export function deathCopyKeys(noticeKey: string): string[] {
  return [`+${noticeKey}/1`, `+${noticeKey}/2`];
}

/** Returns `undefined` if the key is not that of a copy. */
export function jobIdOfDeathCopy(key: string): string | undefined {
  return key.startsWith('+') ? key.split('/').at(-3) : undefined;
}

export function deathCopyEntries(noticeKey: string, copy: DeathCopy, atMs: number): DeathEntry[] {
  const { payload, headers, timeoutMs, meta } = copy;
  // Text is in base64 too, because JSON escapes can make it six times as long.
  const base64 = Buffer.from(payload).toString('base64');
  const json = JSON.stringify({ headers, timeoutMs, meta, isText: typeof payload === 'string', base64 });
  const values = [json.slice(0, FIRST_ENTRY_LENGTH), json.slice(FIRST_ENTRY_LENGTH)];
  const dueAtMs = Math.ceil(atMs) + KEPT_MS;
  return deathCopyKeys(noticeKey)
    .map((key, index) => ({ namespace: DEATHS_NAMESPACE, key, value: values[index]!, dueAtMs }))
    .filter(({ value }) => value !== '');
}

/** Returns `undefined` if the notice has no copy, or only a part of one. */
export async function readDeathCopy(store: JobStore, noticeKey: string): Promise<DeathCopy | undefined> {
  const { entries } = await store.entries({ namespace: DEATHS_NAMESPACE, keys: deathCopyKeys(noticeKey) });
  try {
    const { isText, base64, headers, meta, ...options } = JSON.parse(entries.map(({ value }) => value).join(''));
    const bytes = Buffer.from(base64, 'base64');
    const payload = isText ? bytes.toString() : new Uint8Array(bytes);
    return { ...options, ...readJobFacts(UNRECORDED_LEVELS, headers, meta), payload };
  } catch {
    return undefined;
  }
}

import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { JobState } from '@holdfast/contract';
import { formatId, STORE_LIMITS, storeTag } from '@holdfast/contract/internal';
import type { ExportedJob, JobCounts, MovedEntry, MovedKey, StoreContents } from '@holdfast/contract/moving';
import { entryName } from '../terminal/format.js';
import { UsageInEffect } from './usage-in-effect.js';

/** Keys and request ids that expire within this time may already be gone from one of the stores. */
const SOON_MS = 3_600_000;
const ENTRY_FIELDS = ['namespace', 'key', 'value', 'dueAtMs', 'jobIds'] as const;

/** The copy does not match its source. */
export class CopyDiffersError extends Error {
  override readonly name = 'CopyDiffersError';
}

export interface Comparison {
  readonly counts: JobCounts;
  readonly jobs: number;
  /** The number of jobs whose oldest history is missing from the copy. */
  readonly cutHistories: number;
  readonly entries: number;
}

/** Compares the entire contents of two stores. @throws CopyDiffersError for the first difference */
export async function compareStores(
  source: StoreContents,
  copy: StoreContents,
  nowMs: number,
  compared: (jobs: number) => void,
): Promise<Comparison> {
  const counts = await source.counts();
  requireSame('the job counts by queue and state', countsOf(counts), countsOf(await copy.counts()));
  requireSame('the queues and their pauses', await queuesOf(source, nowMs), await queuesOf(copy, nowMs));
  const tag = storeTag(Buffer.from(source.identity.storeId, 'hex'));
  const others = eachJob(copy);
  let jobs = 0;
  let cutHistories = 0;
  for await (const job of eachJob(source)) {
    const { value: other } = await others.next();
    // A log exports only the history that compaction would keep, which can be less than it displays.
    if (requireSameJob(job, other, formatId(tag, job.number)) || job.historyCut) cutHistories++;
    compared(++jobs);
  }
  const { value: extra } = await others.next();
  if (extra !== undefined) throw new CopyDiffersError(`The copy has an extra job, ${formatId(tag, extra.number)}.`);
  if (total(counts) !== jobs)
    throw new CopyDiffersError(`The source reports ${total(counts)} jobs, but contains ${jobs}.`);
  await compareKeys(keysAt(source, nowMs), keysAt(copy, nowMs), nowMs + SOON_MS);
  await compareRequests(source, copy, nowMs - STORE_LIMITS.requestKeptMs + SOON_MS);
  const usage = new UsageInEffect(nowMs);
  const entries = await compareEntries(source, copy, (entry) => usage.observe(entry));
  compareUsage(await usage.of(source.limitUsage()), await usage.of(copy.limitUsage()));
  return { counts, jobs, cutHistories, entries };
}

function compareUsage(source: ReadonlyMap<string, unknown>, copy: ReadonlyMap<string, unknown>): void {
  for (const scope of new Set([...source.keys(), ...copy.keys()])) {
    requireSame(`the recent starts or the hold of ${JSON.stringify(scope)}`, source.get(scope), copy.get(scope));
  }
}

/** Both stores list their entries in the same order. @returns the number of entries */
async function compareEntries(
  source: StoreContents,
  copy: StoreContents,
  compared: (entry: MovedEntry) => void,
): Promise<number> {
  const others = eachEntry(copy);
  let entries = 0;
  for await (const entry of eachEntry(source)) {
    const { value: other } = await others.next();
    if (other === undefined) throw new CopyDiffersError(`The copy is missing the entry ${entryName(entry)}.`);
    for (const field of ENTRY_FIELDS) requireSame(`the entry ${entryName(entry)}`, entry[field], other[field]);
    compared(entry);
    entries++;
  }
  const { value: extra } = await others.next();
  if (extra !== undefined) throw new CopyDiffersError(`The copy has an extra entry, ${entryName(extra)}.`);
  return entries;
}

async function* eachEntry(store: StoreContents): AsyncGenerator<MovedEntry, undefined> {
  for await (const entries of store.entries()) yield* entries;
  return undefined;
}

/** Omits expired windows. A log drops them when it is read, but a database keeps them until its next sweep. */
async function* keysAt(store: StoreContents, nowMs: number): AsyncGenerator<MovedKey[]> {
  for await (const keys of store.keys()) yield keys.filter(({ untilMs }) => untilMs > nowMs);
}

export function total(counts: JobCounts): number {
  let sum = 0;
  for (const states of counts.values()) for (const count of Object.values(states)) sum += count;
  return sum;
}

/** Omits empty queues. */
function countsOf(counts: JobCounts): [string, Record<JobState, number>][] {
  const held = [...counts].filter(([, states]) => Object.values(states).some((count) => count > 0));
  return held.map(([queue, states]): [string, Record<JobState, number>] => [queue, { ...states }]).sort(byName);
}

async function queuesOf(store: StoreContents, nowMs: number): Promise<[string, unknown][]> {
  const queues = await store.queues();
  const ended = (untilMs: number | undefined) => untilMs !== undefined && untilMs <= nowMs;
  return queues
    .map(({ name, pause }): [string, unknown] => [name, ended(pause?.untilMs) ? undefined : pause])
    .sort(byName);
}

function byName([one]: [string, unknown], [other]: [string, unknown]): number {
  return one < other ? -1 : 1;
}

async function* eachJob(store: StoreContents): AsyncGenerator<ExportedJob, undefined> {
  for await (const jobs of store.jobs()) yield* jobs;
  return undefined;
}

/** @returns whether the copy has a shorter history */
function requireSameJob(job: ExportedJob, other: ExportedJob | undefined, id: string): boolean {
  if (other === undefined) throw new CopyDiffersError(`The copy is missing job ${id}.`);
  if (isDeepStrictEqual(job, other)) return false;
  const parts = ({ attemptLog, acts: actions }: ExportedJob) => attemptLog.length + actions.length;
  const isCut = other.historyCut && parts(other) < parts(job);
  // Not every store records that a history was truncated.
  const expected = { ...(isCut ? cutAs(job, other) : job), historyCut: other.historyCut };
  for (const field of new Set([...Object.keys(expected), ...Object.keys(other)]) as Set<keyof ExportedJob>) {
    requireSame(`the field ${field} of job ${id}`, expected[field], other[field]);
  }
  return isCut;
}

/** Truncates the job's history to the length of the copy's. The clone action is always kept. */
function cutAs(job: ExportedJob, { attemptLog, acts: actions }: ExportedJob): ExportedJob {
  const clones = job.acts.filter(({ act: action }) => action === 'clone');
  const others = job.acts.filter(({ act: action }) => action !== 'clone');
  const kept = actions.length - clones.length;
  return {
    ...job,
    attemptLog: job.attemptLog.slice(job.attemptLog.length - attemptLog.length),
    acts: [...clones, ...others.slice(others.length - kept)],
  };
}

function requireSame(what: string, one: unknown, other: unknown): void {
  if (!isDeepStrictEqual(one, other)) throw new CopyDiffersError(`The copy differs from the source in ${what}.`);
}

/** The copy must contain every key that is held beyond `untilMs`, and none that is not in the source. */
async function compareKeys(
  source: AsyncIterable<readonly MovedKey[]>,
  copy: AsyncIterable<readonly MovedKey[]>,
  untilMs: number,
): Promise<void> {
  const expected = new Map<string, boolean>();
  for await (const keys of source) for (const key of keys) expected.set(keyDigest(key), key.untilMs > untilMs);
  for await (const keys of copy) {
    if (keys.every((key) => expected.delete(keyDigest(key)))) continue;
    throw new CopyDiffersError('The copy has a dedupe key that the source does not have.');
  }
  if ([...expected.values()].includes(true)) throw new CopyDiffersError('The copy is missing a dedupe key.');
}

function keyDigest({ queue, key, number, untilMs }: MovedKey): string {
  return hash('sha256', JSON.stringify([queue, key, number, untilMs]), 'base64');
}

/** Compares the requests made after `sinceMs`. There can be millions, so each store is reduced to one checksum. */
async function compareRequests(source: StoreContents, copy: StoreContents, sinceMs: number): Promise<void> {
  const expected = await requestChecksum(source, sinceMs);
  const found = await requestChecksum(copy, sinceMs);
  if (found.count < expected.count) throw new CopyDiffersError('The copy is missing a request id.');
  if (found.sum !== expected.sum)
    throw new CopyDiffersError('The copy has a request id that the source does not have.');
}

/** A sum of hashes, which does not depend on the order of the requests. */
async function requestChecksum(store: StoreContents, sinceMs: number): Promise<{ count: number; sum: bigint }> {
  let count = 0;
  let sum = 0n;
  for await (const requests of store.requests()) {
    for (const { id, fingerprint, atMs, answers } of requests) {
      if (atMs <= sinceMs) continue;
      const results = answers.map((result) => [result.id, result.state, result.outcome]);
      sum += BigInt(`0x${hash('sha256', JSON.stringify([id, fingerprint, atMs, results]))}`);
      count++;
    }
  }
  return { count, sum };
}

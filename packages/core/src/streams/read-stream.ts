import type { Entry, JobDetail, JobId, JobStore, Payload } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { inOrder, readStored } from '../steps/storage/read-steps.js';
import { fromStored } from '../steps/storage/step-records.js';
import { RecordedSteps } from './recorded-steps.js';
import {
  fromGroups,
  GAP,
  isIncomplete,
  type Page,
  STREAMS_NAMESPACE,
  type StreamHead,
  type StreamValue,
  streamKeys,
  toGroups,
} from './stream-records.js';

const PAGES_PER_READ = 32;
const READ_LENGTH = 256 * 1024;

export async function readHead(store: JobStore, id: JobId): Promise<{ entry: Entry | undefined; nowMs: number }> {
  const { entries, nowMs } = await store.entries({ namespace: STREAMS_NAMESPACE, keys: [streamKeys.head(id)] });
  return { entry: entries[0], nowMs };
}

/**
 * Returns the values from a position on: about 256 KiB of them, or one. Returns none if their page was deleted since
 * the head was read.
 */
export async function readValues(store: JobStore, head: StreamHead, from: number): Promise<StreamValue[]> {
  if (from >= head.paged) return fromGroups(head.tail).slice(from - head.paged);
  const prefix = streamKeys.pages(head.jobId, head.identity, head.generation);
  const values: StreamValue[] = [];
  let [length, longest] = [0, 0];
  // The size of a page is unknown until it is read, so the reads begin small.
  for (let limit = 1; limit > 0 && from + values.length < head.paged;) {
    const after = streamKeys.page(head, from + values.length);
    const { entries } = await store.entries({ namespace: STREAMS_NAMESPACE, prefix, after, limit });
    if (entries.length === 0) break;
    for (const { value } of entries) {
      const [start, groups]: Page = JSON.parse(value);
      const position = from + values.length;
      if (start > position || start >= head.paged || length >= READ_LENGTH) return values;
      values.push(...fromGroups(groups).slice(position - start));
      length += value.length;
      longest = Math.max(longest, value.length);
    }
    limit = Math.min(8 * limit, Math.floor((READ_LENGTH - length) / longest));
  }
  return values;
}

/** Returns the values before `end`, or those before the first page that was deleted. */
export async function readUpTo(store: JobStore, head: StreamHead, end: number): Promise<StreamValue[]> {
  const values: StreamValue[] = [];
  while (values.length < end) {
    const more = await readValues(store, head, values.length);
    if (more.length === 0) break;
    for (const value of more) values.push(value);
  }
  return values.slice(0, end);
}

export async function readRecordedSteps(store: JobStore, { jobId, identity }: StreamHead): Promise<RecordedSteps> {
  const { head, paged } = await readStored(store, jobId, identity);
  return new RecordedSteps(head?.identity === identity ? inOrder(head, paged) : []);
}

/**
 * Returns the head of a completed job's stream as readers must see it. A run that streams nothing does not touch the
 * stream, so if such a run has completed the job, the stale values of earlier runs are still stored.
 * @param runs The length of the job's `attemptLog`, unless retention has deleted the job.
 */
export async function completedHead(store: JobStore, head: StreamHead, runs?: number): Promise<StreamHead> {
  if (head.isFinal) return head;
  // The only run is the writer, which was unable to store the end of its stream.
  if (runs === 1) return { ...head, isCut: true };
  const values = await readUpTo(store, head, head.count);
  const { stale, isAnyMissing } = (await readRecordedSteps(store, head)).review(values);
  const isCut = head.isCut || isAnyMissing || values.length < head.count || undefined;
  if (stale.size === 0) return { ...head, isCut };
  const kept = values.filter((value) => !stale.has(value));
  const [count, gaps] = [kept.length, kept.filter(({ data }) => data === GAP).length];
  const writers = [[`${head.writers.at(-1)![0]}-end`, count] as const];
  return { ...head, writers, count, gaps, paged: 0, tail: toGroups(kept), isCut };
}

export interface LatestValues {
  /** The number of values in the whole stream. */
  readonly count: number;
  /** Oldest first. */
  readonly values: Payload[];
  readonly incomplete: boolean;
}

/**
 * Returns the newest values of a job that fit into `bytesMax`, and at least one unless that is 0. Returns `undefined`
 * if the job has no stream.
 */
export async function readLatestValues(
  store: JobStore,
  job: JobDetail,
  bytesMax: number,
): Promise<LatestValues | undefined> {
  const { entry } = await readHead(store, job.id);
  const stored: StreamHead | undefined = entry && JSON.parse(entry.value);
  // A reader can have stored an empty head.
  if (stored?.identity !== identityOf(job) || (stored.writers.length === 0 && !stored.isCut)) return undefined;
  const head = job.state === 'completed' ? await completedHead(store, stored, job.attemptLog.length) : stored;
  const values: Payload[] = [];
  let bytes = 0;
  for await (const { data } of bytesMax > 0 ? newestFirst(store, head) : []) {
    bytes += Buffer.byteLength(data);
    if (bytes > bytesMax && values.length > 0) break;
    if (data !== GAP) values.push(fromStored(data));
  }
  return { count: head.count - head.gaps, values: values.reverse(), incomplete: isIncomplete(head) };
}

async function* newestFirst(store: JobStore, head: StreamHead): AsyncGenerator<StreamValue> {
  yield* fromGroups(head.tail).reverse();
  const prefix = streamKeys.pages(head.jobId, head.identity, head.generation);
  for (let end = head.paged; end > 0;) {
    const query = { prefix, after: streamKeys.page(head, end + 1), descending: true, limit: PAGES_PER_READ };
    const { entries } = await store.entries({ namespace: STREAMS_NAMESPACE, ...query });
    if (entries.length === 0) return;
    for (const { value } of entries) {
      const [start, groups]: Page = JSON.parse(value);
      yield* fromGroups(groups).reverse();
      end = start;
    }
  }
}

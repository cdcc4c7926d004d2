import type { Entry, JobDetail, JobId, JobStore, Payload } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { inOrder, readStored } from '../../steps/storage/read-steps.js';
import { fromStored, type StepRecord } from '../../steps/storage/step-records.js';
import { newestPagesFirst, oldestPagesFirst, readDropped, readPages, wholeValues } from './read-pages.js';
import { RecordedSteps } from './recorded-steps.js';
import {
  fromGroups,
  GAP,
  gapsOf,
  hasSameOwner,
  isIncomplete,
  type Owner,
  type SelectedRange,
  STREAMS_NAMESPACE,
  type StreamHead,
  type StreamValue,
  streamKeys,
} from './stream-records.js';

/** Consecutive values of one owner. Either all or none of them are gaps. */
interface Run extends Owner {
  count: number;
  readonly isGap: boolean;
}

export async function readHead(store: JobStore, id: JobId): Promise<{ entry: Entry | undefined; nowMs: number }> {
  const { entries, nowMs } = await store.entries({ namespace: STREAMS_NAMESPACE, keys: [streamKeys.head(id)] });
  return { entry: entries[0], nowMs };
}

/**
 * Returns the values from a position on: about 256 KiB of them, or one. Returns none if their page was deleted or
 * replaced since the head was read.
 * @param from At least `head.dropped`.
 */
export async function readValues(store: JobStore, head: StreamHead, from: number): Promise<StreamValue[]> {
  if (head.selection !== undefined) return await readSelected(store, head.selection, from);
  if (from >= head.paged) return fromGroups(head.tail).slice(from - head.paged);
  const pages = await readPages(store, head, from);
  const last = pages.at(-1);
  if (last === undefined) return [];
  const values = pages.flatMap((page) => page.values).slice(from - pages[0]!.start);
  if (last.parts === 0) return values;
  return values.length > 1 ? values.slice(0, -1) : ((await wholeValues(store, head, last))?.slice(-1) ?? []);
}

async function readSelected(
  store: JobStore,
  { of, ranges }: NonNullable<StreamHead['selection']>,
  from: number,
): Promise<StreamValue[]> {
  const rest = ranges.slice(ranges.findLastIndex((range) => range.from <= from));
  const start = rest[0]!.storedFrom + from - rest[0]!.from;
  const values = await readValues(store, of, start);
  return rest.flatMap(({ storedFrom, count }) =>
    values.slice(Math.max(0, storedFrom - start), storedFrom + count - start),
  );
}

export async function readStepRecords(store: JobStore, { jobId, identity }: StreamHead): Promise<StepRecord[]> {
  const { head, paged } = await readStored(store, jobId, identity);
  return head?.identity === identity ? inOrder(head, paged) : [];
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
  const [dropped, stored] = [await readDropped(store, head), await readRuns(store, head)];
  const storedEnd = stored.reduce((end, { count }) => end + count, head.dropped ?? 0);
  if (dropped === undefined) return { ...head, isCut: true };
  const { stale, isAnyMissing } = new RecordedSteps(await readStepRecords(store, head)).review([...dropped, ...stored]);
  const isCut = head.isCut || isAnyMissing || storedEnd < head.count || undefined;
  if (stale.every((count) => count === 0)) return { ...head, isCut };
  let [count, gaps, storedFrom] = [0, 0, head.dropped ?? 0];
  for (const [index, group] of dropped.entries()) {
    count += group.count - stale[index]!;
    if (group.count > stale[index]!) gaps += group.gaps;
  }
  const first = count;
  const ranges: SelectedRange[] = [];
  for (const [index, run] of stored.entries()) {
    const kept = run.count - stale[dropped.length + index]!;
    if (kept > 0) ranges.push({ from: count, storedFrom, count: kept });
    count += kept;
    if (run.isGap) gaps += kept;
    storedFrom += run.count;
  }
  const writers = [[`${head.writers.at(-1)![0]}-end`, count] as const];
  return { ...head, writers, count, gaps, hidden: 0, dropped: first, isCut, selection: { of: head, ranges } };
}

/** Includes the dropped values. */
export async function countByStep(store: JobStore, head: StreamHead): Promise<Map<string | undefined, number>> {
  const counts = new Map<string | undefined, number>();
  for (const { step, count } of [...((await readDropped(store, head)) ?? []), ...(await readRuns(store, head))])
    counts.set(step, (counts.get(step) ?? 0) + count);
  return counts;
}

async function readRuns(store: JobStore, head: StreamHead): Promise<Run[]> {
  const runs: Run[] = [];
  for await (const { start, parts, values } of oldestPagesFirst(store, head)) {
    for (const value of values.slice(Math.max(0, (head.dropped ?? 0) - start))) {
      const isGap = value.data === GAP && !(parts > 0 && value === values.at(-1));
      const last = runs.at(-1);
      if (last?.isGap === isGap && hasSameOwner(value, last)) last.count++;
      else runs.push({ step: value.step, place: value.place, count: 1, isGap });
    }
  }
  return runs;
}

export interface LatestValues {
  /** The number of values in the whole stream, including the dropped ones. */
  readonly count: number;
  /** Oldest first. */
  readonly values: Payload[];
  readonly incomplete: boolean;
}

/**
 * Returns the newest values of a job, up to the one that reaches `bytesMax`, or none if that is 0. Returns `undefined`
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
    if (data !== GAP) values.push(fromStored(data));
    if (bytes >= bytesMax && values.length > 0) break;
  }
  return { count: head.count - gapsOf(head), values: values.reverse(), incomplete: isIncomplete(head) };
}

async function* newestFirst(store: JobStore, head: StreamHead): AsyncGenerator<StreamValue> {
  const { dropped = 0, count } = head;
  const { of, ranges } = head.selection ?? { of: head, ranges: [{ storedFrom: dropped, count: count - dropped }] };
  let range = ranges.length - 1;
  for await (const page of newestPagesFirst(store, of)) {
    const values = await wholeValues(store, of, page);
    if (values === undefined) return;
    for (let position = page.end - 1; position >= page.start; position--) {
      while (range >= 0 && position < ranges[range]!.storedFrom) range--;
      if (range < 0) return;
      if (position < ranges[range]!.storedFrom + ranges[range]!.count) yield values[position - page.start]!;
    }
  }
}

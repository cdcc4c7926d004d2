/** Joins recorded minutes with the store's ten-second counts, which lack the records that a reopened log has freed. */
import type { HistoryCounts, QueueSummary } from '@holdfast/contract';
import { logReport } from '@holdfast/contract/internal';
import { readSlots } from './history-table.js';
import type { HistorySource } from './read-intervals.js';
import { ALL, type Figures, floorTo, MINUTE_MS, THROUGHPUT } from './slots.js';

export const SHORT_INTERVAL_MS = 10_000;
const INTERVALS_PER_MINUTE = MINUTE_MS / SHORT_INTERVAL_MS;

/** The counts of each interval of a minute. What the store lacks is spread over the intervals up to its first count. */
export function splitMinute(
  atMs: number,
  recorded: Pick<Figures, keyof HistoryCounts>,
  queues: readonly QueueSummary[],
): HistoryCounts[] {
  const intervals = Array.from({ length: INTERVALS_PER_MINUTE }, () => ({ enqueued: 0, completed: 0, failed: 0 }));
  for (const counter of THROUGHPUT) {
    let elapsed = 1;
    for (const { throughput } of queues) {
      for (const [index, interval] of intervals.entries()) {
        const position = (atMs + index * SHORT_INTERVAL_MS - throughput.fromMs) / throughput.stepMs;
        interval[counter] += throughput[counter][position] ?? 0;
        if (position < throughput[counter].length) elapsed = index + 1;
      }
    }
    const missing = intervals.reduce((rest, interval) => rest - interval[counter], recorded[counter] ?? 0);
    if (missing <= 0) continue;
    const firstCounted = intervals.findIndex((interval) => interval[counter] > 0);
    const gap = intervals.slice(0, firstCounted < 0 ? elapsed : Math.max(1, firstCounted));
    for (const [index, interval] of gap.entries()) interval[counter] += Math.floor((missing + index) / gap.length);
  }
  return intervals;
}

/** Restores the throughput of the queues for the time before the log was opened. */
export async function withRecordedThroughput(
  { store, local }: HistorySource,
  queues: QueueSummary[],
): Promise<QueueSummary[]> {
  if (local.recorder === undefined || queues[0] === undefined) return queues;
  const recovery = (await logReport(store))?.recovery;
  if (recovery === undefined || recovery.kind === 'new') return queues;
  const fromMs = floorTo(MINUTE_MS, queues[0].throughput.fromMs);
  const toMs = Math.min(recovery.atMs, fromMs + 11 * MINUTE_MS);
  const minutes = [...(await readSlots(store, ALL, { widthMs: MINUTE_MS, fromMs, toMs }))];
  return queues.map((queue) => {
    const recorded = minutes.filter(([, { parts }]) => parts.has(queue.name));
    if (recorded.length === 0) return queue;
    const { throughput } = queue;
    const intervals = new Map<number, HistoryCounts>();
    for (const [atMs, { parts }] of recorded) {
      const first = (atMs - throughput.fromMs) / SHORT_INTERVAL_MS;
      for (const [index, interval] of splitMinute(atMs, parts.get(queue.name)!, [queue]).entries())
        intervals.set(first + index, interval);
    }
    const restored = (counter: keyof HistoryCounts) =>
      throughput[counter].map((count, index) => intervals.get(index)?.[counter] ?? count);
    const counts = { enqueued: restored('enqueued'), completed: restored('completed'), failed: restored('failed') };
    return { ...queue, throughput: { ...throughput, ...counts } };
  });
}

import type {
  Clock,
  HistogramSeries,
  HistoryCounts,
  HistoryDurations,
  HistoryPoint,
  HistoryQuery,
  HistoryResponse,
} from '@holdfast/contract';
import { compareKeys, histogramPercentile } from '@holdfast/contract/internal';
import { chunksOf } from '../runtime/chunks.js';
import { toHistogram } from './distribution.js';
import { lostAtMs, readLeaseExpiries } from './incidents/incident-table.js';
import { type HistorySource, type Intervals, readIntervals } from './read-intervals.js';
import { SHORT_INTERVAL_MS, splitMinute } from './short-intervals.js';
import {
  ALL,
  addFigures,
  addSlot,
  DURATIONS,
  type Figures,
  MINUTE_MS,
  newSlot,
  QUEUES_MAX,
  type Slot,
  UNITS_PER_MS,
} from './slots.js';

const TREND_POINTS = 60;
/** Ranges that begin within this time use the store's ten-second counts. */
const RECENT_MS = 11 * MINUTE_MS;
const NO_BACKLOG = { ready: 0, scheduled: 0, retrying: 0, leased: 0, dead: 0, oldestMs: 0 };

export type History = Omit<HistoryResponse, 'serverTimeMs'>;
type Durations = Pick<HistoryPoint, (typeof DURATIONS)[number]>;

export async function readHistory(
  source: HistorySource,
  query: HistoryQuery,
  clock: Pick<Clock, 'now'>,
): Promise<History> {
  const { queue: series = ALL } = query;
  const nowMs = clock.now();
  const intervals = await readIntervals(source, query, nowMs);
  const { fromMs, stepMs, slots } = intervals;
  const total = newSlot();
  for (const slot of slots) if (slot !== null) addSlot(series, total, slot);
  const points = slots.map((slot) => slot && pointOf(slot));
  const { backlog: _backlog, ...totals } = pointOf(total);
  const period = { fromMs, toMs: fromMs + slots.length * stepMs - 1 };
  const interrupted = (await readLeaseExpiries(source.store, period, 'leaseInterrupted'))
    .filter(({ queue }) => series === ALL || queue === series)
    .map(lostAtMs)
    .filter((atMs) => atMs >= fromMs);
  for (const atMs of interrupted) {
    const index = Math.floor((atMs - fromMs) / stepMs);
    const point = points[index] ?? pointOf(newSlot());
    points[index] = { ...point, interruptedLeases: (point.interruptedLeases ?? 0) + 1 };
  }
  return {
    recording: intervals.isRecording,
    fromMs,
    ...(query.fromMs >= nowMs - RECENT_MS ? inShortIntervals(points, intervals, series, nowMs) : { stepMs, points }),
    totals: { ...totals, ...(interrupted.length > 0 && { interruptedLeases: interrupted.length }) },
    queues: series === ALL ? queuesOf(slots) : [],
    names: series === ALL ? [] : namesOf(total),
  };
}

/** In microseconds, like `JobStore.histograms`. */
export async function readSyncHistory(
  source: HistorySource,
  query: Omit<HistoryQuery, 'queue'> & { readonly stepMs?: number },
  clock: Pick<Clock, 'now'>,
): Promise<HistogramSeries> {
  const { fromMs, stepMs, slots } = await readIntervals(source, query, clock.now());
  const points = slots.flatMap((slot, index) =>
    slot?.sync ? { atMs: fromMs + index * stepMs, ...toHistogram(slot.sync) } : [],
  );
  return { stepMs, points };
}

function inShortIntervals(
  minutes: History['points'],
  intervals: Intervals,
  series: string,
  nowMs: number,
): Pick<History, 'stepMs' | 'points'> {
  const queues = intervals.queues.filter(({ name }) => series === ALL || name === series);
  const points = minutes.flatMap((point, minute) =>
    splitMinute(intervals.fromMs + minute * MINUTE_MS, point ?? {}, queues).map(
      (counts, interval) => point && { ...(interval === 0 ? point : { dead: 0, leaseExpiries: 0 }), ...counts },
    ),
  );
  return {
    stepMs: SHORT_INTERVAL_MS,
    points: points.filter((_, interval) => intervals.fromMs + interval * SHORT_INTERVAL_MS <= nowMs),
  };
}

/** A queue's durations are stored only by job name. */
function pointOf(slot: Slot): HistoryPoint {
  const withParts: Figures = {};
  for (const figures of [slot, ...slot.parts.values()]) if (figures.run ?? figures.sync) addFigures(withParts, figures);
  const { dead = 0, leaseExpiries = 0, backlog } = slot;
  return { ...countsOf(slot), dead, leaseExpiries, backlog: { ...NO_BACKLOG, ...backlog }, ...durationsOf(withParts) };
}

/** Different queues can be active at different times. Beyond `QUEUES_MAX` in all, the busiest are listed. */
function queuesOf(slots: Intervals['slots']): History['queues'] {
  const size = Math.max(1, Math.ceil(slots.length / TREND_POINTS));
  const trend = chunksOf([...slots], size).map((chunk) => (chunk.some(Boolean) ? sumByQueue(chunk) : null));
  const activityOf = ({ enqueued = 0, completed = 0, failed = 0 }: Figures): number => enqueued + completed + failed;
  return [...sumByQueue(slots)]
    .filter(([queue]) => queue !== '')
    .sort(([, one], [, other]) => activityOf(other) - activityOf(one))
    .slice(0, QUEUES_MAX)
    .sort(([one], [other]) => compareKeys(one, other))
    .map(([queue, figures]) => ({
      queue,
      ...countsOf(figures),
      trend: trend.map((sums) => sums && countsOf(sums.get(queue) ?? {})),
    }));
}

function sumByQueue(slots: Intervals['slots']): Map<string, Figures> {
  const sums = new Map<string, Figures>();
  for (const slot of slots) {
    for (const [queue, figures] of slot?.parts ?? [])
      addFigures(
        sums.getOrInsertComputed(queue, () => ({})),
        figures,
      );
  }
  return sums;
}

function namesOf({ parts }: Slot): History['names'] {
  return [...parts]
    .map(([name, { completed = 0, failed = 0, ...rest }]) => ({ name, completed, failed, ...durationsOf(rest) }))
    .sort((one, other) => other.completed + other.failed - one.completed - one.failed);
}

function countsOf({ enqueued = 0, completed = 0, failed = 0 }: Figures): HistoryCounts {
  return { enqueued, completed, failed };
}

export function durationsOf(figures: Figures): Durations {
  const durations: Partial<Record<keyof Durations, HistoryDurations>> = {};
  for (const name of DURATIONS) {
    const distribution = figures[name];
    if (distribution === undefined) continue;
    const histogram = toHistogram(distribution);
    const at = (percentile: number) => (histogramPercentile(histogram, percentile) ?? 0) / UNITS_PER_MS[name];
    const maxMs = histogram.max / UNITS_PER_MS[name];
    durations[name] = { count: histogram.count, p50Ms: at(50), p95Ms: at(95), p99Ms: at(99), maxMs };
  }
  return durations;
}

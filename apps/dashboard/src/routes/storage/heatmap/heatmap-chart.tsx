import type { Histogram, LatencyResponse, RecoveryReport } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { serverClock } from '../../../api/server-clock.js';
import { gapsOf, largestOf, type Series } from '../../../charts/series.js';
import { percentile } from '../../../format/histogram.js';
import { formatCount } from '../../../format/number.js';
import { formatDuration } from '../../../format/time.js';
import { type ChartContent, HistoryChart } from '../../../history/history-chart.js';
import { DEFAULT_RANGE, periodAt } from '../../../history/time-range.js';
import { useHistory, useRangeQuery } from '../../../history/use-history.js';
import { useTimeRange } from '../../../history/use-time-range.js';
import { storageText } from '../storage-text.js';
import { SyncFooter } from '../sync-chart.js';
import { heatmapOf } from './heatmap.js';

const text = storageText.latency;
/** The resolutions at which the engine keeps its measurements in memory. */
const FINE_STEPS = [
  { stepMs: 1_000, keptMs: 300_000 },
  { stepMs: 10_000, keptMs: 3_600_000 },
];
const COARSE_STEP = { stepMs: 60_000, keptMs: 86_400_000 };
const PERIOD_MS_MIN = 10_000;
const OF_JOBS: readonly Measure[] = ['claim', 'queue', 'run'];

type Measure = keyof typeof storageText.heatmap.measures;

interface HeatmapChartProps {
  readonly measure: Measure;
  readonly recovery: RecoveryReport;
  readonly tools?: ReactNode;
}

/** A distribution over time. It reveals what percentiles hide, such as two peaks or a long tail. */
export function HeatmapChart({ measure, recovery, tools }: HeatmapChartProps) {
  const openedAtMs = recovery.atMs;
  const { range } = useTimeRange();
  const history = useHistory().data;
  const nowMs = Math.floor(serverClock.now());
  const isStored = measure === 'sync' && history?.recording === true;
  const dataFromMs = isStored && recovery.kind !== 'new' ? Math.min(history.fromMs, openedAtMs) : openedAtMs;
  // As in the other charts, the default range shrinks to the time for which there is data.
  const periodUntil = (atMs: number) => {
    const period = periodAt(range, atMs);
    const fromMs = Math.max(period.fromMs, Math.min(dataFromMs, atMs - PERIOD_MS_MIN));
    return range === DEFAULT_RANGE ? { ...period, fromMs } : period;
  };
  const { fromMs } = periodUntil(nowMs);
  const { stepMs, keptMs } = FINE_STEPS.find((step) => nowMs - fromMs <= step.keptMs) ?? COARSE_STEP;
  const query = useRangeQuery<LatencyResponse>(['latency'], { measure, stepMs });
  const gaps = isStored ? gapsOf(history, history.points) : [{ fromMs: 0, toMs: Math.max(openedAtMs, nowMs - keptMs) }];

  const content = (response: LatencyResponse, rangeName: string): ChartContent => {
    // The previous metric stays visible until the chosen one has loaded.
    const { title, note } = storageText.heatmap.measures[response.measure as Measure];
    const { histograms, ...grid } = heatmapOf(response.points, response.stepMs, periodUntil(response.serverTimeMs));
    const format = response.unit === 'microseconds' ? (value: number) => formatDuration(value / 1_000) : formatCount;
    const values = (read: (histogram: Histogram) => number | undefined) =>
      histograms.map((histogram) => (histogram && read(histogram)) ?? null);
    const max = { label: text.max, values: values((histogram) => histogram.max) };
    const series: Series[] = [
      { label: text.p50, tone: 'text', values: values((histogram) => percentile(histogram, 50)) },
      { label: text.p99, tone: 'caution', values: values((histogram) => percentile(histogram, 99)) },
      max,
      { label: text.samples, format: formatCount, values: values(({ count }) => count) },
    ];
    return {
      title,
      note,
      summary: text.summary(title, rangeName, response.points.length === 0 ? undefined : format(largestOf(max))),
      data: { ...grid, scale: 'log', format, series, gaps },
      tools,
      footer: isStored ? <SyncFooter history={history} /> : text.notStored,
    };
  };
  return <HistoryChart query={query} topic={OF_JOBS.includes(measure) ? 'jobs' : 'storage'} content={content} />;
}

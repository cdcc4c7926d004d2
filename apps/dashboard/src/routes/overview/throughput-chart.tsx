import type { QueueThroughput } from '@holdfast/contract';
import { ChartFrame } from '../../charts/chart-frame.js';
import { formatRate } from '../../format/number.js';
import { formatClock } from '../../format/time.js';
import { overviewText } from './overview-text.js';
import { completeIntervals, sumsOf } from './throughput.js';

const text = overviewText.chart;
const LINES = [
  { key: 'enqueued', tone: 'muted' },
  { key: 'completed', tone: 'accent' },
  { key: 'failed', tone: 'danger' },
] as const;

interface ThroughputChartProps {
  /** What the chart covers, for screen readers: a queue's name, or all queues. */
  readonly subject: string;
  readonly throughput: QueueThroughput;
  readonly nowMs: number;
}

/** Jobs enqueued, jobs completed and failed attempts per second, as far back as the store counts them. */
export function ThroughputChart({ subject, throughput, nowMs }: ThroughputChartProps) {
  const complete = completeIntervals(throughput, nowMs);
  const { fromMs, stepMs } = complete;
  const timesMs = complete.enqueued.map((_, index) => fromMs + index * stepMs);
  const series = LINES.map(({ key, tone }) => ({
    label: text.series[key],
    tone,
    values: complete[key].map((count) => (count * 1_000) / stepMs),
  }));
  return (
    <ChartFrame
      title={text.title}
      note={text.note(stepMs)}
      summary={`${overviewText.throughputOf(subject, timesMs.length * stepMs, sumsOf(complete))}.`}
      stepMs={stepMs}
      scale="linear"
      format={perSecond}
      // Later lines are drawn on top, and the legend lists the topmost first.
      data={{ timesMs, series: series.toReversed() }}
      columns={[text.time, ...series.map(({ label }) => label)]}
      rows={timesMs.map((atMs, index) => [
        formatClock(atMs),
        ...series.map(({ values }) => perSecond(values[index] ?? 0)),
      ])}
    />
  );
}

function perSecond(rate: number): string {
  return `${formatRate(rate)}/s`;
}

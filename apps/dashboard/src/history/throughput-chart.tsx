import type { HistoryResponse } from '@holdfast/contract';
import { type ChartData, startOf } from '../charts/series.js';
import { formatCount, formatRate } from '../format/number.js';
import { visibleText } from '../format/untrusted-text.js';
import { HistoryChart } from './history-chart.js';
import { axisOf, hasData, valuesOf } from './history-series.js';
import { historyText } from './history-text.js';
import { useHistory } from './use-history.js';
import { ZoomLinks } from './zoom-links.js';

const text = historyText.throughput;
/** The rate of the current interval is too erratic to show until this much of it has passed. */
const MIN_ELAPSED_MS = 10_000;
const PER_HOUR = { unit: 'h', unitMs: 3_600_000 };
const UNITS = [
  { unit: 's', unitMs: 1_000 },
  { unit: 'min', unitMs: 60_000 },
];

/** The rates of enqueues, completions and failed attempts, in one queue or in all. */
export function ThroughputChart({ queue }: { readonly queue?: string }) {
  const content = (history: HistoryResponse, rangeName: string) => {
    const totals = hasData(history) ? historyText.totals(history.totals) : historyText.noData;
    return {
      title: text.title,
      note: text.note(history.stepMs),
      summary: `${visibleText(queue ?? text.allQueues)}, ${rangeName}: ${totals}.`,
      data: ratesOf(history),
      footer: (
        <>
          <p>{totals}</p>
          <ZoomLinks queue={queue} />
        </>
      ),
    };
  };
  return <HistoryChart query={useHistory(queue)} queue={queue} content={content} />;
}

/** Uses the shortest unit of time in which the peak is at least one job, so that a quiet queue is not a flat line. */
function ratesOf(history: HistoryResponse): ChartData {
  const { points, stepMs, serverTimeMs } = history;
  const peak = Math.max(...points.flatMap((point) => (point ? [point.enqueued, point.completed, point.failed] : [])));
  const { unit, unitMs } = UNITS.find((known) => peak <= 0 || peak * known.unitMs >= stepMs) ?? PER_HOUR;
  const line = (key: keyof typeof text.series) => ({
    label: text.series[key],
    values: valuesOf(history, (point, index) => {
      const elapsedMs = Math.min(stepMs, serverTimeMs - startOf(history, index));
      return elapsedMs < Math.min(stepMs, MIN_ELAPSED_MS) ? undefined : (point[key] * unitMs) / elapsedMs;
    }),
  });
  return {
    ...axisOf(history),
    scale: 'linear',
    format: (rate) => `${Number.isInteger(rate) ? formatCount(rate) : formatRate(rate)}/${unit}`,
    series: [
      { ...line('enqueued'), tone: 'muted' },
      { ...line('completed'), tone: 'accent', shape: 'area' },
      { ...line('failed'), tone: 'danger', shape: 'area' },
    ],
  };
}

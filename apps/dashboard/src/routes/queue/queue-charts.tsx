import type { HistoryResponse } from '@holdfast/contract';
import { largestOf } from '../../charts/series.js';
import { formatCount } from '../../format/number.js';
import { type ChartContent, HistoryChart } from '../../history/history-chart.js';
import { axisOf, byMinute, valuesOf } from '../../history/history-series.js';
import { useHistory } from '../../history/use-history.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

const { backlog, latency, stats } = queueText;

export function QueueCharts({ queue }: { readonly queue: string }) {
  const query = useHistory(queue);
  if (query.data?.recording !== true) return null;
  return (
    <div className={styles.pair}>
      <HistoryChart query={query} queue={queue} content={backlogChart} />
      <HistoryChart query={query} queue={queue} content={latencyChart} />
    </div>
  );
}

function backlogChart(response: HistoryResponse, rangeName: string): ChartContent {
  const history = byMinute(response);
  const line = (state: 'scheduled' | 'ready' | 'dead') => ({
    label: stats[state],
    values: valuesOf(history, (point) => point.backlog?.[state]),
  });
  return {
    title: backlog.title,
    note: backlog.note,
    summary: backlog.summary(rangeName, largestOf(line('ready'))),
    data: {
      ...axisOf(history),
      scale: 'linear',
      format: formatCount,
      series: [
        { ...line('scheduled'), tone: 'muted' },
        { ...line('ready'), tone: 'accent', shape: 'area' },
        { ...line('dead'), tone: 'danger' },
      ],
    },
  };
}

function latencyChart(response: HistoryResponse, rangeName: string): ChartContent {
  const history = byMinute(response);
  return {
    title: latency.title,
    note: latency.note,
    summary: `${latency.title}, ${rangeName}.`,
    data: {
      ...axisOf(history),
      scale: 'log',
      format: queueText.timings.duration,
      series: [
        { label: latency.waitP95, tone: 'muted', values: valuesOf(history, ({ wait }) => wait?.p95Ms) },
        { label: latency.runP50, tone: 'accent', values: valuesOf(history, ({ run }) => run?.p50Ms) },
        { label: latency.runP99, tone: 'caution', values: valuesOf(history, ({ run }) => run?.p99Ms) },
      ],
    },
  };
}

import type { HistoryResponse, QueueTimings } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { queueStatisticsQuery } from '../../api/queue-statistics.js';
import { largestOf } from '../../charts/series.js';
import { formatCount } from '../../format/number.js';
import { type ChartContent, HistoryChart } from '../../history/history-chart.js';
import { axisOf, byMinute, valuesOf } from '../../history/history-series.js';
import { useHistory } from '../../history/use-history.js';
import { SEARCH_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';
import { Section } from './section.js';

const { backlog, latency, stats, timings: text } = queueText;

/** With history turned off there are no charts, and the percentiles come from a sample of retained jobs. */
export function QueueCharts({ queue }: { readonly queue: string }) {
  const query = useHistory(queue);
  const statistics = useQuery(queueStatisticsQuery(queue, useRefresh(SEARCH_REFRESH_MS))).data;
  if (query.data?.recording !== false) {
    const totals = query.data?.totals;
    return (
      <Section title={latency.withBacklog} note={text.summary(totals)}>
        {totals && <Percentiles timings={totals} basis={text.basis(totals.run?.count ?? 0)} />}
        <div className={styles.pair}>
          <HistoryChart query={query} queue={queue} content={latencyChart} />
          <HistoryChart query={query} queue={queue} content={backlogChart} />
        </div>
      </Section>
    );
  }
  return (
    <Section title={latency.title} note={text.summary(statistics?.timings)}>
      {statistics && <Percentiles timings={statistics.timings} basis={text.sampleBasis(statistics)} />}
    </Section>
  );
}

interface PercentilesProps {
  readonly timings: Partial<Pick<QueueTimings, 'wait' | 'run'>> | undefined;
  readonly basis: string;
}

function Percentiles({ timings: { wait, run } = {}, basis }: PercentilesProps) {
  return (
    <div className={styles.percentiles}>
      {wait && <p>{text.percentiles(text.wait, wait)}</p>}
      {run && <p>{text.percentiles(text.run, run)}</p>}
      <p className={styles.note}>{basis}</p>
    </div>
  );
}

function backlogChart(response: HistoryResponse, rangeName: string): ChartContent {
  const history = byMinute(response);
  const line = (state: 'retrying' | 'ready' | 'dead') => ({
    label: stats[state],
    values: valuesOf(history, (point) => point.backlog?.[state]),
  });
  const upcoming = valuesOf(history, ({ backlog: jobs }) => jobs && Math.max(0, jobs.scheduled - jobs.retrying));
  return {
    title: backlog.title,
    note: backlog.note,
    summary: backlog.summary(rangeName, largestOf(line('ready'))),
    data: {
      ...axisOf(history),
      scale: 'linear',
      format: formatCount,
      series: [
        { label: stats.scheduled, values: upcoming, tone: 'muted' },
        { ...line('retrying'), tone: 'caution' },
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
      format: text.duration,
      series: [
        { label: latency.waitP95, tone: 'muted', values: valuesOf(history, ({ wait }) => wait?.p95Ms) },
        { label: latency.runP50, tone: 'accent', values: valuesOf(history, ({ run }) => run?.p50Ms) },
        { label: latency.runP99, tone: 'caution', values: valuesOf(history, ({ run }) => run?.p99Ms) },
      ],
    },
  };
}

import type { ServerTime } from '@holdfast/contract';
import type { UseQueryResult } from '@tanstack/react-query';
import { lazy, Suspense } from 'react';
import type { ChartFrameProps } from '../charts/chart-frame.js';
import { Skeleton } from '../components/feedback/skeleton.js';
import { chunkLoadFailed } from '../errors/chunk-load-error.js';
import { QueryBoundary } from '../errors/query-boundary.js';
import { type ChartTopic, concernsChart } from './chart-events.js';
import { markersOf } from './event-markers.js';
import styles from './history.module.css';
import { historyText } from './history-text.js';
import { describeRange } from './time-range.js';
import { useHistoryEvents } from './use-history.js';
import { useTimeRange } from './use-time-range.js';

const ChartFrame = lazy(() => import('../charts/chart-frame.js').catch(chunkLoadFailed));

export type ChartContent = Omit<ChartFrameProps, 'markers' | 'onZoom'>;

interface HistoryChartProps<Data> {
  readonly query: UseQueryResult<Data>;
  /** With `queue`, decides which events the chart marks. Default: `jobs`. */
  readonly topic?: ChartTopic;
  readonly queue?: string | undefined;
  readonly content: (response: Data, rangeName: string) => ChartContent;
}

/** A chart of the page's time range. It marks incidents, and zooming it changes the range of the whole page. */
export function HistoryChart<Data extends ServerTime>(props: HistoryChartProps<Data>) {
  const { query, topic = 'jobs', queue, content } = props;
  const { range, setRange } = useTimeRange();
  const events = useHistoryEvents(queue);
  const inRange = events.isPlaceholderData || query.isPlaceholderData ? [] : (events.data?.events ?? []);
  const markers = markersOf(inRange.filter((event) => concernsChart(event, topic, queue)));
  const loading = (
    <div className={styles.placeholder}>
      <Skeleton rows={6} label={historyText.loading} />
    </div>
  );
  return (
    <QueryBoundary query={query} loading={loading}>
      {(response) => (
        <Suspense fallback={loading}>
          <ChartFrame {...content(response, describeRange(range))} markers={markers} onZoom={setRange} />
        </Suspense>
      )}
    </QueryBoundary>
  );
}

import type { QueueSummary } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { Link, useSearch } from 'wouter';
import { useFeature, useIsMetaLoading } from '../../api/meta.js';
import { overviewQuery } from '../../api/overview.js';
import { queueStatisticsQuery } from '../../api/queue-statistics.js';
import { workersQuery } from '../../api/workers.js';
import { Banner } from '../../components/feedback/banner.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { visibleText } from '../../format/untrusted-text.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { ThroughputChart } from '../../history/throughput-chart.js';
import { FAST_REFRESH_MS, SEARCH_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { WorkerTable } from '../leases/worker-table.js';
import { overviewText } from '../overview/overview-text.js';
import { DrainButton, PauseButton } from '../overview/queue-actions.js';
import { paramOf } from '../search-params.js';
import { JobNames } from './job-names.js';
import { useQueueLimits } from './limits/use-queue-limits.js';
import { Panel } from './panel.js';
import styles from './queue.module.css';
import { QueueCharts } from './queue-charts.js';
import { QueueStats } from './queue-stats.js';
import { QueueSteps } from './queue-steps.js';
import { queueText } from './queue-text.js';
import { RecentErrors } from './recent-errors.js';
import { Timings } from './timings.js';

/** Counts come from the overview, which the event stream keeps current. Charts and timings come from history. */
export default function QueuePage() {
  const name = paramOf(useSearch(), 'name') ?? '';
  const overview = useQuery(overviewQuery(useRefresh(FAST_REFRESH_MS)));
  return (
    <div className={styles.page}>
      {overview.data === undefined && <PageHeader title={queueText.title} />}
      <QueryBoundary query={overview} loading={<Skeleton rows={10} label={queueText.loading} />}>
        {({ queues, serverTimeMs }) => {
          const queue = queues.find((known) => known.name === name);
          return queue === undefined ? (
            <NotFound name={name} />
          ) : (
            <Queue key={name} queue={queue} nowMs={serverTimeMs} />
          );
        }}
      </QueryBoundary>
    </div>
  );
}

function Queue({ queue, nowMs }: { readonly queue: QueueSummary; readonly nowMs: number }) {
  const statistics = useQuery(queueStatisticsQuery(queue.name, useRefresh(SEARCH_REFRESH_MS)));
  const limits = useQueueLimits(queue.name);
  const name = visibleText(queue.name);
  return (
    <>
      <PageHeader title={name} note={queueText.title}>
        <Link href={`/jobs?queue=${encodeURIComponent(queue.name)}`} className={styles.jobs}>
          {queueText.viewJobs}
        </Link>
        {limits.button}
        <DrainButton queue={queue} label={queueText.drain} />
        <PauseButton queue={queue} label={queue.paused === undefined ? queueText.pause : queueText.resume} />
        <RangePicker />
      </PageHeader>
      <RangeNotice queue={queue.name} />
      {queue.paused !== undefined && (
        <Banner tone="caution" title={queueText.paused}>
          <VisibleText text={overviewText.pausedBy(queue.paused, nowMs)} />
        </Banner>
      )}
      <QueueStats queue={queue} />
      <div className={styles.sections}>
        <QueueSteps queue={queue.name} />
        {limits.panels}
        <ThroughputChart queue={queue.name} />
        <QueueCharts queue={queue.name} />
        <QueryBoundary query={statistics} loading={<Skeleton rows={6} label={queueText.loadingStatistics} />}>
          {(response) => (
            <>
              <div className={styles.pair}>
                <Timings statistics={response} />
                <JobNames statistics={response} />
              </div>
              <RecentErrors statistics={response} queue={queue} />
            </>
          )}
        </QueryBoundary>

        <QueueWorkers queue={queue.name} />
      </div>
    </>
  );
}

function NotFound({ name }: { readonly name: string }) {
  return (
    <>
      <PageHeader title={queueText.notFound} />
      <p>
        <VisibleText text={queueText.notFoundNote(name)} />
      </p>
      <p>
        <Link href="/">{queueText.allQueues}</Link>
      </p>
    </>
  );
}

function QueueWorkers({ queue }: { readonly queue: string }) {
  const text = queueText.workers;
  const isSupported = useFeature('workers');
  const isMetaLoading = useIsMetaLoading();
  const query = useQuery({ ...workersQuery(useRefresh(SLOW_REFRESH_MS)), enabled: isSupported });
  if (!isSupported && !isMetaLoading) return <Panel title={text.title} note={text.disabledReason} />;
  return (
    <QueryBoundary query={query} loading={<Skeleton rows={2} label={text.loading} />}>
      {(response) => {
        const workers = response.workers.filter(({ queues }) => queues.includes(queue));
        return (
          <Panel title={text.title} note={workers.length === 0 ? text.empty : text.basis}>
            {workers.length > 0 && <WorkerTable workers={workers} />}
          </Panel>
        );
      }}
    </QueryBoundary>
  );
}

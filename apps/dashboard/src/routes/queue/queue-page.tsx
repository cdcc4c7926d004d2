import type { QueueSummary } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { Link, useSearch } from 'wouter';
import { useFeature, useIsMetaLoading } from '../../api/meta.js';
import { overviewQuery } from '../../api/overview.js';
import { queueStatisticsQuery } from '../../api/queue-statistics.js';
import { processesQuery } from '../../api/workers.js';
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
import { DrainButton, PauseButton } from '../queues/queue-actions.js';
import { queuesText } from '../queues/queues-text.js';
import { paramOf } from '../search-params.js';
import { JobNames } from './job-names.js';
import { useQueueLimits } from './limits/use-queue-limits.js';
import { Panel } from './panel.js';
import styles from './queue.module.css';
import { QueueCharts } from './queue-charts.js';
import { QueueProblems } from './queue-problems.js';
import { QueueStats } from './queue-stats.js';
import { QueueSteps } from './queue-steps.js';
import { queueText } from './queue-text.js';
import { RecentErrors } from './recent-errors.js';
import { Timings } from './timings.js';

/** Counts come from the overview. Charts and timings come from history. */
export default function QueuePage() {
  const name = paramOf(useSearch(), 'name') ?? '';
  const overview = useQuery(overviewQuery(useRefresh(FAST_REFRESH_MS), name));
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
          <VisibleText text={queuesText.pausedBy(queue.paused, nowMs)} />
        </Banner>
      )}
      <QueueStats queue={queue} />
      <div className={styles.sections}>
        <QueueProblems queue={queue.name} />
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
        <Link href="/queues">{queueText.allQueues}</Link>
      </p>
    </>
  );
}

function QueueWorkers({ queue }: { readonly queue: string }) {
  const text = queueText.workers;
  const isSupported = useFeature('workers');
  const isMetaLoading = useIsMetaLoading();
  const query = useQuery({ ...processesQuery(useRefresh(SLOW_REFRESH_MS), queue), enabled: isSupported });
  if (!isSupported && !isMetaLoading) return <Panel title={text.title} note={text.disabledReason} />;
  return (
    <QueryBoundary query={query} loading={<Skeleton rows={2} label={text.loading} />}>
      {({ processes }) => (
        <Panel title={text.title} note={processes.length === 0 ? text.empty : text.basis}>
          {processes.length > 0 && <WorkerTable processes={processes} />}
        </Panel>
      )}
    </QueryBoundary>
  );
}

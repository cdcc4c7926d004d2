import type { OverviewResponse, QueuesResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense } from 'react';
import { Link } from 'wouter';
import { attentionQuery } from '../../api/attention.js';
import { overviewQuery } from '../../api/overview.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { ThroughputChart } from '../../history/throughput-chart.js';
import { useRangeQuery } from '../../history/use-history.js';
import { useKeepRange } from '../../history/use-time-range.js';
import { FAST_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { SilenceNotices } from '../alerts/silence-notices.js';
import { AttentionList } from './attention-list.js';
import styles from './overview.module.css';
import { OverviewStats } from './overview-stats.js';
import { firstJobCode, overviewText } from './overview-text.js';

const IncidentList = lazy(() => import('../../history/incident-list.js').catch(chunkLoadFailed));
const QueueTable = lazy(() => import('../queues/queue-table.js').catch(chunkLoadFailed));

const QUEUES_SHOWN = 8;

export function OverviewPage() {
  const overview = useQuery(overviewQuery(useRefresh(FAST_REFRESH_MS)));
  return (
    <>
      <PageHeader title={overviewText.title}>
        <RangePicker />
      </PageHeader>
      <RangeNotice />
      <SilenceNotices />
      <QueryBoundary query={overview} loading={<Skeleton rows={6} label={overviewText.loading} />}>
        {(response) => <Overview response={response} />}
      </QueryBoundary>
    </>
  );
}

function Overview({ response }: { readonly response: OverviewResponse }) {
  const attention = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS)));
  const queues = useRangeQuery<QueuesResponse>(['queues'], { limit: QUEUES_SHOWN }, useRefresh(FAST_REFRESH_MS));
  // New queues are sorted last, so the first page shows whether there are any others.
  const isFirstVisit = queues.data?.queues.every(({ isNew }) => isNew);
  return (
    <div className={styles.sections}>
      {(!isFirstVisit || attention.isError || Boolean(attention.data?.total)) && (
        <AttentionList response={attention.data} failed={attention.isError} />
      )}
      <OverviewStats totals={response.totals} />
      {queues.data && isFirstVisit ? (
        <>
          {queues.data.total.value > 0 && <TopQueues response={queues.data} />}
          <FirstJob {...(queues.data.total.value > 0 ? overviewText.noJobs : overviewText.noQueues)} />
        </>
      ) : (
        <>
          <ThroughputChart />
          <QueryBoundary query={queues} loading={<Skeleton rows={4} label={overviewText.loading} />}>
            {(page) => <TopQueues response={page} />}
          </QueryBoundary>
          <Suspense>
            <IncidentList />
          </Suspense>
        </>
      )}
    </div>
  );
}

function TopQueues({ response }: { readonly response: QueuesResponse }) {
  const keepRange = useKeepRange();
  const total = response.total.value;
  return (
    <div>
      <Suspense fallback={<Skeleton rows={4} label={overviewText.loading} />}>
        <QueueTable response={response} showStatus={false} />
      </Suspense>
      {total > QUEUES_SHOWN && (
        <p className={styles.allQueues}>
          {overviewText.topQueues} <Link href={keepRange('/queues')}>{overviewText.allQueues(total)}</Link>
        </p>
      )}
    </div>
  );
}

function FirstJob({ title, note }: { readonly title: string; readonly note: string }) {
  return (
    <div className={styles.first}>
      <EmptyState title={title}>{note}</EmptyState>
      <pre className={styles.code}>{firstJobCode}</pre>
    </div>
  );
}

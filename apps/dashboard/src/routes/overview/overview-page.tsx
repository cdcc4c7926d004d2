import type { OverviewResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { attentionQuery } from '../../api/attention.js';
import { overviewQuery } from '../../api/overview.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { IncidentList } from '../../history/incident-list.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { ThroughputChart } from '../../history/throughput-chart.js';
import { FAST_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { AttentionList } from './attention-list.js';
import styles from './overview.module.css';
import { OverviewStats } from './overview-stats.js';
import { firstJobCode, overviewText } from './overview-text.js';
import { QueueTable } from './queue-table.js';

export function OverviewPage() {
  const overview = useQuery(overviewQuery(useRefresh(FAST_REFRESH_MS)));
  return (
    <>
      <PageHeader title={overviewText.title}>
        <RangePicker />
      </PageHeader>
      <RangeNotice />
      <QueryBoundary query={overview} loading={<Skeleton rows={6} label={overviewText.loading} />}>
        {(response) => <Overview response={response} />}
      </QueryBoundary>
    </>
  );
}

function Overview({ response }: { readonly response: OverviewResponse }) {
  const attention = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS)));
  return (
    <>
      <OverviewStats response={response} />
      {response.queues.length === 0 ? (
        <FirstJob />
      ) : (
        <>
          <AttentionList response={attention.data} failed={attention.isError} />
          <div className={styles.sections}>
            <ThroughputChart />
            <QueueTable queues={response.queues} nowMs={response.serverTimeMs} />
            <IncidentList />
          </div>
        </>
      )}
    </>
  );
}

function FirstJob() {
  return (
    <div className={styles.first}>
      <EmptyState title={overviewText.emptyTitle}>{overviewText.emptyNote}</EmptyState>
      <pre className={styles.code}>{firstJobCode}</pre>
    </div>
  );
}

import type { LeasesResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useRef } from 'react';
import { useFeature } from '../../api/meta.js';
import { processesQuery } from '../../api/workers.js';
import table from '../../components/data/table.module.css';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { useRangeQuery } from '../../history/use-history.js';
import { rowFocus } from '../../keyboard/row-focus.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { FAST_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { useOpenJob } from '../job-detail/open-job.js';
import { Panel } from '../queue/panel.js';
import { ExpiryCauses } from './expiry-causes.js';
import { ExpiryChart } from './expiry-chart.js';
import { ExpiryTable } from './expiry-table.js';
import { IdleQueues } from './idle-queues.js';
import { LeaseTable } from './lease-table.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';
import { WorkerTable } from './worker-table.js';

export default function LeasesPage() {
  const leases = useRangeQuery<LeasesResponse>(['leases'], {}, useRefresh(FAST_REFRESH_MS));
  return (
    <>
      <PageHeader
        title={leasesText.title}
        note={leases.data === undefined ? undefined : leasesText.note(leases.data.total)}
      >
        <RangePicker />
      </PageHeader>
      <RangeNotice />
      <QueryBoundary query={leases} loading={<Skeleton rows={8} label={leasesText.loading} />}>
        {(response) => <Leases response={response} />}
      </QueryBoundary>
    </>
  );
}

function Leases({ response }: { readonly response: LeasesResponse }) {
  const page = useRef<HTMLDivElement>(null);
  const rows = rowFocus(page);
  const { openId, open } = useOpenJob();
  const move = (step: number) => {
    const id = rows.move(step, openId);
    if (openId !== undefined && id !== undefined) open(id);
  };
  useShortcuts({ j: () => move(1), k: () => move(-1) });
  return (
    <div ref={page}>
      <Expiries {...response} />
      <Workers />
      <h2 className={styles.heading}>{leasesText.live}</h2>
      {response.total > response.leases.length && (
        <p className={styles.note}>{leasesText.firstLeases(response.leases.length, response.total)}</p>
      )}
      <LeaseTable leases={response.leases} nowMs={response.serverTimeMs} empty={<IdleQueues {...response} />} />
    </div>
  );
}

function Expiries({ expiries, moreExpiries }: LeasesResponse) {
  return (
    <div className={styles.expiries}>
      {expiries.length === 0 ? (
        <Panel title={leasesText.noExpiries} note={leasesText.expiriesNote} />
      ) : (
        <>
          <ExpiryCauses expiries={expiries} moreExpiries={moreExpiries} />
          <ExpiryTable expiries={expiries} />
        </>
      )}
      <ExpiryChart />
    </div>
  );
}

function Workers() {
  const supported = useFeature('workers');
  const workers = useQuery({ ...processesQuery(useRefresh(SLOW_REFRESH_MS)), enabled: supported });
  if (!supported) return null;
  return (
    <section className={styles.workers}>
      <h2>{leasesText.workers}</h2>
      <p className={styles.note}>{leasesText.workersNote}</p>
      <QueryBoundary query={workers} loading={<Skeleton rows={2} label={leasesText.workersLoading} />}>
        {(response) => (
          <div className={table.frame}>
            {response.processes.length === 0 ? (
              <EmptyState title={leasesText.noWorkers}>{leasesText.noWorkersNote}</EmptyState>
            ) : (
              <WorkerTable processes={response.processes} />
            )}
          </div>
        )}
      </QueryBoundary>
    </section>
  );
}

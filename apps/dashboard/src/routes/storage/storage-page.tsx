import type { StorageResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { attentionQuery } from '../../api/attention.js';
import { useFeature, useReadOnly } from '../../api/meta.js';
import { storageQuery } from '../../api/storage.js';
import { Banner } from '../../components/feedback/banner.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { Backup } from './backup.js';
import { Compaction } from './compaction.js';
import { DatabaseStats } from './database-stats.js';
import { Heatmaps } from './heatmap/heatmaps.js';
import { Recovery } from './recovery.js';
import { Segments } from './segments.js';
import { Sharing, UnresponsiveBanner } from './sharing.js';
import styles from './storage.module.css';
import { StorageStats } from './storage-stats.js';
import { storageText } from './storage-text.js';
import { SyncChart } from './sync-chart.js';

export default function StoragePage() {
  const storage = useQuery(storageQuery(useRefresh(SLOW_REFRESH_MS)));
  return (
    <>
      <PageHeader title={storageText.title}>
        <RangePicker />
      </PageHeader>
      <RangeNotice />
      <DiskWarnings />
      <QueryBoundary query={storage} loading={<Skeleton rows={10} label={storageText.loading} />}>
        {(response) => <Storage response={response} />}
      </QueryBoundary>
    </>
  );
}

function DiskWarnings() {
  const items = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS))).data?.items ?? [];
  return items.map(
    ({ kind, severity, text }) =>
      (kind === 'slowSync' || kind === 'lowDisk') && (
        <Banner key={kind} tone={severity === 'critical' ? 'danger' : 'caution'} title={text}>
          {storageText.advice[kind]}
        </Banner>
      ),
  );
}

function Storage({ response }: { readonly response: StorageResponse }) {
  return response.report.segments.length === 0 ? (
    <>
      <DatabaseStats response={response} />
      <Timeline>{response.report.kind !== 'memory' && <SyncChart />}</Timeline>
    </>
  ) : (
    <LogStorage response={response} />
  );
}

/** Charts, followed by the incidents that they mark. */
function Timeline({ children }: { readonly children: ReactNode }) {
  return <div className={styles.sections}>{children}</div>;
}

function LogStorage({ response }: { readonly response: StorageResponse }) {
  const latency = useFeature('latency');
  // Engine metrics and the recovery report exist only in the process that owns the store.
  if (useReadOnly() !== undefined) {
    return (
      <>
        <Timeline>
          <SyncChart />
        </Timeline>
        <Segments report={response.report} />
      </>
    );
  }
  const { sharing, fileSystemWarning } = response.report;
  return (
    <>
      {fileSystemWarning !== undefined && (
        <Banner tone="caution" title={storageText.unsafeFileSystem}>
          <VisibleText text={fileSystemWarning} />
        </Banner>
      )}
      {sharing !== undefined && <UnresponsiveBanner report={sharing} />}
      <StorageStats response={response} />
      <Backup health={response.health} />
      <Timeline>{latency ? <Heatmaps recovery={response.report.recovery} /> : <SyncChart />}</Timeline>
      {sharing !== undefined && <Sharing report={sharing} />}
      <Segments report={response.report} />
      {response.report.compaction !== undefined && <Compaction report={response.report.compaction} />}
      <Recovery response={response} />
    </>
  );
}

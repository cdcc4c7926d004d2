import type { StorageResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useFeature, useReadOnly } from '../../api/meta.js';
import { overviewQuery } from '../../api/overview.js';
import { storageQuery } from '../../api/storage.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { Backup } from './backup.js';
import { Compaction, CompactionBanner } from './compaction.js';
import { HealthSummary } from './health-summary.js';
import { CommitSizes, LatencyHeatmap } from './heatmap/heatmaps.js';
import { Recovery } from './recovery.js';
import { Segments } from './segments.js';
import { Sharing, UnresponsiveBanner } from './sharing.js';
import styles from './storage.module.css';
import { storageText } from './storage-text.js';
import { SyncChart } from './sync-chart.js';

export default function StoragePage() {
  const storage = useQuery(storageQuery(useRefresh(SLOW_REFRESH_MS)));
  // A store that has failed cannot report on its storage, but the overview still has its health.
  const overview = useQuery(overviewQuery(useRefresh(SLOW_REFRESH_MS))).data;
  const health = overview?.health ?? storage.data?.health;
  const location = storage.data?.report.location;
  return (
    <div className={styles.page}>
      <PageHeader title={storageText.title} note={location && <VisibleText text={location} />}>
        <RangePicker />
      </PageHeader>
      <RangeNotice />
      {health !== undefined && health.status !== 'open' && health.status !== 'full' ? (
        <HealthSummary health={health} />
      ) : (
        <QueryBoundary query={storage} loading={<Skeleton rows={10} label={storageText.loading} />}>
          {(response) => <Storage response={response} />}
        </QueryBoundary>
      )}
    </div>
  );
}

function Storage({ response }: { readonly response: StorageResponse }) {
  const { health, report } = response;
  const { sharing, compaction } = report;
  const isLog = report.segments.length > 0;
  // Engine metrics and the recovery report exist only while a process has the log open.
  const hasEngine = useReadOnly() === undefined && isLog;
  const hasHeatmaps = useFeature('latency') && hasEngine;
  return (
    <>
      <HealthSummary health={health} response={response} />
      {sharing !== undefined && <UnresponsiveBanner report={sharing} />}
      {compaction !== undefined && <CompactionBanner report={compaction} />}
      <div className={styles.latency}>
        {hasHeatmaps ? <LatencyHeatmap recovery={report.recovery} /> : report.kind !== 'memory' && <SyncChart />}
      </div>
      <Backup health={health} />
      {sharing !== undefined && <Sharing report={sharing} />}
      {hasHeatmaps && <CommitSizes response={response} />}
      {isLog && <Segments report={report} />}
      {hasEngine && compaction !== undefined && <Compaction report={compaction} />}
      {hasEngine && <Recovery response={response} />}
    </>
  );
}

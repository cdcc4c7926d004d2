import type { StorageResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useFeature, useReadOnly } from '../../api/meta.js';
import { storageQuery } from '../../api/storage.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { Answered } from '../../errors/query-boundary.js';
import { CALM_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { CommitChart, LatencyChart } from './charts.js';
import { Compaction } from './compaction.js';
import { DatabaseFigures } from './database-stats.js';
import { Heatmaps } from './heatmap/heatmaps.js';
import { Recovery } from './recovery.js';
import { Segments } from './segments.js';
import styles from './storage.module.css';
import { StorageFigures } from './storage-stats.js';
import { storageText } from './storage-text.js';

export default function StoragePage() {
  const storage = useQuery(storageQuery(useRefresh(CALM_REFRESH_MS)));
  return (
    <>
      <PageHeader title={storageText.title} />
      <Answered query={storage} loading={<Skeleton rows={10} label={storageText.loading} />}>
        {(answer) => <Storage answer={answer} />}
      </Answered>
    </>
  );
}

function Storage({ answer }: { readonly answer: StorageResponse }) {
  return answer.report.segments.length === 0 ? <DatabaseFigures answer={answer} /> : <LogStorage answer={answer} />;
}

function LogStorage({ answer }: { readonly answer: StorageResponse }) {
  const latency = useFeature('latency');
  // Engine metrics and the recovery report exist only in the process that owns the store.
  if (useReadOnly() !== undefined) return <Segments report={answer.report} />;
  return (
    <>
      <StorageFigures answer={answer} />
      {latency ? (
        <Heatmaps uptimeMs={answer.serverTimeMs - answer.report.recovery.atMs} />
      ) : (
        <div className={styles.charts}>
          <LatencyChart metrics={answer.metrics} />
          <CommitChart metrics={answer.metrics} />
        </div>
      )}
      <Segments report={answer.report} />
      {answer.report.compaction !== undefined && <Compaction report={answer.report.compaction} />}
      <Recovery answer={answer} />
    </>
  );
}

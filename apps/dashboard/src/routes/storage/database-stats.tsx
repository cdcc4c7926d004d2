import type { StorageResponse } from '@holdfast/contract';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes } from '../../format/number.js';
import { useFreshness } from '../../live/freshness.js';
import styles from './storage.module.css';
import { HealthStat, SyncStats } from './storage-stats.js';
import { storageText } from './storage-text.js';

const { stats } = storageText;

/** Status, location and size of a store that has no log, and therefore no segments, commits or compaction. */
export function DatabaseStats({ response: { health, report } }: { readonly response: StorageResponse }) {
  const dimmed = useFreshness().kind === 'stale';
  return (
    <>
      <StatGroup columns="three" dimmed={dimmed}>
        <HealthStat health={health} />
        <Stat
          label={stats.kind}
          value={storageText.kinds[report.kind] ?? <VisibleText text={report.kind} />}
          note={<VisibleText text={report.location} />}
        />
        {report.unknown?.includes('bytes') ? (
          <Stat label={stats.size} value={storageText.unknown} note={storageText.sizeUnknown} />
        ) : (
          <Stat label={stats.size} value={formatBytes(report.bytes)} />
        )}
        {report.kind !== 'memory' && <SyncStats subject={stats.commit} />}
      </StatGroup>
      {report.kind === 'memory' && <p className={styles.note}>{storageText.memoryNote}</p>}
    </>
  );
}

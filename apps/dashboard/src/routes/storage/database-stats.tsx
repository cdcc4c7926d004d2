import type { StorageResponse } from '@holdfast/contract';
import { Figure, Figures } from '../../components/data/stat.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes } from '../../format/number.js';
import { useFreshness } from '../../live/freshness.js';
import styles from './storage.module.css';
import { HealthFigure } from './storage-stats.js';
import { storageText } from './storage-text.js';

const { figures } = storageText;

/** Status, location and size of a store that has no log, and therefore no segments, commits or compaction. */
export function DatabaseFigures({ answer: { health, report } }: { readonly answer: StorageResponse }) {
  const dimmed = useFreshness().kind === 'stale';
  return (
    <>
      <Figures columns="three" dimmed={dimmed}>
        <HealthFigure health={health} />
        <Figure
          label={figures.kind}
          value={storageText.kinds[report.kind] ?? <VisibleText text={report.kind} />}
          note={<VisibleText text={report.location} />}
        />
        {report.unknown?.includes('bytes') ? (
          <Figure label={figures.size} value={storageText.unknown} note={storageText.sizeUnknown} />
        ) : (
          <Figure label={figures.size} value={formatBytes(report.bytes)} />
        )}
      </Figures>
      <p className={styles.note}>{report.kind === 'memory' ? storageText.memoryNote : storageText.databaseNote}</p>
    </>
  );
}

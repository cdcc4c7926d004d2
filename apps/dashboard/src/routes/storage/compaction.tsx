import type { CompactionReport } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Banner } from '../../components/feedback/banner.js';
import { Fold } from '../../components/fold.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes, formatCount } from '../../format/number.js';
import { Timestamp } from '../job-detail/job-properties.js';
import styles from './storage.module.css';
import { storageText } from './storage-text.js';

const { compactionProperties: labels } = storageText;

export function Compaction({ report }: { readonly report: CompactionReport }) {
  return (
    <Fold title={storageText.compaction} note={storageText.compactionStatus(report)}>
      <dl className={styles.properties}>
        <Property label={labels.freed} value={formatBytes(report.freedBytes)} />
        <Property label={labels.jobs} value={formatCount(report.movedJobs)} />
        <Property label={labels.bytes} value={formatBytes(report.movedBytes)} />
        <Property
          label={labels.last}
          value={report.lastAtMs === undefined ? storageText.never : <Timestamp atMs={report.lastAtMs} />}
        />
      </dl>
    </Fold>
  );
}

export function CompactionBanner({ report: { stoppedBy } }: { readonly report: CompactionReport }) {
  if (stoppedBy === undefined) return null;
  return (
    <Banner tone="danger" title={storageText.compactionStopped}>
      <code>
        <VisibleText text={stoppedBy.file} />
      </code>
      : <VisibleText text={stoppedBy.problem} lines />
    </Banner>
  );
}

export function Property({ label, value }: { readonly label: string; readonly value: ReactNode }) {
  return (
    <div className={styles.property}>
      <dt>{label}</dt>
      <dd>{value}</dd>
    </div>
  );
}

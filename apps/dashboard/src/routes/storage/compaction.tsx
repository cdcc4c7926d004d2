import type { CompactionReport } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes, formatCount } from '../../format/number.js';
import { Timestamp } from '../job-detail/job-properties.js';
import styles from './recovery.module.css';
import { storageText } from './storage-text.js';

const { compactionProperties: labels } = storageText;

/** The compaction status. Shows an alert only if compaction has stopped. */
export function Compaction({ report }: { readonly report: CompactionReport }) {
  return (
    <section className={styles.recovery}>
      <h2>{storageText.compaction}</h2>
      <p className={styles.sentence}>{storageText.compactionSentence(report)}</p>
      {report.stoppedBy !== undefined && (
        <div className={styles.stopped}>
          <Banner tone="danger" title={storageText.compactionStopped}>
            <code>
              <VisibleText text={report.stoppedBy.file} />
            </code>
            : <VisibleText text={report.stoppedBy.problem} lines />
          </Banner>
        </div>
      )}
      <details className={styles.details}>
        <summary>{storageText.recoveryDetails}</summary>
        <dl className={styles.properties}>
          <Property label={labels.jobs} value={formatCount(report.movedJobs)} />
          <Property label={labels.bytes} value={formatBytes(report.movedBytes)} />
          <Property label={labels.freed} value={formatBytes(report.freedBytes)} />
          <Property
            label={labels.last}
            value={report.lastAtMs === undefined ? storageText.never : <Timestamp atMs={report.lastAtMs} />}
          />
        </dl>
      </details>
    </section>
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

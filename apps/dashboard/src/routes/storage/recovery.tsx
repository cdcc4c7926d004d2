import type { RecoveryReport, StorageResponse } from '@holdfast/contract';
import { CopyButton } from '../../components/controls/copy-button.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes, formatCount } from '../../format/number.js';
import { formatDateTime, formatDuration } from '../../format/time.js';
import styles from './recovery.module.css';
import { storageText } from './storage-text.js';

/** Summarises the last startup. Crash recovery is routine for the log, so it is not styled as an alert. */
export function Recovery({ response }: { readonly response: StorageResponse }) {
  const { recovery } = response.report;
  return (
    <section className={styles.recovery}>
      <header className={styles.header}>
        <h2>{recovery.kind === 'read' ? storageText.reading : storageText.recovery}</h2>
        <CopyButton
          text={JSON.stringify(recovery, undefined, 2)}
          label={storageText.copyRecovery}
          copiedLabel={storageText.copied}
        />
      </header>
      <p className={styles.sentence}>{storageText.recoverySentence(recovery)}</p>
      <details className={styles.details}>
        <summary>{storageText.recoveryDetails}</summary>
        <dl className={styles.properties}>
          {propertiesOf(response).map(([label, value]) => (
            <div key={label} className={styles.property}>
              <dt>{label}</dt>
              <dd>
                <VisibleText text={value} />
              </dd>
            </div>
          ))}
        </dl>
      </details>
    </section>
  );
}

function propertiesOf({ report, metrics }: StorageResponse): readonly (readonly [string, string])[] {
  const { recovery } = report;
  const labels = storageText.recoveryProperties;
  return [
    [labels.at, formatDateTime(recovery.atMs)],
    [labels.took, formatDuration(recovery.tookMs)],
    [labels.segments, formatCount(recovery.segments)],
    [labels.bytes, formatBytes(recovery.bytesRead)],
    [labels.records, formatCount(recovery.recordsReplayed)],
    ...changeProperties(recovery),
    [labels.epoch, String(recovery.epoch)],
    [labels.store, report.storeId],
    [labels.location, report.location],
    [labels.written, formatBytes(metrics.totals.bytesWritten)],
    [labels.stall, formatDuration(metrics.engineStallMsMax)],
    ...(metrics.applicationStallMsMax === undefined
      ? []
      : [[labels.applicationStall, formatDuration(metrics.applicationStallMsMax)] as const]),
    ...(report.diskReserve === undefined ? [] : [[labels.reserve, storageText.reserve(report.diskReserve)] as const]),
  ];
}

/** What recovery changed in the store. A read-only open changes nothing. */
function changeProperties({ kind, tornTail, leasesEnded }: RecoveryReport): readonly (readonly [string, string])[] {
  if (kind === 'read') return [];
  const labels = storageText.recoveryProperties;
  return [
    [labels.torn, tornTail === undefined ? storageText.none : storageText.tornTail(tornTail)],
    [labels.leases, storageText.leases(leasesEnded)],
  ];
}

import type { RecoveryReport, StorageResponse } from '@holdfast/contract';
import { CopyButton } from '../../components/controls/copy-button.js';
import { Fold } from '../../components/fold.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes } from '../../format/number.js';
import { formatDateTime, formatDuration } from '../../format/time.js';
import { Property } from './compaction.js';
import styles from './storage.module.css';
import { storageText } from './storage-text.js';

/** Summarises the last startup. Crash recovery is routine for the log, so it is not styled as an alert. */
export function Recovery({ response }: { readonly response: StorageResponse }) {
  const { recovery } = response.report;
  return (
    <Fold title={storageText.recovery} note={storageText.recoveryKinds[recovery.kind]}>
      <p className={styles.note}>
        {storageText.recoverySentence(recovery)}{' '}
        <CopyButton
          text={JSON.stringify(recovery, undefined, 2)}
          label={storageText.copyRecovery}
          copiedLabel={storageText.copied}
        />
      </p>
      <dl className={styles.properties}>
        {propertiesOf(response).map(([label, value]) => (
          <Property key={label} label={label} value={<VisibleText text={value} />} />
        ))}
      </dl>
    </Fold>
  );
}

function propertiesOf({ report, metrics }: StorageResponse): readonly (readonly [string, string])[] {
  const { recovery } = report;
  const labels = storageText.recoveryProperties;
  return [
    [labels.at, formatDateTime(recovery.atMs)],
    [labels.bytes, formatBytes(recovery.bytesRead)],
    ...changeProperties(recovery),
    [labels.epoch, String(recovery.epoch)],
    [labels.store, report.storeId],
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

import { lazy } from 'react';
import { useFeature } from '../../api/meta.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { apiUrl, type QueryParameters } from '../../mount.js';
import { ActionButton } from '../actions/action-button.js';
import { useOpenDialog } from '../actions/dialog-host.js';
import styles from './job-files.module.css';

const ImportDialog = lazy(() => import('./import-dialog.js').catch(chunkLoadFailed));

const FORMATS = [
  { format: 'jsonl', label: 'JSON Lines', hint: 'For scripts and import' },
  { format: 'csv', label: 'CSV', hint: 'For spreadsheets' },
] as const;

/**
 * The Export and Import buttons. `filter` is `undefined` while it is invalid. Import appears only if enqueueing is
 * allowed.
 */
export function JobFileButtons({ filter }: { readonly filter: QueryParameters | undefined }) {
  const openDialog = useOpenDialog();
  const openImport = () => openDialog((close) => <ImportDialog onClose={close} />);
  return (
    <>
      {useFeature('enqueue') && (
        <ActionButton requiredRole="admin" variant="quiet" size="small" onAction={openImport}>
          Import
        </ActionButton>
      )}
      <PopoverButton label="Export" title="Export jobs">
        {(close) =>
          filter === undefined ? (
            <p className={styles.note}>Correct the filter to export jobs.</p>
          ) : (
            <ExportLinks filter={filter} onChosen={close} />
          )
        }
      </PopoverButton>
    </>
  );
}

/** Links, so that the browser streams the file to disk. */
function ExportLinks({ filter, onChosen }: { readonly filter: QueryParameters; readonly onChosen: () => void }) {
  return (
    <>
      {FORMATS.map(({ format, label, hint }) => (
        <a
          key={format}
          className={styles.format}
          href={apiUrl(['export'], { ...filter, format }).href}
          download
          onClick={onChosen}
        >
          {label} <span>{hint}</span>
        </a>
      ))}
      <p className={styles.note}>
        Exports every job that matches the filter. Jobs with redacted secrets cannot be imported.
      </p>
    </>
  );
}

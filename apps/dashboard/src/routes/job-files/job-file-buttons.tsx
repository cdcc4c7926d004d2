import { lazy } from 'react';
import { useFeature } from '../../api/meta.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { formatNoun } from '../../format/number.js';
import { apiUrl, type QueryParameters } from '../../mount.js';
import { ActionButton } from '../actions/action-button.js';
import { useOpenDialog } from '../actions/dialog-host.js';
import styles from './job-files.module.css';

const ImportDialog = lazy(() => import('./import-dialog.js').catch(chunkLoadFailed));

const FORMATS = [
  { format: 'jsonl', label: 'JSON Lines', hint: 'For scripts and import' },
  { format: 'csv', label: 'CSV', hint: 'For spreadsheets' },
] as const;

/** More ids would exceed the 8 KB that proxies allow for a URL. */
const EXCEPT_MAX = 300;

interface ExportProps {
  /** `undefined` while it is invalid. */
  readonly filter: QueryParameters | undefined;
  /** The matching jobs that have been deselected. */
  readonly except: readonly string[];
}

/** The Export and Import buttons. Import appears only if enqueueing is allowed. */
export function JobFileButtons(props: ExportProps) {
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
        {(close) => <ExportLinks {...props} onChosen={close} />}
      </PopoverButton>
    </>
  );
}

/** Links, so that the browser streams the file to disk. */
function ExportLinks({ filter, except, onChosen }: ExportProps & { readonly onChosen: () => void }) {
  if (filter === undefined) return <p className={styles.note}>Correct the filter to export jobs.</p>;
  if (except.length > EXCEPT_MAX)
    return <p className={styles.note}>To export the others, deselect at most {EXCEPT_MAX} jobs.</p>;
  const exception = except.length === 0 ? '' : `, except ${formatNoun(except.length, 'deselected job')}`;
  return (
    <>
      {FORMATS.map(({ format, label, hint }) => (
        <a
          key={format}
          className={styles.format}
          href={apiUrl(['export'], { ...filter, except: except.join(), format }).href}
          download
          onClick={onChosen}
        >
          {label} <span>{hint}</span>
        </a>
      ))}
      <p className={styles.note}>
        Exports every job that matches the filter{exception}. Jobs with redacted secrets cannot be imported.
      </p>
    </>
  );
}

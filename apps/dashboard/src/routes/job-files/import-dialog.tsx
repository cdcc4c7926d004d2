import type { ImportReport } from '@holdfast/contract';
import { type ChangeEvent, useState } from 'react';
import { IMPORT_BYTES_MAX, useImport, useImportPreview } from '../../api/imports.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { ActionForm, ReasonField } from '../actions/action-form.js';
import form from '../actions/action-form.module.css';
import { useSubmitAction } from '../actions/use-submit-action.js';
import { ImportPreview } from './import-preview.js';
import { importText } from './import-text.js';
import styles from './job-files.module.css';

export default function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const [file, setFile] = useState<File>();
  const [reason, setReason] = useState('');
  const preview = useImportPreview();
  const upload = useImport();
  const send = useSubmitAction({ send: upload.mutateAsync, onSuccess: announce, onSuccessIfMounted: onClose });
  const choose = (chosen: File | undefined) => {
    setFile(chosen);
    upload.reset();
    preview.reset();
    if (chosen !== undefined && chosen.size <= IMPORT_BYTES_MAX) preview.mutate(chosen);
  };
  return (
    <Dialog open wide title={importText.title} closeLabel={importText.close} onClose={onClose}>
      <ActionForm
        error={upload.error ?? preview.error}
        busy={upload.isPending}
        confirm={importText.confirm}
        idempotent
        disabledReason={preview.isPending ? importText.checking : validationError(file, preview.data?.report)}
        onSubmit={() => preview.data && send({ bytes: preview.data.bytes, reason })}
        onClose={onClose}
      >
        <label className={styles.file}>
          <span>{importText.file}</span>
          <input
            type="file"
            // Without this, choosing the same file again after correcting it fires no change event.
            onClick={({ currentTarget }) => {
              currentTarget.value = '';
              choose(undefined);
            }}
            onChange={({ target }: ChangeEvent<HTMLInputElement>) => choose(target.files?.[0])}
          />
        </label>
        <p className={form.hint}>{importText.hint}</p>
        <div role="status">{preview.data && <ImportPreview report={preview.data.report} />}</div>
        <ReasonField reason={reason} autoFocus={false} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

function validationError(file: File | undefined, report: ImportReport | undefined): string | undefined {
  if (file !== undefined && file.size > IMPORT_BYTES_MAX) return importText.tooLarge;
  if (report === undefined) return importText.chooseFile;
  if (report.status === 'invalid') return importText.fixFile;
  return report.created === 0 ? importText.nothingNew : undefined;
}

function announce(report: ImportReport): void {
  const detail = importText.skipped(report);
  showToast({ tone: 'done', text: importText.imported(report.created), ...(detail !== '' && { detail }) });
}

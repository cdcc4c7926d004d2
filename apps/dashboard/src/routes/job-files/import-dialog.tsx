import type { ImportReport } from '@holdfast/contract';
import { type ChangeEvent, useEffect, useState } from 'react';
import { IMPORT_BYTES_MAX, type ImportChoices, useImport, useImportPreview } from '../../api/imports.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { ActionForm, ReasonField } from '../actions/action-form.js';
import form from '../actions/action-form.module.css';
import { QueueField } from '../actions/queue-field.js';
import { useSubmitAction } from '../actions/use-submit-action.js';
import { ImportPreview } from './import-preview.js';
import { importText } from './import-text.js';
import styles from './job-files.module.css';

/** Each preview uploads the whole file, so it waits for a pause in typing. */
const TYPING_MS = 400;

export default function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const [file, setFile] = useState<File>();
  const [choices, setChoices] = useState<ImportChoices>({ queue: '', includeFinished: false });
  const [reason, setReason] = useState('');
  const upload = useImport();
  const send = useSubmitAction({ send: upload.mutateAsync, onSuccess: announce, onSuccessIfMounted: onClose });
  const { data, error, isChecking } = usePreview(file, choices);
  const change = (changed: Partial<ImportChoices>) => {
    upload.reset();
    setChoices({ ...choices, ...changed });
  };
  const choose = (chosen: File | undefined) => {
    upload.reset();
    setFile(chosen);
  };
  return (
    <Dialog open wide title={importText.title} closeLabel={importText.close} onClose={onClose}>
      <ActionForm
        error={upload.error ?? error}
        busy={upload.isPending}
        confirm={importText.confirm}
        idempotent
        disabledReason={isChecking ? importText.checking : validationError(file, data?.report)}
        onSubmit={() => data && send({ ...choices, bytes: data.bytes, reason })}
        onClose={onClose}
      >
        <FileField onFile={choose} />
        <QueueField queue={choices.queue} placeholder={importText.ownQueue} onQueue={(queue) => change({ queue })} />
        <label className={styles.choice}>
          <input
            type="checkbox"
            checked={choices.includeFinished}
            onChange={({ target }) => change({ includeFinished: target.checked })}
          />
          {importText.includeFinished}
        </label>
        <div role="status">{data && <ImportPreview report={data.report} />}</div>
        <ReasonField reason={reason} autoFocus={false} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

function FileField({ onFile }: { readonly onFile: (file: File | undefined) => void }) {
  return (
    <>
      <label className={styles.file}>
        <span>{importText.file}</span>
        <input
          type="file"
          // Without this, choosing the same file again after correcting it fires no change event.
          onClick={({ currentTarget }) => {
            currentTarget.value = '';
            onFile(undefined);
          }}
          onChange={({ target }: ChangeEvent<HTMLInputElement>) => onFile(target.files?.[0])}
        />
      </label>
      <p className={form.hint}>{importText.hint}</p>
    </>
  );
}

/** Checks the file again whenever it or a choice changes, and never returns the result for earlier ones. */
function usePreview(file: File | undefined, { queue, includeFinished }: ImportChoices) {
  const { mutate, variables, data, error, isPending } = useImportPreview();
  const isUsable = file !== undefined && file.size <= IMPORT_BYTES_MAX;
  const isCurrent =
    variables?.file === file && variables?.queue === queue && variables.includeFinished === includeFinished;
  const delayMs = variables?.queue === queue || queue === '' ? 0 : TYPING_MS;
  useEffect(() => {
    if (!isUsable || isCurrent) return undefined;
    const timer = setTimeout(() => mutate({ file, queue, includeFinished }), delayMs);
    return () => clearTimeout(timer);
  }, [mutate, isUsable, isCurrent, delayMs, file, queue, includeFinished]);
  return isCurrent ? { data, error, isChecking: isPending } : { data: undefined, error: null, isChecking: isUsable };
}

function validationError(file: File | undefined, report: ImportReport | undefined): string | undefined {
  if (file === undefined) return importText.chooseFile;
  if (file.size > IMPORT_BYTES_MAX) return importText.tooLarge;
  if (report === undefined) return importText.notChecked;
  if (report.status === 'invalid') return importText.fixFile;
  return report.created === 0 ? importText.nothingNew : undefined;
}

function announce(report: ImportReport): void {
  const detail = importText.skippedSummary(report);
  showToast({ tone: 'done', text: importText.imported(report.created), ...(detail !== '' && { detail }) });
}

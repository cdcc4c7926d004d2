import type { ImportReport } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { type ChangeEvent, useState } from 'react';
import { IMPORT_BYTES_MAX, importPreviewQuery, useImport } from '../../api/imports.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { ErrorView } from '../../errors/error-view.js';
import { ActionForm, ReasonField } from '../actions/action-form.js';
import form from '../actions/action-form.module.css';
import { CheckboxField } from '../actions/checkbox-field.js';
import { useQueueField } from '../actions/queue-field.js';
import { useSubmitAction } from '../actions/use-submit-action.js';
import { ImportPreview } from './import-preview.js';
import { importText } from './import-text.js';
import styles from './job-files.module.css';

interface ChosenFile {
  readonly id: number;
  readonly file?: File | undefined;
  /** The operator's decision on the file's new queues that resemble existing ones. It outlasts each preview. */
  readonly newQueues?: { readonly names: readonly string[]; readonly isConfirmed: boolean };
}

let lastFileId = 0;

export default function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const [{ id, file, newQueues }, setChosen] = useState<ChosenFile>({ id: 0 });
  const [includeFinished, setIncludeFinished] = useState(false);
  const [reason, setReason] = useState('');
  const { queue, allowNewQueue, isPending, problem, field } = useQueueField(importText.ownQueue);
  const choices = { queue, includeFinished, newQueue: queue === '' ? !!newQueues?.isConfirmed : allowNewQueue };
  const formProblem = fileProblem(file) ?? problem;
  // Each preview uploads the whole file, so it waits until the name has been judged.
  const preview = useQuery(importPreviewQuery(formProblem === undefined && !isPending ? file : undefined, id, choices));
  const data = preview.isFetching || preview.isError ? undefined : preview.data;
  const upload = useImport();
  const send = useSubmitAction({ send: upload.mutateAsync, onSuccess: announce, onSuccessIfMounted: onClose });
  const misspelled = queue === '' ? (newQueues?.names ?? data?.report.misspelledQueues) : undefined;
  const choose = (chosen: File | undefined) => {
    upload.reset();
    setChosen({ id: ++lastFileId, file: chosen });
  };
  return (
    <Dialog open wide title={importText.title} closeLabel={importText.close} onClose={onClose}>
      <ActionForm
        error={upload.error}
        busy={upload.isPending}
        confirm={importText.confirm}
        idempotent
        disabledReason={
          formProblem ?? (isPending || preview.isFetching ? importText.checking : reportProblem(data?.report))
        }
        onSubmit={() => data && send({ ...choices, bytes: data.bytes, reason })}
        onClose={onClose}
      >
        <FileField onFile={choose} />
        {field}
        <CheckboxField label={importText.includeFinished} checked={includeFinished} onChecked={setIncludeFinished} />
        {misspelled && (
          <CheckboxField
            label={importText.createQueues(misspelled)}
            checked={choices.newQueue}
            onChecked={(isConfirmed) => setChosen({ id, file, newQueues: { names: misspelled, isConfirmed } })}
          />
        )}
        {preview.error && <ErrorView error={preview.error} onRetry={() => void preview.refetch()} />}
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

function fileProblem(file: File | undefined): string | undefined {
  if (file === undefined) return importText.chooseFile;
  return file.size > IMPORT_BYTES_MAX ? importText.tooLarge : undefined;
}

function reportProblem(report: ImportReport | undefined): string | undefined {
  if (report === undefined) return importText.notChecked;
  if (report.status === 'invalid') return importText.fixFile;
  return report.created === 0 ? importText.nothingNew : undefined;
}

function announce(report: ImportReport): void {
  const detail = importText.skippedSummary(report);
  showToast({ tone: 'done', text: importText.imported(report.created), ...(detail !== '' && { detail }) });
}

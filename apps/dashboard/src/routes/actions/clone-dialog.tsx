import type { JobResponse } from '@holdfast/contract';
import { useState } from 'react';
import { useClone } from '../../api/actions.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { ActionForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { useSubmitAction } from './use-submit-action.js';

export interface CloneRequest {
  readonly kind: 'clone';
  readonly job: JobResponse['job'];
  readonly steps?: JobResponse['steps'];
  readonly onDone?: (id: string) => void;
}

interface CloneDialogProps {
  readonly request: CloneRequest;
  readonly onClose: () => void;
}

/**
 * Enqueues a copy of a job, optionally with an edited payload, which is sent exactly as typed. The original is
 * unchanged.
 */
export function CloneDialog({ request: { job, steps, onDone }, onClose }: CloneDialogProps) {
  const [text, setText] = useState(job.payload.text);
  const [reason, setReason] = useState('');
  const clone = useClone();
  const changed = text !== job.payload.text;
  const problem = changed ? jsonProblem(text) : undefined;
  const send = useSubmitAction({
    send: clone.mutateAsync,
    onSuccess: ({ id }) => showToast({ tone: 'done', text: actionText.cloned(id) }),
    onSuccessIfMounted: ({ id }) => {
      onDone?.(id);
      onClose();
    },
  });
  const submit = (requestId: string) =>
    send({
      id: job.id,
      requestId,
      ...(changed ? { payload: text } : {}),
      ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
    });
  return (
    <Dialog open wide title={actionText.cloneTitle} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={clone.error}
        busy={clone.isPending}
        confirm={actionText.clone}
        idempotent
        disabledReason={problem === undefined ? undefined : actionText.notJson(problem)}
        onSubmit={submit}
        onClose={onClose}
      >
        <p className={styles.description}>
          {actionText.cloneDescription} {steps && <strong>{actionText.cloneRepeatsSteps}</strong>}
        </p>
        {isEditable(job) ? (
          <>
            <label className={styles.field}>
              <span>{actionText.payload}</span>
              <textarea
                spellCheck={false}
                value={text}
                aria-invalid={problem !== undefined}
                onChange={(event) => setText(event.target.value)}
              />
            </label>
            <p className={styles.hint} role="status">
              {changed ? actionText.changed(linesOf(job.payload.text), linesOf(text)) : actionText.unchanged}
            </p>
          </>
        ) : (
          <p className={styles.description}>{actionText.truncated}</p>
        )}
        <ReasonField reason={reason} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

/** Editing a binary, truncated or redacted payload would corrupt the parts that are not shown. */
function isEditable({ payload }: JobResponse['job']): boolean {
  return payload.encoding === 'text' && !payload.truncated && payload.redacted !== true;
}

function linesOf(text: string): number {
  return text.split('\n').length;
}

/** Returns the browser's parse error, or `undefined` if the text is valid JSON. */
function jsonProblem(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

import type { JobResponse } from '@holdfast/contract';
import { useState } from 'react';
import { useClone } from '../../api/actions.js';
import { newRequestId } from '../../api/request-id.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { ActForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actText } from './action-text.js';
import { useAnsweredAct } from './use-submit-action.js';

export interface CloneRequest {
  readonly kind: 'clone';
  readonly job: JobResponse['job'];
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
export function CloneDialog({ request: { job, onDone }, onClose }: CloneDialogProps) {
  const [text, setText] = useState(job.payload.text);
  const [reason, setReason] = useState('');
  // Shared by all submissions of this dialog, so that resubmitting after a lost response creates no second copy.
  const [requestId] = useState(newRequestId);
  const clone = useClone();
  const changed = text !== job.payload.text;
  const problem = changed ? jsonProblem(text) : undefined;
  const send = useAnsweredAct({
    send: clone.mutateAsync,
    told: ({ id }) => showToast({ tone: 'done', text: actText.cloned(id) }),
    closed: ({ id }) => {
      onDone?.(id);
      onClose();
    },
  });
  const submit = () =>
    send({
      id: job.id,
      requestId,
      ...(changed ? { payload: text } : {}),
      ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
    });
  return (
    <Dialog open wide title={actText.cloneTitle} closeLabel={actText.close} onClose={onClose}>
      <ActForm
        error={clone.error}
        busy={clone.isPending}
        confirm={actText.clone}
        repeatable
        unavailable={problem === undefined ? undefined : actText.notJson(problem)}
        onSubmit={submit}
        onClose={onClose}
      >
        <p className={styles.what}>{actText.cloneMeaning}</p>
        {isEditable(job) ? (
          <>
            <label className={styles.field}>
              <span>{actText.payload}</span>
              <textarea
                spellCheck={false}
                value={text}
                aria-invalid={problem !== undefined}
                onChange={(event) => setText(event.target.value)}
              />
            </label>
            <p className={styles.hint} role="status">
              {changed ? actText.changed(linesOf(job.payload.text), linesOf(text)) : actText.unchanged}
            </p>
          </>
        ) : (
          <p className={styles.what}>{actText.truncated}</p>
        )}
        <ReasonField reason={reason} onReason={setReason} />
      </ActForm>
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

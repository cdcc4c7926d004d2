import type { JobId } from '@holdfast/contract';
import { useState } from 'react';
import { useErase } from '../../api/actions.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { ActionForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { useSubmitAction } from './use-submit-action.js';

const IDS_SHOWN_MAX = 5;

export interface EraseRequest {
  readonly kind: 'erase';
  readonly ids: readonly JobId[];
  readonly onDone?: () => void;
}

interface EraseDialogProps {
  readonly request: EraseRequest;
  readonly onClose: () => void;
}

/** Confirms the erasure of one job or of the selected ones. Unlike a bulk operation, it has no time for an undo. */
export function EraseDialog({ request: { ids, onDone }, onClose }: EraseDialogProps) {
  const [reason, setReason] = useState('');
  const erase = useErase();
  const send = useSubmitAction({
    send: erase.mutateAsync,
    onSuccess: ({ outcome }) => showToast({ tone: 'done', text: actionText.erased(outcome) }),
    onSuccessIfMounted: () => {
      onDone?.();
      onClose();
    },
  });
  return (
    <Dialog open title={actionText.eraseTitle(ids.length)} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={erase.error}
        busy={erase.isPending}
        confirm={actionText.erase}
        danger
        idempotent
        onSubmit={() => send({ ids, ...(reason.trim() === '' ? {} : { reason: reason.trim() }) })}
        onClose={onClose}
      >
        <p className={styles.description}>{actionText.eraseDescription(ids.length)}</p>
        <p className={styles.description}>{actionText.eraseNote}</p>
        <p className={styles.scope}>
          <code>
            <VisibleText text={ids.slice(0, IDS_SHOWN_MAX).join(', ')} />
          </code>
          {ids.length > IDS_SHOWN_MAX && ` ${actionText.andMore(ids.length - IDS_SHOWN_MAX)}`}
        </p>
        <ReasonField reason={reason} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

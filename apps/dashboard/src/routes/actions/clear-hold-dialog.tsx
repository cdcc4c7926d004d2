import type { LimitScope } from '@holdfast/contract';
import { useState } from 'react';
import { useClearHold } from '../../api/actions.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { ActionForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { useSubmitAction } from './use-submit-action.js';

export interface ClearHoldRequest {
  readonly kind: 'clearHold';
  readonly scope: LimitScope;
}

interface ClearHoldDialogProps {
  readonly request: ClearHoldRequest;
  readonly onClose: () => void;
}

export function ClearHoldDialog({ request: { scope }, onClose }: ClearHoldDialogProps) {
  const [reason, setReason] = useState('');
  const clear = useClearHold();
  const send = useSubmitAction({
    send: clear.mutateAsync,
    onSuccess: ({ changed }) => showToast({ tone: 'done', text: actionText.holdCleared(changed) }),
    onSuccessIfMounted: onClose,
  });
  return (
    <Dialog open title={actionText.clearHoldOf(scope)} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={clear.error}
        busy={clear.isPending}
        confirm={actionText.clearHold}
        onSubmit={() => send({ scope, reason })}
        onClose={onClose}
      >
        <p className={styles.description}>{actionText.clearHoldDescription}</p>
        <ReasonField reason={reason} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

import type { ShownStep } from '@holdfast/contract';
import { useState } from 'react';
import { useSendMessage } from '../../../api/steps.js';
import type { ButtonProps } from '../../../components/controls/button.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { Dialog } from '../../../components/overlays/dialog.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { ActionButton } from '../../actions/action-button.js';
import { ActionForm, ReasonField } from '../../actions/action-form.js';
import styles from '../../actions/action-form.module.css';
import { actionText } from '../../actions/action-text.js';
import { useOpenDialog } from '../../actions/dialog-host.js';
import { useSubmitAction } from '../../actions/use-submit-action.js';
import { stepsText } from './steps-text.js';

interface MessageDialogProps {
  readonly jobId: string;
  readonly step: ShownStep;
  readonly onClose: () => void;
}

export function SendMessageButton({
  jobId,
  step,
  ...look
}: Omit<MessageDialogProps, 'onClose'> & Pick<ButtonProps, 'variant' | 'size'>) {
  const openDialog = useOpenDialog();
  const open = () => openDialog((close) => <MessageDialog jobId={jobId} step={step} onClose={close} />);
  return (
    <ActionButton {...look} requiredRole="admin" onAction={open}>
      {stepsText.send}
    </ActionButton>
  );
}

/** If the step accepts several names, none is preselected, so that Enter cannot approve something by accident. */
function MessageDialog({ jobId, step, onClose }: MessageDialogProps) {
  const names = [...new Set(step.messages)];
  const [name, setName] = useState(names.length === 1 ? names[0]! : '');
  const [payload, setPayload] = useState('');
  const [reason, setReason] = useState('');
  const message = useSendMessage(jobId);
  const send = useSubmitAction({
    send: message.mutateAsync,
    onSuccess: () => showToast({ tone: 'done', text: stepsText.sent }),
    onSuccessIfMounted: onClose,
  });
  const optional = {
    ...(payload.trim() !== '' && { payload }),
    ...(reason.trim() !== '' && { reason: reason.trim() }),
  };
  return (
    <Dialog open title={stepsText.send} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={message.error}
        busy={message.isPending}
        confirm={stepsText.send}
        idempotent
        disabledReason={name === '' ? stepsText.choose : undefined}
        onSubmit={(requestId) => send({ name, step: step.name, requestId, ...optional })}
        onClose={onClose}
      >
        <p className={styles.description}>{step.mailbox ? stepsText.toKey : stepsText.toJob}</p>
        <label className={styles.field}>
          <span>{stepsText.message}</span>
          <select value={name} onChange={(event) => setName(event.target.value)}>
            {name === '' && <option value="">{stepsText.choose}</option>}
            {names.map((one) => (
              <option key={one} value={one}>
                {visibleText(one)}
              </option>
            ))}
          </select>
        </label>
        <label className={styles.field}>
          <span>{stepsText.payload}</span>
          <textarea spellCheck={false} value={payload} onChange={(event) => setPayload(event.target.value)} />
        </label>
        <ReasonField reason={reason} autoFocus={false} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

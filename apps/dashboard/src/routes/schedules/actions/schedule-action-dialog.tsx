import type { ShownSchedule } from '@holdfast/contract';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { type ScheduleActionKind, useScheduleAction } from '../../../api/schedules.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { Dialog } from '../../../components/overlays/dialog.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { ActionForm, ReasonField } from '../../actions/action-form.js';
import styles from '../../actions/action-form.module.css';
import { actionText } from '../../actions/action-text.js';
import { useExpected } from '../../actions/use-expected.js';
import { useSubmitAction } from '../../actions/use-submit-action.js';
import { schedulesHref } from '../schedule-href.js';
import { scheduleActionText } from './schedule-action-text.js';

interface ScheduleActionDialogProps {
  readonly kind: ScheduleActionKind;
  readonly schedule: Pick<ShownSchedule, 'queue' | 'key' | 'paused'>;
  readonly onClose: () => void;
}

/** Says what the action does, and asks for a reason. */
export function ScheduleActionDialog({ kind, schedule: { queue, key, paused }, onClose }: ScheduleActionDialogProps) {
  const [, navigate] = useLocation();
  const [reason, setReason] = useState('');
  const action = useScheduleAction(kind);
  const expected = useExpected(paused, action.error);
  const condition = kind === 'resume' && { expected };
  const text = scheduleActionText[kind];
  const name = visibleText(key);
  const send = useSubmitAction({
    send: action.mutateAsync,
    onSuccess: () => showToast({ tone: 'done', text: text.done(name) }),
    onSuccessIfMounted() {
      if (kind === 'remove') navigate(schedulesHref(queue), { replace: true });
      onClose();
    },
  });
  return (
    <Dialog open title={text.title(name)} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={action.error}
        busy={action.isPending}
        confirm={text.label}
        danger={kind === 'remove'}
        idempotent={kind === 'pause' || kind === 'resume'}
        onSubmit={() => send({ queue, key, ...condition, ...(reason.trim() === '' ? {} : { reason: reason.trim() }) })}
        onClose={onClose}
      >
        <p className={styles.description}>{text.description}</p>
        <ReasonField reason={reason} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

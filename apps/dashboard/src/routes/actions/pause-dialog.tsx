import type { QueuePause } from '@holdfast/contract';
import { useState } from 'react';
import { usePauseQueue } from '../../api/actions.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { visibleName } from '../../format/untrusted-text.js';
import { ActionForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { useExpected } from './use-expected.js';
import { useResume } from './use-resume.js';
import { useSubmitAction } from './use-submit-action.js';

export interface PauseRequest {
  readonly kind: 'pause';
  readonly queue: string;
  /** Pauses only this group. */
  readonly group?: string;
}

interface PauseDialogProps {
  readonly request: PauseRequest;
  readonly onClose: () => void;
}

/** Asks for a duration and a reason, which are shown to anyone who wonders why the jobs are not running. */
export function PauseDialog({ request: { queue, group }, onClose }: PauseDialogProps) {
  const [reason, setReason] = useState('');
  const [forMs, setForMs] = useState('');
  const pause = usePauseQueue();
  // Pause is only offered for what is not paused.
  const expected = useExpected<QueuePause>(null, pause.error);
  const resume = useResume();
  const name = visibleName(group ?? queue);
  const send = useSubmitAction({
    send: pause.mutateAsync,
    onSuccess: ({ paused, warnings }) => {
      const undo = { label: actionText.undo, run: () => resume({ queue, group, expected: paused }) };
      const detail = warnings && { detail: warnings.join(' ') };
      showToast({ tone: 'done', text: actionText.paused(name), action: undo, ...detail });
    },
    onSuccessIfMounted: onClose,
  });
  const submit = () =>
    send({
      queue,
      group,
      expected,
      ...(forMs === '' ? {} : { forMs: Number(forMs) }),
      ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
    });
  return (
    <Dialog open title={actionText.pauseTitle(name)} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={pause.error}
        busy={pause.isPending}
        confirm={actionText.pause}
        onSubmit={submit}
        onClose={onClose}
      >
        <p className={styles.description}>
          {group === undefined ? actionText.pauseDescription : actionText.pauseGroupDescription}
        </p>
        <label className={styles.field}>
          <span>{actionText.pauseFor}</span>
          <select value={forMs} onChange={(event) => setForMs(event.target.value)}>
            {actionText.pauseDurations.map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <ReasonField reason={reason} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

import { useState } from 'react';
import { usePauseQueue } from '../../api/actions.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { visibleText } from '../../format/untrusted-text.js';
import { ActForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actText } from './action-text.js';
import { useResumeNow } from './use-resume.js';
import { useAnsweredAct } from './use-submit-action.js';

export interface PauseRequest {
  readonly kind: 'pause';
  readonly queue: string;
}

interface PauseDialogProps {
  readonly request: PauseRequest;
  readonly onClose: () => void;
}

/** Asks for a duration and a reason, which are shown to anyone who wonders why the queue's jobs are not running. */
export function PauseDialog({ request: { queue }, onClose }: PauseDialogProps) {
  const [reason, setReason] = useState('');
  const [forMs, setForMs] = useState('');
  const pause = usePauseQueue();
  const resume = useResumeNow();
  const name = visibleText(queue);
  const send = useAnsweredAct({
    send: pause.mutateAsync,
    told: () => {
      const undo = { label: actText.undo, run: () => resume(queue) };
      showToast({ tone: 'done', text: actText.paused(name), act: undo });
    },
    closed: onClose,
  });
  const submit = () =>
    send({
      queue,
      ...(forMs === '' ? {} : { forMs: Number(forMs) }),
      ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
    });
  return (
    <Dialog open title={actText.pauseTitle(name)} closeLabel={actText.close} onClose={onClose}>
      <ActForm error={pause.error} busy={pause.isPending} confirm={actText.pause} onSubmit={submit} onClose={onClose}>
        <p className={styles.what}>{actText.pauseMeaning}</p>
        <label className={styles.field}>
          <span>{actText.pauseFor}</span>
          <select value={forMs} onChange={(event) => setForMs(event.target.value)}>
            {actText.pauseSpans.map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <ReasonField reason={reason} onReason={setReason} />
      </ActForm>
    </Dialog>
  );
}

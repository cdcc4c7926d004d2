import type { ScheduleQuery } from '@holdfast/contract';
import { useState } from 'react';
import { useBackfill } from '../../../api/schedules.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { Dialog } from '../../../components/overlays/dialog.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { useServerNow } from '../../../live/server-now.js';
import { useSetting } from '../../../settings/stored-setting.js';
import { timeZoneSetting } from '../../../settings/time-zone.js';
import { ActionForm, ReasonField } from '../../actions/action-form.js';
import styles from '../../actions/action-form.module.css';
import { actionText } from '../../actions/action-text.js';
import { fieldValue, parseField, TimeField } from '../../actions/time-field.js';
import { useSubmitAction } from '../../actions/use-submit-action.js';
import { scheduleActionText as text } from './schedule-action-text.js';

interface BackfillDialogProps {
  readonly schedule: ScheduleQuery;
  readonly onClose: () => void;
}

/** Asks for a range in the dashboard's time zone. */
export function BackfillDialog({ schedule: { queue, key }, onClose }: BackfillDialogProps) {
  const zone = useSetting(timeZoneSetting);
  const nowMs = useServerNow();
  const [from, setFrom] = useState('');
  const [to, setTo] = useState(() => fieldValue(nowMs, zone));
  const [reason, setReason] = useState('');
  const backfill = useBackfill();
  const send = useSubmitAction({
    send: backfill.mutateAsync,
    onSuccess: ({ jobs }) => showToast({ tone: 'done', text: text.backfill.done(jobs) }),
    onSuccessIfMounted: onClose,
  });
  const range = { fromMs: parseField(from, zone), toMs: parseField(to, zone) };
  const why = reason.trim() === '' ? {} : { reason: reason.trim() };
  return (
    <Dialog open title={text.backfill.title(visibleText(key))} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={backfill.error}
        busy={backfill.isPending}
        confirm={text.backfill.label}
        idempotent
        disabledReason={rangeProblem(range.fromMs, range.toMs, nowMs)}
        onSubmit={(requestId) => send({ queue, key, ...range, ...why, requestId })}
        onClose={onClose}
      >
        <p className={styles.description}>{text.backfill.description}</p>
        <TimeField label={text.from(actionText.zones[zone])} value={from} onValue={setFrom} autoFocus />
        <TimeField label={text.to(actionText.zones[zone])} value={to} onValue={setTo} />
        <ReasonField reason={reason} autoFocus={false} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

function rangeProblem(fromMs: number, toMs: number, nowMs: number): string | undefined {
  if (Number.isNaN(fromMs) || Number.isNaN(toMs)) return text.needsRange;
  if (toMs <= fromMs) return text.emptyRange;
  return toMs > nowMs ? text.futureRange : undefined;
}

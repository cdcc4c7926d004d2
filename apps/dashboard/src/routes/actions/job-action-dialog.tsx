import type { JobResponse, JobRow } from '@holdfast/contract';
import { useState } from 'react';
import { type JobActionKind, useJobAction } from '../../api/actions.js';
import { displayState, StateBadge } from '../../components/data/state-badge.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { ActionForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { FinalFailuresBanner } from './final-failures-banner.js';
import { isPriority, PriorityField } from './priority-field.js';
import { QueueField } from './queue-field.js';
import { useSubmitAction } from './use-submit-action.js';

export interface JobActionRequest {
  readonly kind: 'job';
  readonly action: JobActionKind;
  readonly job: Pick<JobRow, 'id' | 'name' | 'queue' | 'state' | 'attempts' | 'priority'>;
  readonly steps?: JobResponse['steps'];
  readonly onDone?: () => void;
}

interface JobActionDialogProps {
  readonly request: JobActionRequest;
  readonly onClose: () => void;
}

/** Confirms an action on one job and asks for a reason to record in the job's history. */
export function JobActionDialog({ request, onClose }: JobActionDialogProps) {
  const { action, job, onDone } = request;
  const [reason, setReason] = useState('');
  const [priority, setPriority] = useState(String(job.priority));
  const [queue, setQueue] = useState('');
  const blockedAt = action === 'redrive' ? request.steps?.blockedAt : undefined;
  const apply = useJobAction();
  const send = useSubmitAction({
    send: apply.mutateAsync,
    onSuccess: () => showToast({ tone: 'done', text: actionText.jobDone(action) }),
    onSuccessIfMounted: () => {
      onDone?.();
      onClose();
    },
  });
  const submit = () =>
    send({
      id: job.id,
      action,
      ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
      ...(action === 'reprioritise' ? { priority: Number(priority) } : {}),
      ...(action === 'transfer' ? { queue } : {}),
    });
  return (
    <Dialog open title={actionText.jobTitle[action]} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={apply.error}
        busy={apply.isPending}
        confirm={blockedAt ? actionText.retryAnyway : actionText.jobVerb(action)}
        dismiss={action === 'cancel' ? actionText.keepJob : undefined}
        danger={action === 'remove' || action === 'cancel'}
        disabledReason={validationError(request, priority, queue)}
        onSubmit={submit}
        onClose={onClose}
      >
        <p className={styles.description}>
          {actionText.jobDescription[action]}{' '}
          {action === 'redrive' && !blockedAt && <VisibleText text={actionText.resumes(request.steps)} />}
        </p>
        {blockedAt && <FinalFailuresBanner total={1} sample={[{ jobId: job.id, step: blockedAt }]} />}
        <p className={styles.scope}>
          <StateBadge state={displayState(job)} /> <strong>{<VisibleText text={job.name} />}</strong>{' '}
          <code>
            <VisibleText text={job.id} />
          </code>
        </p>
        {action === 'reprioritise' && <PriorityField priority={priority} onPriority={setPriority} />}
        {action === 'transfer' && <QueueField queue={queue} onQueue={setQueue} />}
        <ReasonField
          reason={reason}
          autoFocus={action !== 'reprioritise' && action !== 'transfer'}
          onReason={setReason}
        />
      </ActionForm>
    </Dialog>
  );
}

/** Explains why the form cannot be submitted yet, or returns `undefined` if it can. */
function validationError({ action, job }: JobActionRequest, priority: string, queue: string): string | undefined {
  if (action === 'reprioritise') return isPriority(priority) ? undefined : actionText.priority;
  if (action !== 'transfer') return undefined;
  return queue === '' ? actionText.queueRequired : queue === job.queue ? actionText.sameQueue : undefined;
}

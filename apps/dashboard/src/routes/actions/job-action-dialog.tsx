import type { JobResponse, JobRow } from '@holdfast/contract';
import { useState } from 'react';
import { type JobActionKind, useJobAction } from '../../api/actions.js';
import { displayState, StateBadge } from '../../components/data/state-badge.js';
import { Banner } from '../../components/feedback/banner.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { bulkText } from '../bulk/bulk-text.js';
import { ActionForm, ReasonField } from './action-form.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { FinalFailuresBanner } from './final-failures-banner.js';
import { useActionParameter } from './use-action-parameter.js';
import { useExpected } from './use-expected.js';
import { useSubmitAction } from './use-submit-action.js';

export interface JobActionRequest {
  readonly kind: 'job';
  readonly action: JobActionKind;
  readonly job: Pick<JobRow, 'id' | 'name' | 'queue' | 'state' | 'attempts' | 'priority' | 'runAtMs'> &
    Pick<JobResponse['job'], 'acts'>;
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
  const parameter = useActionParameter(action, job);
  const { kind: _kind, ...values } = parameter.action;
  const blockedAt = action === 'redrive' ? request.steps?.blockedAt : undefined;
  const endsJob = action === 'remove' || action === 'cancel';
  const apply = useJobAction();
  const expected = useExpected(job.acts.at(-1), apply.error);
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
      expected,
      ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
      ...values,
      ...parameter.options,
    });
  return (
    <Dialog open title={actionText.jobTitle[action]} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={apply.error}
        busy={apply.isPending}
        confirm={blockedAt ? actionText.retryAnyway : actionText.jobVerb(action)}
        dismiss={action === 'cancel' ? actionText.keepJob : undefined}
        danger={endsJob}
        disabledReason={parameter.problem}
        onSubmit={submit}
        onClose={onClose}
      >
        <p className={styles.description}>
          {actionText.jobDescription[action]}{' '}
          {action === 'redrive' && !blockedAt && <VisibleText text={actionText.resumes(request.steps)} />}
        </p>
        {blockedAt && <FinalFailuresBanner total={1} sample={[{ jobId: job.id, step: blockedAt }]} />}
        {endsJob && request.steps?.isHalfDone && (
          <Banner tone="caution" title={bulkText.oneHalfDone}>
            {bulkText.halfDoneNote}
          </Banner>
        )}
        <p className={styles.scope}>
          <StateBadge state={displayState(job)} /> <strong>{<VisibleText text={job.name} />}</strong>{' '}
          <code>
            <VisibleText text={job.id} />
          </code>
        </p>
        {parameter.field}
        <ReasonField reason={reason} autoFocus={parameter.field === undefined} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

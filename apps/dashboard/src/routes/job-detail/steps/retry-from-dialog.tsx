import type { JobDetail, RetryFromBody } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { retryPreviewQuery, useRetryFrom } from '../../../api/steps.js';
import { Banner } from '../../../components/feedback/banner.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { Dialog } from '../../../components/overlays/dialog.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { ActionButton } from '../../actions/action-button.js';
import { ActionForm, ReasonField } from '../../actions/action-form.js';
import styles from '../../actions/action-form.module.css';
import { actionText } from '../../actions/action-text.js';
import { useOpenDialog } from '../../actions/dialog-host.js';
import { FinalFailuresBanner } from '../../actions/final-failures-banner.js';
import { useExpected } from '../../actions/use-expected.js';
import { useSubmitAction } from '../../actions/use-submit-action.js';
import { stepsText } from './steps-text.js';

interface RetryFromDialogProps {
  readonly job: Pick<JobDetail, 'id' | 'acts'>;
  readonly request: RetryFromBody;
  readonly onClose: () => void;
}

const text = stepsText.retryFrom;

export function RetryStepButton({ job, request }: Omit<RetryFromDialogProps, 'onClose'>) {
  const openDialog = useOpenDialog();
  const open = () => openDialog((close) => <RetryFromDialog job={job} request={request} onClose={close} />);
  return (
    <ActionButton requiredRole="admin" size="small" onAction={open}>
      {request.only ? stepsText.retryOnly.button : text.button}
    </ActionButton>
  );
}

function RetryFromDialog({ job, request, onClose }: RetryFromDialogProps) {
  const [reason, setReason] = useState('');
  const retry = useRetryFrom(job.id);
  const expected = useExpected(job.acts.at(-1), retry.error);
  const body = { ...request, expected: expected && { atMs: expected.atMs } };
  const preview = useQuery(retryPreviewQuery(job.id, body));
  const { title, description } = request.only ? stepsText.retryOnly : text;
  const later = preview.data?.completedLater ?? [];
  const send = useSubmitAction({
    send: retry.mutateAsync,
    onSuccess: () => showToast({ tone: 'done', text: text.done }),
    onSuccessIfMounted: onClose,
  });
  return (
    <Dialog open title={title(visibleText(request.step))} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={retry.error ?? preview.error}
        busy={retry.isPending}
        confirm={text.confirm}
        disabledReason={preview.data === undefined ? stepsText.loading : undefined}
        onSubmit={() => send({ ...body, ...(reason.trim() !== '' && { reason: reason.trim() }) })}
        onClose={onClose}
      >
        {preview.data && <p className={styles.description}>{description(preview.data.kept)}</p>}
        <ul aria-label={text.repeated} className={styles.description}>
          {preview.data?.repeated.map(({ name, kind, state }) => (
            <li key={name}>
              <strong>
                <VisibleText text={name} />
              </strong>{' '}
              {text.effect(kind, state)}
            </li>
          ))}
        </ul>
        {later.length > 0 && (
          <Banner tone="caution" title={stepsText.retryOnly.later}>
            <VisibleText text={stepsText.retryOnly.laterNote(later)} />
          </Banner>
        )}
        {preview.data?.finalFailures && <FinalFailuresBanner {...preview.data.finalFailures} />}
        <ReasonField reason={reason} autoFocus={false} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

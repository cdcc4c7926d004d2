import type { EnqueueTarget } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { enqueueQueuesQuery, useEnqueue } from '../../api/enqueue.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { ActionForm, ReasonField } from '../actions/action-form.js';
import { useSubmitAction } from '../actions/use-submit-action.js';
import { enqueueText } from './enqueue-text.js';
import { draftBody, draftProblem, type JobDraft } from './job-draft.js';
import { JobFields } from './job-fields.js';

interface EnqueueDialogProps {
  /** The queue to preselect, if the application registers it. */
  readonly queue: string | undefined;
  readonly onClose: () => void;
}

export default function EnqueueDialog(props: EnqueueDialogProps) {
  const targets = useQuery(enqueueQueuesQuery);
  return (
    <Dialog open wide title={enqueueText.title} closeLabel={enqueueText.close} onClose={props.onClose}>
      <QueryBoundary query={targets} loading={<Skeleton rows={6} label={enqueueText.loading} />}>
        {({ queues }) =>
          queues.length === 0 ? (
            <EmptyState title={enqueueText.noQueues}>{enqueueText.noQueuesHint}</EmptyState>
          ) : (
            <EnqueueForm {...props} targets={queues} />
          )
        }
      </QueryBoundary>
    </Dialog>
  );
}

function EnqueueForm({ targets, queue, onClose }: EnqueueDialogProps & { readonly targets: readonly EnqueueTarget[] }) {
  const [, navigate] = useLocation();
  const [draft, setDraft] = useState(() => firstDraft(targets, queue));
  const enqueue = useEnqueue();
  const send = useSubmitAction({
    send: enqueue.mutateAsync,
    onSuccess: ({ id }) => {
      const show = { label: enqueueText.show, run: () => navigate(`/jobs?job=${encodeURIComponent(id)}`) };
      showToast({ tone: 'done', text: enqueueText.enqueued(id), action: show });
    },
    onSuccessIfMounted: onClose,
  });
  return (
    <ActionForm
      error={enqueue.error}
      busy={enqueue.isPending}
      confirm={enqueueText.confirm}
      idempotent
      disabledReason={draftProblem(draft)}
      onSubmit={(requestId) => send({ ...draftBody(draft), requestId })}
      onClose={onClose}
    >
      <JobFields targets={targets} draft={draft} onChange={setDraft} />
      <ReasonField reason={draft.reason} autoFocus={false} onReason={(reason) => setDraft({ ...draft, reason })} />
    </ActionForm>
  );
}

function firstDraft(targets: readonly EnqueueTarget[], preferred: string | undefined): JobDraft {
  const target = targets.length === 1 ? targets[0] : targets.find(({ queue }) => queue === preferred);
  const options = { delaySeconds: '', priority: '', retryForSeconds: '', group: '', cost: '', reason: '' };
  return { queue: target?.queue ?? '', name: '', payload: '{}', ...options };
}

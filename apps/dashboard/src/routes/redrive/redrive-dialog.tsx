import type { RedrivesBody, RedrivesResponse } from '@holdfast/contract';
import { useState } from 'react';
import { useRedrive } from '../../api/actions.js';
import { useCounts } from '../../api/overview.js';
import { showToast } from '../../components/feedback/toasts.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { ActionForm, ReasonField } from '../actions/action-form.js';
import { useSubmitAction } from '../actions/use-submit-action.js';
import styles from './redrive-dialog.module.css';
import { redriveText } from './redrive-text.js';

/** The jobs to retry: the given IDs, or all jobs that are dead (optionally in one queue) when the request is sent. */
export type RedriveRequest =
  | { readonly kind: 'ids'; readonly ids: readonly string[]; readonly onDone?: () => void }
  | { readonly kind: 'allDead'; readonly queue: string | undefined; readonly onDone?: () => void };

interface RedriveDialogProps {
  readonly request: RedriveRequest;
  readonly onClose: () => void;
}

/** Confirms retrying dead jobs on a server without bulk operations. The job count stays current while it is open. */
export function RedriveDialog({ request, onClose }: RedriveDialogProps) {
  const [reason, setReason] = useState('');
  const redrive = useRedrive();
  const count = useCount(request);
  const send = useSubmitAction({
    send: redrive.mutateAsync,
    onSuccess: report,
    onSuccessIfMounted: () => {
      request.onDone?.();
      onClose();
    },
  });
  const submit = () => send(bodyOf(request, reason.trim()));
  return (
    <Dialog open title={titleOf(request)} closeLabel={redriveText.close} onClose={onClose}>
      <ActionForm
        error={redrive.error}
        busy={redrive.isPending}
        confirm={redriveText.confirm(count)}
        disabledReason={count === 0 ? redriveText.none : undefined}
        onSubmit={submit}
        onClose={onClose}
      >
        <p className={styles.description}>
          {redriveText.what} {request.kind === 'allDead' && redriveText.whatAll}
        </p>
        <Scope request={request} />
        <ReasonField reason={reason} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

function useCount(request: RedriveRequest): number {
  const dead = useCounts(request.kind === 'ids' ? undefined : request.queue)?.counts.dead ?? 0;
  return request.kind === 'ids' ? request.ids.length : dead;
}

function titleOf(request: RedriveRequest): string {
  if (request.kind === 'ids') {
    return request.ids.length === 1 ? redriveText.titleOne : redriveText.titleMany(request.ids.length);
  }
  return request.queue === undefined ? redriveText.titleAll : redriveText.titleAllOf(visibleText(request.queue));
}

function bodyOf(request: RedriveRequest, reason: string): RedrivesBody {
  const why = reason === '' ? {} : { reason };
  if (request.kind === 'ids') return { ids: request.ids, ...why };
  return { allDead: request.queue === undefined ? {} : { queue: request.queue }, ...why };
}

function report({ outcome }: RedrivesResponse): void {
  const detail = redriveText.skipped(outcome);
  showToast({ tone: 'done', text: redriveText.done(outcome), ...(detail === undefined ? {} : { detail }) });
}

function Scope({ request }: { readonly request: RedriveRequest }) {
  const only = request.kind === 'ids' && request.ids.length === 1 ? request.ids[0] : undefined;
  if (only !== undefined) {
    return (
      <p className={styles.scope}>
        <code>
          <VisibleText text={only} />
        </code>
      </p>
    );
  }
  if (request.kind === 'ids') return null;
  return (
    <p className={styles.scope}>
      {redriveText.scope} <strong>{<VisibleText text={request.queue ?? redriveText.allQueues} />}</strong>
    </p>
  );
}

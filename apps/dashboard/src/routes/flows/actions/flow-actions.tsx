import type { FlowDetail, StaleCounts } from '@holdfast/contract';
import { useState } from 'react';
import { useLocation } from 'wouter';
import { type FlowActionKind, useFlowAction } from '../../../api/flows.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { Dialog } from '../../../components/overlays/dialog.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { ActionButton } from '../../actions/action-button.js';
import { ActionForm, ReasonField } from '../../actions/action-form.js';
import styles from '../../actions/action-form.module.css';
import { actionText } from '../../actions/action-text.js';
import { useOpenDialog } from '../../actions/dialog-host.js';
import { staleText, staleTotal } from '../../actions/stale-text.js';
import { useSubmitAction } from '../../actions/use-submit-action.js';
import { StaleJobsBanner } from '../../bulk/stale-jobs-banner.js';
import { flowActionText } from './flow-action-text.js';

/** The buttons that retry, cancel or delete a whole flow or batch. Each opens a dialog. */
export function FlowActions({ flow }: { readonly flow: FlowDetail }) {
  const openDialog = useOpenDialog();
  // The counts of a batch leave out its callback.
  const hasDead = flow.counts.dead > 0 || flow.members.some(({ state }) => state === 'dead');
  const available = { retry: hasDead, cancel: flow.state === 'running' || hasDead, remove: flow.state !== 'running' };
  return (
    <>
      {(['retry', 'cancel', 'remove'] as const).map((kind) => (
        <ActionButton
          key={kind}
          requiredRole={kind === 'remove' ? 'admin' : 'operator'}
          variant={kind === 'retry' && hasDead ? 'primary' : 'plain'}
          disabledReason={available[kind] ? undefined : flowActionText[kind].unavailable}
          onAction={() => openDialog((close) => <FlowActionDialog kind={kind} flow={flow} onClose={close} />)}
        >
          {flowActionText[kind].label(flow.kind)}
        </ActionButton>
      ))}
    </>
  );
}

interface FlowActionDialogProps {
  readonly kind: FlowActionKind;
  readonly flow: FlowDetail;
  readonly onClose: () => void;
}

function FlowActionDialog({ kind, flow, onClose }: FlowActionDialogProps) {
  const [reason, setReason] = useState('');
  // A flow has no preview, so the dialog stays open if its retry has skipped stale jobs.
  const [stale, setStale] = useState<StaleCounts>();
  const [includeStale, setIncludeStale] = useState(false);
  const [, navigate] = useLocation();
  const action = useFlowAction(flow.id, kind);
  const text = flowActionText[kind];
  const send = useSubmitAction({
    send: action.mutateAsync,
    onSuccess: ({ outcome: { done, finalFailures } }) =>
      showToast({
        tone: 'done',
        text: text.done(done),
        ...(finalFailures && { detail: actionText.diesAgain(finalFailures.total) }),
      }),
    onSuccessIfMounted({ outcome: { skipped } }) {
      if (kind === 'remove') navigate('/flows', { replace: true });
      if (staleTotal(skipped) > 0) setStale(skipped);
      else onClose();
    },
  });
  return (
    <Dialog
      open
      title={text.title(flow.kind, visibleText(flow.name ?? flow.id))}
      closeLabel={actionText.close}
      onClose={onClose}
    >
      <ActionForm
        error={action.error}
        busy={action.isPending}
        confirm={text.label(flow.kind)}
        danger={kind !== 'retry'}
        onSubmit={() =>
          send({ ...(reason.trim() !== '' && { reason: reason.trim() }), ...(includeStale && { includeStale }) })
        }
        onClose={onClose}
      >
        <p className={styles.description}>{text.description[flow.kind]}</p>
        {stale !== undefined && (
          <div className={styles.description}>
            <StaleJobsBanner
              title={staleText.skipped(staleTotal(stale))}
              counts={stale}
              isIncluded={includeStale}
              onInclude={setIncludeStale}
            />
          </div>
        )}
        <ReasonField reason={reason} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

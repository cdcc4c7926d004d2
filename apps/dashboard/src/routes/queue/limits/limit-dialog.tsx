import { useState } from 'react';
import { useSetLimits } from '../../../api/limit-queries.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { Dialog } from '../../../components/overlays/dialog.js';
import { ActionForm, ReasonField } from '../../actions/action-form.js';
import form from '../../actions/action-form.module.css';
import { actionText } from '../../actions/action-text.js';
import { useExpected } from '../../actions/use-expected.js';
import { useSubmitAction } from '../../actions/use-submit-action.js';
import { draftOf, draftProblem, mergeDraft, overrideOf } from './limit-draft.js';
import { LimitFields } from './limit-fields.js';
import type { LimitSubject } from './limit-subject.js';
import { limitsText as text } from './limits-text.js';

export interface LimitRequest {
  /** `reset` opens the form with the inherited limits, so that the operator sees what will apply. */
  readonly kind: 'change' | 'reset';
  readonly subject: LimitSubject;
}

interface LimitDialogProps {
  readonly request: LimitRequest;
  readonly onClose: () => void;
}

export function LimitDialog({ request: { kind, subject }, onClose }: LimitDialogProps) {
  const { target, override } = subject;
  const [draft, setDraft] = useState(() => draftOf(subject, kind === 'reset' ? {} : override?.limits));
  const [reason, setReason] = useState('');
  const limits = overrideOf(draft);
  const set = useSetLimits();
  const expected = useExpected(override?.limits, set.error, (before, current) => {
    // A reset still removes the whole override, which the operator has now seen.
    if (kind === 'change' || limits !== null) setDraft(mergeDraft(subject, draft, before, current));
  });
  const send = useSubmitAction({
    send: set.mutateAsync,
    onSuccess: ({ changed, warnings }) =>
      showToast({
        tone: 'done',
        text: text.form.saved(changed, limits === null),
        ...(warnings && { detail: warnings.join(' ') }),
      }),
    onSuccessIfMounted: onClose,
  });
  const title = kind === 'reset' ? text.resetOf(target) : text.changeOf(target);
  return (
    <Dialog open title={title} closeLabel={actionText.close} onClose={onClose}>
      <ActionForm
        error={set.error}
        busy={set.isPending}
        confirm={limits === null && expected !== null ? text.reset : text.form.save}
        disabledReason={draftProblem(draft)}
        idempotent
        onSubmit={() => send({ target, limits, expected, reason })}
        onClose={onClose}
      >
        <p className={form.description}>{text.form.description(target)}</p>
        <LimitFields subject={subject} draft={draft} onChange={setDraft} />
        <ReasonField reason={reason} autoFocus={kind === 'reset'} onReason={setReason} />
      </ActionForm>
    </Dialog>
  );
}

import { useQuery } from '@tanstack/react-query';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { type LostOutcome, lostOutcomeQuery } from '../../api/lost-actions.js';
import { ApiProblem, lostAction, type SentAction } from '../../api/problem.js';
import { newRequestId } from '../../api/request-id.js';
import { useDialogTitle } from '../../components/overlays/dialog.js';
import { showLostToast } from './action-failure.js';

interface AttemptOptions {
  /** The failure of the latest attempt. */
  readonly error: Error | null;
  readonly idempotent: boolean;
  readonly onSubmit: (requestId: string) => void;
  readonly onClose: () => void;
}

interface Attempts {
  /** Shared by the attempts at one action, so that the server applies it only once. */
  readonly requestId: string;
  readonly lost: readonly SentAction[];
  /** `heldBack`: the form was not sent, because an earlier attempt had reached the server. */
  readonly phase: 'sent' | 'failed' | 'checking' | 'heldBack';
  /** Whether the form has changed since it was last sent. */
  readonly isEdited: boolean;
}

const newAction = (): Attempts => ({ requestId: newRequestId(), lost: [], phase: 'sent', isEdited: false });

/**
 * Submits a form. After a lost response, it finds out what became of that attempt, does not apply the action a second
 * time unless the operator insists, and leaves a lasting notice when the form closes.
 */
export function useAttempts({ error, idempotent, onSubmit, onClose }: AttemptOptions) {
  const [attempts, setAttempts] = useState(newAction);
  const { requestId, lost, phase, isEdited } = attempts;
  const change = (changes: Partial<Attempts>) => setAttempts((previous) => ({ ...previous, ...changes }));
  // The server has recognized the request id, even if the audit trail has no entry.
  const isMismatch = lost.length > 0 && error instanceof ApiProblem && error.code === 'REQUEST_MISMATCH';
  const [handled, setHandled] = useState<Error | null>(null);
  if (error !== null && error !== handled) {
    setHandled(error);
    change({ lost: lost.concat(lostAction(error) ?? []), phase: isMismatch ? 'heldBack' : 'failed' });
  }
  const query = useQuery(lostOutcomeQuery(lost));
  const outcome = isMismatch && !hasArrived(query.data) ? ({ kind: 'applied' } as const) : query.data;
  const form = useNoticeOnClose(lost, error);
  const send = (id: string) => {
    // This attempt reports its own outcome, which may close the form before it renders again.
    form.current.unreported = [];
    onSubmit(id);
  };

  const submit = async (onHeldBack: () => void) => {
    if (lost.length > 0 && (isEdited || !idempotent)) {
      change({ phase: 'checking' });
      const found = outcome?.kind === 'applied' ? outcome : (await query.refetch()).data;
      if (!form.current.isOpen) return;
      if (found?.kind === 'applied' && !isEdited) return onClose();
      if (hasArrived(found)) {
        change({ phase: 'heldBack' });
        return onHeldBack();
      }
    }
    change({ phase: 'sent', isEdited: false });
    send(requestId);
  };
  const sendAnyway = () => {
    const next = newAction();
    setAttempts(next);
    send(next.requestId);
  };
  const isLost = phase !== 'sent' && (lostAction(error) !== undefined || hasArrived(outcome));
  return { phase, isEdited, isLost, outcome, submit, sendAnyway, onEdit: () => change({ isEdited: true }) };
}

function hasArrived(outcome: LostOutcome | undefined): boolean {
  return outcome?.kind === 'applied' || outcome?.kind === 'started';
}

/** Reports the lost attempts when the form closes, if the latest attempt has failed too. */
function useNoticeOnClose(lost: readonly SentAction[], error: Error | null) {
  const title = useDialogTitle();
  const form = useRef({ isOpen: true, unreported: lost, title });
  // A passive effect could run after the click that sends the next attempt, and restore what `send` has cleared.
  useLayoutEffect(() => {
    if (error !== null) Object.assign(form.current, { unreported: lost, title });
  }, [lost, error, title]);
  useEffect(() => {
    const { current } = form;
    current.isOpen = true;
    return () => {
      current.isOpen = false;
      if (current.unreported.length > 0) showLostToast(current.unreported, current.title);
    };
  }, []);
  return form;
}

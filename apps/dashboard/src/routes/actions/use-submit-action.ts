import { useEffect, useRef } from 'react';
import { showToast } from '../../components/feedback/toasts.js';
import { visibleText } from '../../format/untrusted-text.js';
import { failedAct } from './action-failure.js';

interface AnsweredAct<Body, Answer> {
  readonly send: (body: Body) => Promise<Answer>;
  /** Called even if the dialog has been closed in the meantime. */
  readonly told: (answer: Answer) => void;
  /** Called after `onSuccess`, but only if the dialog is still mounted: another dialog may be open by now. */
  readonly closed: (answer: Answer) => void;
}

/**
 * Returns the submit function for an action dialog. The dialog shows errors itself while it is open. If it was closed
 * before the response arrived, errors appear as a toast.
 */
export function useAnsweredAct<Body, Answer>({ send, told, closed }: AnsweredAct<Body, Answer>): (body: Body) => void {
  const isThere = useRef(true);
  useEffect(() => {
    isThere.current = true;
    return () => {
      isThere.current = false;
    };
  }, []);
  // A ref, because a double click can arrive before React re-renders the button as disabled.
  const isUnderWay = useRef(false);
  return (body) => {
    if (isUnderWay.current) return;
    isUnderWay.current = true;
    void send(body)
      .finally(() => {
        isUnderWay.current = false;
      })
      .then(
        (answer) => {
          told(answer);
          if (isThere.current) closed(answer);
        },
        (error: unknown) => {
          if (!isThere.current) tellFailure(error);
        },
      );
  };
}

export function tellFailure(error: unknown): void {
  const { title, next } = failedAct(error);
  const message = visibleText(error instanceof Error ? error.message : String(error));
  showToast({ tone: 'failed', text: title, detail: next === undefined ? message : `${message} ${next}` });
}

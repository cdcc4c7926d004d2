import { useEffect, useRef } from 'react';
import { showFailureToast } from './action-failure.js';

interface SubmitActionOptions<Body, Data> {
  readonly send: (body: Body) => Promise<Data>;
  /** Called even if the dialog has been closed in the meantime. */
  readonly onSuccess: (response: Data) => void;
  /** Called after `onSuccess`, but only if the dialog is still mounted: another dialog may be open by now. */
  readonly onSuccessIfMounted: (response: Data) => void;
}

/**
 * Returns the submit function for an action dialog. The dialog shows errors itself while it is open. If it was closed
 * before the response arrived, errors appear as a toast.
 */
export function useSubmitAction<Body, Data>({
  send,
  onSuccess,
  onSuccessIfMounted,
}: SubmitActionOptions<Body, Data>): (body: Body) => void {
  const isMounted = useRef(true);
  useEffect(() => {
    isMounted.current = true;
    return () => {
      isMounted.current = false;
    };
  }, []);
  // A ref, because a double click can arrive before React re-renders the button as disabled.
  const isPending = useRef(false);
  return (body) => {
    if (isPending.current) return;
    isPending.current = true;
    void send(body)
      .finally(() => {
        isPending.current = false;
      })
      .then(
        (response) => {
          onSuccess(response);
          if (isMounted.current) onSuccessIfMounted(response);
        },
        (error: unknown) => {
          if (!isMounted.current) showFailureToast(error);
        },
      );
  };
}

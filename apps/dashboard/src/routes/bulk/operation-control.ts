import { type OperationStep, useOperationStep } from '../../api/bulk.js';
import { showFailureToast } from '../actions/action-failure.js';

interface OperationControl {
  readonly busy: boolean;
  /** Ignored while a request is pending, because the server would reject a repeated key press. */
  send(step: OperationStep): void;
}

/**
 * Pauses, resumes or aborts an operation. A failure leaves the operation as it was, so it is reported in a toast that
 * stays even if the user leaves the page.
 */
export function useOperationControl(id: string): OperationControl {
  const { isPending, mutateAsync } = useOperationStep();
  return {
    busy: isPending,
    send: (step) => {
      if (!isPending) void mutateAsync({ id, step }).catch(showFailureToast);
    },
  };
}

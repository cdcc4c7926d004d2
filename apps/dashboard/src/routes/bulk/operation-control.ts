import { type OperationStep, useOperationStep } from '../../api/bulk.js';
import { tellFailure } from '../actions/use-submit-action.js';

interface StepOf {
  readonly busy: boolean;
  /** Ignored while a request is pending, because the server would reject a repeated key press. */
  take(step: OperationStep): void;
}

/**
 * Pauses, resumes or aborts an operation. A failure leaves the operation as it was, so it is reported in a toast that
 * stays even if the user leaves the page.
 */
export function useStepOf(id: string): StepOf {
  const { isPending, mutateAsync } = useOperationStep();
  return {
    busy: isPending,
    take: (step) => {
      if (!isPending) void mutateAsync({ id, step }).catch(tellFailure);
    },
  };
}

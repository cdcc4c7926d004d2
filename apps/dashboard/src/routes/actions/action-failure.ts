import { ApiProblem } from '../../api/problem.js';
import { actionText } from './action-text.js';

interface ActionFailure {
  readonly title: string;
  /** What the user should do if the outcome is unknown. Absent if the action definitely failed. */
  readonly advice?: string;
}

/** Describes a failed action. `idempotent` means that resubmitting cannot apply it twice. */
export function describeFailure(error: unknown, idempotent = false): ActionFailure {
  if (!(error instanceof ApiProblem) || !error.outcomeUnknown) return { title: actionText.notApplied };
  return { title: actionText.outcomeUnknown, advice: idempotent ? actionText.tryAgain : actionText.checkActivity };
}

import { ApiProblem } from '../../api/problem.js';
import { actText } from './action-text.js';

interface FailedAct {
  readonly title: string;
  /** What the user should do if the outcome is unknown. Absent if the action definitely failed. */
  readonly next?: string;
}

/** Describes a failed action. `idempotent` means that resubmitting cannot apply it twice. */
export function failedAct(error: unknown, repeatable = false): FailedAct {
  if (!(error instanceof ApiProblem) || !error.undecided) return { title: actText.notApplied };
  return { title: actText.undecided, next: repeatable ? actText.tryAgain : actText.lookFirst };
}

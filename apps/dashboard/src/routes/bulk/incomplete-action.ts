import type { BulkAction } from '@holdfast/contract';
import type { JobActionKind } from '../../api/actions.js';

/** A bulk action that still lacks its destination queue, priority or time. */
export interface IncompleteAction {
  readonly kind: 'transfer' | 'reprioritise' | 'reschedule';
}

/** Creates a bulk action without parameters. */
export function actionOf(kind: JobActionKind): BulkAction | IncompleteAction {
  // The branches look the same, but each narrows `kind` to a different member of the union.
  return kind === 'transfer' || kind === 'reprioritise' || kind === 'reschedule' ? { kind } : { kind };
}

export function isComplete(action: BulkAction | IncompleteAction): action is BulkAction {
  if (action.kind === 'transfer') return 'queue' in action;
  if (action.kind === 'reschedule') return 'runAtMs' in action;
  return action.kind !== 'reprioritise' || 'priority' in action;
}

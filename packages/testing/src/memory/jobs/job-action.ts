import type { AttemptOutcome, FailItem, OperatorAction } from '@holdfast/contract';
import type { MemoryJob } from './memory-job.js';

/** An operator action on a job. */
export type JobAction =
  | { readonly kind: 'redrive' | 'cancel' | 'remove' | 'runNow' }
  | { readonly kind: 'reprioritise'; readonly priority: number }
  | { readonly kind: 'transfer'; readonly queue: string };

/** The outcome of a failed attempt. */
export type Ending = Extract<AttemptOutcome, 'failed' | 'leaseExpired' | 'processEnded'>;

/** What follows a failed attempt, other than cancellation. */
export type Retried = Exclude<FailItem['then'], 'cancel'>;

/** The action-specific fields to record in the job's history. */
export function changesBy(
  { shape }: MemoryJob,
  action: JobAction,
): Pick<OperatorAction, 'priority' | 'fromQueue' | 'toQueue'> {
  if (action.kind === 'reprioritise') return { priority: action.priority };
  return action.kind === 'transfer' ? { fromQueue: shape.queue, toQueue: action.queue } : {};
}

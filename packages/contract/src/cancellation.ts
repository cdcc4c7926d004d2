/** Why a job was cancelled. Its page, its event and the log all derive that here. It runs in browsers too. */
import type { JobDetail, OperatorAction } from './job.js';
import type { JobError } from './job-error.js';

/** The actor of wake-ups, and of the retry and cancellation of spawned jobs. */
export const STEPS_ACTOR = 'holdfast.steps';
/** The actor of the cancellations that a schedule's `overlap` causes. */
export const SCHEDULER_ACTOR = 'holdfast';
/** The classes of the errors with which a worker cancels a job of a flow instead of calling its handler. */
export const CANCELLING_ERRORS = { expiry: 'JobExpired', parent: 'ParentEnded' } as const;

/**
 * What cancelled a job.
 * - `operator`: a person or a call of the application.
 * - `handler`: its handler threw `CancelJob`.
 * - `dependency`: a job of its flow that it depends on was cancelled or deleted.
 * - `parent`: the job that spawned it no longer waits for it.
 * - `schedule`: the next tick of its schedule replaced it.
 */
export type CancelledBy = 'operator' | 'handler' | 'dependency' | 'parent' | 'schedule';

export interface Cancellation {
  readonly by: CancelledBy | 'expiry';
  /** Only with `operator`. */
  readonly actor?: string;
  readonly reason?: string;
}

export function cancellationByAction({ actor, reason }: Pick<OperatorAction, 'actor' | 'reason'>): Cancellation {
  const why = reason ? { reason } : {};
  if (actor === STEPS_ACTOR) return { by: 'parent', ...why };
  return actor === SCHEDULER_ACTOR ? { by: 'schedule', ...why } : { by: 'operator', actor, ...why };
}

export function cancellationByError({ class: name, message: reason, origin }: JobError): Cancellation {
  if (origin === 'flow' && name === CANCELLING_ERRORS.expiry) return { by: 'expiry' };
  return { by: origin === 'flow' && name === CANCELLING_ERRORS.parent ? 'parent' : 'handler', reason };
}

/** Returns `undefined` if the job is not cancelled. */
export function cancellationOf(job: Pick<JobDetail, 'cancelCause' | 'acts' | 'attemptLog'>): Cancellation | undefined {
  const { cancelCause: cause } = job;
  if (cause === 'expired') return { by: 'expiry' };
  const action = cause === 'operator' ? job.acts.findLast(({ act }) => act === 'cancel') : undefined;
  if (action !== undefined) return cancellationByAction(action);
  const error = cause === 'handler' ? job.attemptLog.at(-1)?.error : undefined;
  return error === undefined ? cause && { by: cause } : cancellationByError(error);
}

const TEXTS: Readonly<Record<Cancellation['by'], string>> = {
  expiry: 'expired before it started',
  operator: 'was cancelled by an operator',
  handler: 'was cancelled by its handler',
  dependency: 'was cancelled, because a job that it depends on was cancelled or deleted',
  parent: 'was cancelled with the job that spawned it',
  schedule: 'was cancelled by its schedule',
};

/** Completes the sentence "The job …". A notice of a later release can have another cause. */
export function cancellationText({ by, actor, reason }: Cancellation): string {
  const text = actor === undefined ? (TEXTS[by] ?? 'was cancelled') : `was cancelled by ${actor}`;
  return reason ? `${text}: ${reason}` : `${text}.`;
}

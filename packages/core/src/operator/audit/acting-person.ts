import type { ActionOrigin, AdminRole } from '@holdfast/contract';
import { checkUserActor } from '../../runtime/default-actor.js';

/** Who performs an action, and why. */
export interface ActingPerson {
  readonly actor: string;
  readonly role: AdminRole;
  readonly reason?: string;
  /** The sender's name for this request, by which it finds the audit entry if the response is lost. */
  readonly actionId?: string;
}

/** @throws InvalidArgumentError if the actor is reserved */
export function actingPerson({ actor, role }: Omit<ActingPerson, 'reason'>, reason = ''): ActingPerson {
  checkUserActor(actor);
  const why = reason.trim();
  return { actor, role, ...(why === '' ? {} : { reason: why }) };
}

/** The part of an `ActingPerson` that the store records on a job. */
export function actionOrigin({ actor, reason }: Omit<ActingPerson, 'role'>): ActionOrigin {
  return reason === undefined ? { actor } : { actor, reason };
}

import type { ActionOrigin, AdminRole } from '@holdfast/contract';

/** Who performs an action, and why. */
export interface ActingPerson {
  readonly actor: string;
  readonly role: AdminRole;
  readonly reason?: string;
}

export function actingPerson({ actor, role }: Omit<ActingPerson, 'reason'>, reason = ''): ActingPerson {
  const why = reason.trim();
  return { actor, role, ...(why === '' ? {} : { reason: why }) };
}

/** The part of an `ActingPerson` that the store records on a job. */
export function actionOrigin({ actor, reason }: ActingPerson): ActionOrigin {
  return reason === undefined ? { actor } : { actor, reason };
}

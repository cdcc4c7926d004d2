import type { ActionOrigin } from '@holdfast/contract';
import type { AdminIdentity } from '../admin-options.js';
import type { ActingPerson } from './activity-log.js';

export function actingPerson({ actor, role }: AdminIdentity, reason = ''): ActingPerson {
  const why = reason.trim();
  return { actor, role, ...(why === '' ? {} : { reason: why }) };
}

/** The part of an `ActingPerson` that the store records on a job. */
export function actionOrigin({ actor, reason }: ActingPerson): ActionOrigin {
  return reason === undefined ? { actor } : { actor, reason };
}

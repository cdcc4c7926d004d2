import type { Plan } from '@holdfast/core/internal/operator';
import { ApiError } from '../http/api-error.js';
import { PLAN } from '../http/request-schema.js';

/** The id contains the whole plan, so the server stores nothing. */
export function planId(plan: Plan): string {
  return Buffer.from(JSON.stringify(PLAN.parse(plan))).toString('base64url');
}

/** @throws ApiError if the id is invalid */
export function planOf(id: string): Plan {
  const result = PLAN.safeParse(jsonIn(id));
  if (result.success) return result.data;
  throw new ApiError(400, 'PLAN_INVALID', 'planId is not valid. Get one from POST bulk/plans.', 'planId');
}

function jsonIn(id: string): unknown {
  try {
    return JSON.parse(Buffer.from(id, 'base64url').toString('utf8'));
  } catch {
    return undefined;
  }
}

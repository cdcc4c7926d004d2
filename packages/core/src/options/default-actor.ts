import type { ActionOrigin } from '@holdfast/contract';

/** Anything that is not an object is left for the store to reject. */
export function withDefaultActor(by: Partial<ActionOrigin> = {}): ActionOrigin {
  return typeof by === 'object' && by?.actor === undefined ? { ...by, actor: 'application' } : (by as ActionOrigin);
}

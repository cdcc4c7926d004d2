import type { BulkAction } from '@holdfast/contract';
import type { JobActKind } from '../../api/actions.js';

/** A bulk action that still lacks its destination queue or priority. */
export interface OpenAct {
  readonly kind: 'transfer' | 'reprioritise';
}

/** Creates a bulk action without parameters. */
export function actOf(kind: JobActKind): BulkAction | OpenAct {
  // The branches look the same, but each narrows `kind` to a different member of the union.
  return kind === 'transfer' || kind === 'reprioritise' ? { kind } : { kind };
}

export function isWhole(act: BulkAction | OpenAct): act is BulkAction {
  if (act.kind === 'transfer') return 'queue' in act;
  return act.kind !== 'reprioritise' || 'priority' in act;
}

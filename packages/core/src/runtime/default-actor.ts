import type { ActionOrigin } from '@holdfast/contract';
import { checkOptions, optionsFor, WARN_OF_OTHERS } from '@holdfast/contract/internal';

/**
 * Rejects mistaken options, such as a `transaction`. Anything that is not an object is left for the store to reject.
 * @param others The keys that the caller reads or checks itself.
 */
export function withDefaultActor(by: Partial<ActionOrigin> = {}, others: readonly string[] = []): ActionOrigin {
  if (typeof by === 'object')
    checkOptions(optionsFor('Action'), { ...by }, ['actor', 'reason', ...others], WARN_OF_OTHERS);
  return typeof by === 'object' && by?.actor === undefined ? { ...by, actor: 'application' } : (by as ActionOrigin);
}

/** The keys of `RedriveOptions`, which a retry takes beside the actor. */
export const REDRIVE_OPTIONS = ['skipUnneededChildren', 'resetFailedStep'];

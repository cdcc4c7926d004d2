import type { ActionOrigin } from '@holdfast/contract';
import { warnUnknownOptions } from '@holdfast/contract/internal';

/**
 * Warns of unknown options, such as a `transaction`. Anything that is not an object is left for the store to reject.
 * @param others The keys that the caller reads or checks itself.
 */
export function withDefaultActor(by: Partial<ActionOrigin> = {}, others: readonly string[] = []): ActionOrigin {
  if (typeof by === 'object') warnUnknownOptions('an action', { ...by }, ['actor', 'reason', ...others]);
  return typeof by === 'object' && by?.actor === undefined ? { ...by, actor: 'application' } : (by as ActionOrigin);
}

/** The keys of `RedriveOptions`, which a retry takes beside the actor. */
export const REDRIVE_OPTIONS = ['skipUnneededChildren', 'resetFailedStep'];

import { type ActionOrigin, InvalidArgumentError } from '@holdfast/contract';
import { checkOptions, optionsFor, STEPS_ACTOR, WARN_OF_OTHERS } from '@holdfast/contract/internal';

/**
 * Rejects mistaken options, such as a `transaction`. Anything that is not an object is left for the store to reject.
 * @param others The keys that the caller reads or checks itself.
 */
export function withDefaultActor(by: Partial<ActionOrigin> = {}, others: readonly string[] = []): ActionOrigin {
  if (typeof by === 'object')
    checkOptions(optionsFor('Action'), { ...by }, ['actor', 'reason', ...others], WARN_OF_OTHERS);
  checkUserActor(by?.actor);
  return typeof by === 'object' && by?.actor === undefined ? { ...by, actor: 'application' } : (by as ActionOrigin);
}

/** Stores accept `STEPS_ACTOR`, and an action by it is read as one that Holdfast took for a job's steps. */
export function checkUserActor(actor: string | undefined): void {
  if (actor === STEPS_ACTOR)
    throw new InvalidArgumentError('actor', `The actor "${actor}" is reserved for Holdfast. Use another name.`);
}

/** The keys of `RedriveOptions`, which a retry takes beside the actor. */
export const REDRIVE_OPTIONS = ['includeStale', 'resetFailedStep'];

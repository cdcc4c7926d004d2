import { InvalidArgumentError } from '@holdfast/contract';
import { checkKeys } from '@holdfast/contract/rules';

/** A validation rule for one option. `allowed` completes the phrase "must be …". */
export interface OptionRule {
  readonly allowed: string;
  readonly accepts: (value: unknown) => boolean;
}

export const FLAG: OptionRule = { allowed: 'true or false', accepts: (value) => typeof value === 'boolean' };
export const FUNCTION: OptionRule = { allowed: 'a function', accepts: (value) => typeof value === 'function' };
export const LIST: OptionRule = { allowed: 'an array', accepts: Array.isArray };
export const TEXT: OptionRule = {
  allowed: 'a non-empty string',
  accepts: (value) => typeof value === 'string' && value !== '',
};
/** For an option whose value is validated where it is used, or by Nest. */
export const CHECKED_ELSEWHERE: OptionRule = { allowed: 'anything', accepts: () => true };

/**
 * Validates options at run time, for plain JavaScript callers and for objects loaded from configuration. Unknown keys
 * are rejected, because a misspelled option would silently fall back to its default.
 * @param place the call or decorator that received the options, for error messages
 * @throws InvalidArgumentError
 */
export function checkOptions(place: string, given: object, rules: Readonly<Record<string, OptionRule>>): void {
  checkKeys(place, given, Object.keys(rules));
  for (const [option, value] of Object.entries(given)) {
    const { allowed, accepts } = rules[option]!;
    if (value !== undefined && !accepts(value)) throw new InvalidArgumentError(`${option} of ${place}`, value, allowed);
  }
}

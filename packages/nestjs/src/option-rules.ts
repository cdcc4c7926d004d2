import { invalidValue, type NamedValue, optionOf, optionsOf } from '@holdfast/contract/internal';
import { checkKeys } from '@holdfast/contract/rules';

/** A validation rule for one option. `allowed` completes the phrase "must be …". */
export interface OptionRule {
  readonly allowed: string;
  readonly accepts: (value: unknown) => boolean;
}

export const FLAG: OptionRule = { allowed: 'a boolean', accepts: (value) => typeof value === 'boolean' };
export const FUNCTION: OptionRule = { allowed: 'a function', accepts: (value) => typeof value === 'function' };
export const LIST: OptionRule = { allowed: 'an array', accepts: Array.isArray };
export const OBJECT: OptionRule = {
  allowed: 'an object',
  accepts: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
};
export const TEXT: OptionRule = {
  allowed: 'a non-empty string',
  accepts: (value) => typeof value === 'string' && value !== '',
};
/** For an option whose value is validated where it is used, or by Nest. */
export const CHECKED_ELSEWHERE: OptionRule = { allowed: 'anything', accepts: () => true };

export const ROOT_OPTIONS = optionsOf('HoldfastModule.forRoot', 'HoldfastModule');
export const ADMIN_MODULE: NamedValue = { argument: 'HoldfastAdminModule', owner: 'HoldfastAdminModule' };

export function queueOptions(name: string, argument = `the queue "${name}"`): NamedValue {
  return { argument, owner: `Queue "${name}"` };
}

/**
 * Validates options at run time, for plain JavaScript callers and for objects loaded from configuration. Unknown keys
 * are rejected, because a misspelled option would silently fall back to its default.
 * @param place the name of the call that received the options, or their owner
 * @throws InvalidArgumentError
 */
export function checkOptions(
  place: string | NamedValue,
  given: object,
  rules: Readonly<Record<string, OptionRule>>,
): void {
  const options = typeof place === 'string' ? optionsOf(place, place) : place;
  checkKeys(options, given, Object.keys(rules));
  for (const [option, value] of Object.entries(given)) {
    const { allowed, accepts } = rules[option]!;
    if (value !== undefined && !accepts(value)) throw invalidValue(optionOf(options, option), value, allowed);
  }
}

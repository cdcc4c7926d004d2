import { type NamedValue, type OptionRule, optionsOf } from '@holdfast/contract/internal';

export const FLAG: OptionRule = { allowed: 'a boolean', accepts: (value) => typeof value === 'boolean' };
export const FUNCTION: OptionRule = { allowed: 'a function', accepts: (value) => typeof value === 'function' };
export const LIST: OptionRule = { allowed: 'an array', accepts: Array.isArray };
export const OBJECT: OptionRule = {
  allowed: 'an object',
  accepts: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
};
export const STRINGS: OptionRule = {
  allowed: 'an array of strings',
  accepts: (value) => Array.isArray(value) && value.every((item) => typeof item === 'string'),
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

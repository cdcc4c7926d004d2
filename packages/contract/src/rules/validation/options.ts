/** Checks the names and values of options at run time, for JavaScript callers and for objects from configuration. */
import { bullOptionAdvice, governsJobs } from '../../bull-options.js';
import { typeOnly } from '../../described-value.js';
import { didYouMean, nearMiss } from '../../filter/near-miss.js';
import { nearestOption } from '../../messages.js';
import { invalidOption, invalidValue, type NamedValue, optionOf, type Subject, unknownKey } from './subject.js';

/** `allowed` completes the phrase "must be …". */
export interface OptionRule {
  readonly allowed: string;
  readonly accepts: (value: unknown) => boolean;
}

/** How each option is read. The type keeps the list complete. */
export type OptionKinds<Options> = Readonly<Record<keyof Options, 'flag' | 'number' | 'other'>>;

interface Logger {
  warn(message: string): void;
}

/** A value that asks for what Holdfast does anyway is harmless. Any other must not be ignored. */
const REMOVED = new Map<string, { readonly harmless?: unknown; readonly advice: string }>([
  ['edition', { harmless: 2027, advice: 'Remove it, because every application has the same defaults.' }],
  ['includeDeprecated', { harmless: false, advice: 'Remove it, and use the metrics that the upgrade guide lists.' }],
  ['lookEveryMs', { advice: 'Use pollIntervalMs.' }],
  ['maxAttemptsWhenLate', { advice: 'Remove it. To retry a tick for longer, set maxAttempts on its schedule.' }],
  ['retryRefusedEveryMs', { advice: 'Use retryRejectedEveryMs.' }],
  ['skipUnneededChildren', { advice: 'Remove it: a bulk retry skips such jobs unless you set includeStale.' }],
]);

const TRUE = /^(true|t|1|yes|y|on)$/i;
const FALSE = /^(false|f|0|no|n|off|)$/i;
const DECIMAL = /^-?\d+(\.\d+)?$/;
const WARNINGS_MAX = 100;
const warned = new Set<string>();

/** Emits each message once, because some options are read on every request, as in a health check. */
export const WARN_OF_OTHERS: Logger = {
  warn(message: string): void {
    if (warned.has(message) || warned.size >= WARNINGS_MAX) return;
    warned.add(message);
    process.emitWarning(message, { type: 'HoldfastWarning', code: 'INVALID_OPTION' });
  },
};

/** @throws InvalidArgumentError */
export function checkObject(subject: Subject, given: object): void {
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw invalidValue(subject, given, 'an object');
}

/**
 * Rejects unknown options, because a misspelt one would fall back to its default, and values that break their rule.
 * @param others Pass it if applications spread a configuration into these options. Only a likely mistake is then
 * rejected, and this logger reports the other unknown names.
 * @throws InvalidArgumentError
 */
export function checkOptions(
  subject: Subject,
  given: object,
  known: readonly string[] | Readonly<Record<string, OptionRule>>,
  others?: Logger,
): void {
  checkObject(subject, given);
  const names: readonly string[] = Array.isArray(known) ? known : Object.keys(known);
  for (const name of Object.keys(given)) if (!names.includes(name)) checkUnknown(subject, given, name, names, others);
  if (Array.isArray(known)) return;
  for (const [name, { allowed, accepts }] of Object.entries<OptionRule>(known as Record<string, OptionRule>)) {
    const value: unknown = Object.hasOwn(given, name) ? Reflect.get(given, name) : undefined;
    if (value !== undefined && !accepts(value)) throw invalidValue(optionOf(subject, name), value, allowed);
  }
}

/** The messages omit the option's value, which may be a secret. */
function checkUnknown(subject: Subject, given: object, name: string, known: readonly string[], others?: Logger): void {
  const value: unknown = Reflect.get(given, name);
  const removed = REMOVED.get(name);
  if (removed !== undefined && (value === undefined || value === removed.harmless)) return;
  // No call that accepts a whole configuration had `edition`, so there it is the application's own word.
  if (removed !== undefined && (others === undefined || name !== 'edition'))
    throw invalidOption(subject, name, 'is not supported', removed.advice);
  if (others === undefined) throw unknownKey(subject, name, known);
  if (value === undefined) return;
  const meant = nearMiss(name, known);
  const isMisspelt = meant !== undefined && Reflect.get(given, meant) === undefined;
  if (isMisspelt || name === 'transaction' || governsJobs(name, known)) throw unknownKey(subject, name, known);

  const nearest = nearestOption(name, known);
  const guess = nearest === undefined ? `The options are ${known.join(', ')}.` : didYouMean(name, nearest);
  const advice = bullOptionAdvice(name, known);
  const problem = `is unknown, and is ignored${advice === undefined ? '' : ` (${advice})`}`;
  others.warn(invalidOption(subject, name, problem, advice === undefined ? guess : undefined).message);
}

/**
 * Checks the names in a configuration, and converts flags and numbers that are given as strings, as environment
 * variables are. The caller validates the values.
 * @throws InvalidArgumentError
 */
export function readOptions<Options extends object>(
  subject: NamedValue,
  given: Options,
  kinds: OptionKinds<NoInfer<Options>>,
  logger: Logger = WARN_OF_OTHERS,
): Options {
  checkOptions(subject, given, Object.keys(kinds), logger);
  const read: Record<string, unknown> = {};
  for (const [name, kind] of Object.entries(kinds)) {
    // Includes the getters of a configuration class.
    if (!(name in given)) continue;
    const value: unknown = Reflect.get(given, name);
    if (kind === 'flag') read[name] = readFlag(optionOf(subject, name), value);
    else
      read[name] = kind === 'number' && typeof value === 'string' && DECIMAL.test(value.trim()) ? Number(value) : value;
  }
  return read as Options;
}

/**
 * Reads a boolean that may be given as a string or a number.
 * @throws InvalidArgumentError
 */
export function readFlag(subject: Subject, value: unknown): boolean | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value !== 'object' && TRUE.test(String(value).trim())) return true;
  if (typeof value !== 'object' && FALSE.test(String(value).trim())) return false;
  throw invalidValue(subject, value, 'a boolean');
}

/**
 * Rejects a path or a URL in place of a store's options. The error omits it, because it may contain a password.
 * @param example valid options, as source code
 * @throws InvalidArgumentError
 */
export function checkStoreOptions(store: string, given: unknown, example: string): void {
  if (typeof given === 'object' && given !== null) return;
  throw invalidValue(`The options of ${store}`, typeOnly(given), `an object such as ${example}`);
}

/** For calls whose released versions accepted any options, and so can only warn. New calls use `checkKeys`. */
import { bullOptionAdvice } from '../../bull-options.js';
import { typeOnly } from '../../described-value.js';
import { didYouMean } from '../../filter/near-miss.js';
import { mustBe, nearestOption } from '../../messages.js';
import { invalidValue } from './subject.js';

/** How each option is read. The type keeps the list complete. */
export type OptionKinds<Options> = Readonly<Record<keyof Options, 'flag' | 'number' | 'other'>>;

interface Logger {
  warn(message: string): void;
}

const TRUE = /^(true|t|1|yes|y|on)$/i;
const FALSE = /^(false|f|0|no|n|off|)$/i;
const DECIMAL = /^-?\d+(\.\d+)?$/;
const WARNINGS_MAX = 100;
const warned = new Set<string>();

/** Some options are read on every request, as in a health check. */
function warnOnce(message: string): void {
  if (warned.has(message) || warned.size >= WARNINGS_MAX) return;
  warned.add(message);
  process.emitWarning(message, { type: 'HoldfastWarning', code: 'INVALID_OPTION' });
}

/**
 * Warns about unknown options, and converts flags and numbers that are given as strings, as environment variables are.
 * The caller validates the values.
 * @param place what received the options, for messages
 */
export function readOptions<Options extends object>(
  place: string,
  given: Options,
  kinds: OptionKinds<NoInfer<Options>>,
  logger: Logger = { warn: warnOnce },
): Options {
  if (typeof given !== 'object' || given === null) return given;
  warnUnknownOptions(place, given, Object.keys(kinds), logger);
  const read: Record<string, unknown> = {};
  for (const [name, kind] of Object.entries(kinds)) {
    // Includes the getters of a configuration class.
    if (!(name in given)) continue;
    const value: unknown = Reflect.get(given, name);
    if (kind === 'flag') read[name] = readFlag(name, value, logger);
    else
      read[name] = kind === 'number' && typeof value === 'string' && DECIMAL.test(value.trim()) ? Number(value) : value;
  }
  return read as Options;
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

/** Reads a boolean that may be given as a string or a number. */
export function readFlag(option: string, value: unknown, logger: Logger = { warn: warnOnce }): boolean | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value !== 'string') return Boolean(value);
  if (FALSE.test(value.trim())) return false;
  if (!TRUE.test(value.trim())) logger.warn(`${option} ${mustBe('a boolean', value)}. It is read as true.`);
  return true;
}

/** The warning omits the option's value, which may be a secret. */
export function warnUnknownOptions(
  place: string,
  given: object,
  known: readonly string[],
  logger: Logger = { warn: warnOnce },
): void {
  for (const name of Object.keys(given)) {
    if (known.includes(name)) continue;
    const nearest = nearestOption(name, known);
    const guess = nearest === undefined ? `The options are ${known.join(', ')}.` : didYouMean(name, nearest);
    const advice = bullOptionAdvice(name, known);
    logger.warn(
      `Unknown option "${name}" of ${place} is ignored${advice === undefined ? `. ${guess}` : `: ${advice}.`}`,
    );
  }
}

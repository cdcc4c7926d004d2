// The wording of validation messages: the option's path, what is expected, and what was received.

import { bullOptionAdvice } from './bull-options.js';
import { describedValue, receivedValue } from './described-value.js';
import { hiddenDifference, nearMiss } from './filter/near-miss.js';

/** Sharing only one of these words does not make two names similar. */
const COMMON_WORDS = new Set(['ms', 'max', 'min', 'on', 'for', 'id']);

/** Follows the path of an invalid value: "must be a boolean, but received 'no'". */
export function mustBe(expected: string, received: unknown): string {
  return `must be ${expected}, but received ${receivedValue(received)}`;
}

/** Follows the path of an unknown option. It omits the option's value, which may be a secret. */
export function unknownOption(name: string, known: readonly string[]): string {
  const nearest = nearestOption(name, known);
  const hint =
    bullOptionAdvice(name, known) ?? (nearest && `did you mean ${nearest}?${hiddenDifference(name, nearest)}`);
  return `is unknown${hint === undefined ? '' : ` (${hint})`}. The valid options are: ${known.join(', ')}`;
}

export interface JobLabel {
  readonly queue: string;
  readonly name?: string | undefined;
}

/** Follows the mention of a job, with a leading space: `("send" in the queue "mail")`. Empty for an unknown job. */
export function jobLabel(job: JobLabel | undefined): string {
  if (typeof job?.queue !== 'string') return '';
  const name = typeof job.name === 'string' ? `${describedValue(job.name)} ` : '';
  return ` (${name}in the queue ${describedValue(job.queue)})`;
}

/** Lists the expected values: "'keep', 'replace' or 'debounce'". */
export function oneOf(values: readonly unknown[]): string {
  const shown = values.map(receivedValue);
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} or ${shown.at(-1)}` : shown.join('');
}

export function integerRange(min: number, max: number): string {
  return max === Number.MAX_SAFE_INTEGER ? `a safe integer of at least ${min}` : `an integer from ${min} to ${max}`;
}

export function nearestOption(name: string, known: readonly string[]): string | undefined {
  return nearMiss(name, known) ?? withMostSharedWords(name, known);
}

/** Finds `connectionsMax` for `maxConnections`, and `callTimeoutMs` for `callTimeout`. */
function withMostSharedWords(name: string, known: readonly string[]): string | undefined {
  const words = wordsOf(name);
  const shared = (other: string): number => wordsOf(other).filter((word) => words.includes(word)).length;
  return known.filter((other) => shared(other) > 0).sort((one, other) => shared(other) - shared(one))[0];
}

function wordsOf(name: string): string[] {
  const words = name.split(/(?<=[a-z])(?=[A-Z])|[_-]/).map((word) => word.toLowerCase());
  return words.filter((word) => !COMMON_WORDS.has(word));
}

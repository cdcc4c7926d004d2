import { escapedText } from '../described-value.js';

/** One typo in a shorter name is more likely to be another word. */
const TYPO_LENGTH_MIN = 5;

/** A name without the differences that people do not notice: case, Unicode form, outer spaces, invisible characters. */
export function folded(name: string): string {
  return name
    .normalize('NFKC')
    .replaceAll(/\p{Cf}/gu, '')
    .trim()
    .toLowerCase();
}

/**
 * The known name that `name` is probably a misspelling of: it differs in case, spaces, separators or accents, or by
 * one typo. `undefined` if `name` is known, or resembles none. Members of a series (`shard-1`, `shard-2`) are distinct.
 */
export function nearMiss(name: string, known: readonly string[]): string | undefined {
  if (known.includes(name)) return undefined;
  const wanted = lettersOf(name);
  return (
    known.find((other) => folded(other) === folded(name)) ??
    known.find((other) => wanted !== '' && lettersOf(other) === wanted) ??
    known.find((other) => isOneTypoApart(wanted, lettersOf(other)) && seriesOf(other) !== seriesOf(name))
  );
}

function lettersOf(name: string): string {
  return folded(name)
    .normalize('NFD')
    .replaceAll(/[\s\p{M}\p{P}]/gu, '');
}

/** A name without its numbers and single-letter parts. */
function seriesOf(name: string): string {
  const parts = folded(name).split(/[\s\d\p{P}]+/u);
  return parts.filter((part) => part.length > 1).join('');
}

/** One character is added, missing or replaced, or two neighbours are swapped. */
function isOneTypoApart(one: string, other: string): boolean {
  if (one === other || Math.max(one.length, other.length) < TYPO_LENGTH_MIN) return false;
  let at = 0;
  while (one[at] === other[at]) at++;
  const isRestEqual = (skip: number, skipOther: number) => one.slice(at + skip) === other.slice(at + skipOther);
  const isSwapped = one[at] === other[at + 1] && one[at + 1] === other[at] && isRestEqual(2, 2);
  return isRestEqual(1, 1) || isRestEqual(1, 0) || isRestEqual(0, 1) || isSwapped;
}

/** Suggests a known name in place of the one that was typed. */
export function didYouMean(typed: string, similar: string): string {
  return `Did you mean ${JSON.stringify(similar)}?${hiddenDifference(typed, similar)}`;
}

/** A sentence, with a leading space, that shows how two names differ. It is empty if a reader can see that anyway. */
export function hiddenDifference(typed: string, similar: string): string {
  const [given, known] = differingParts(typed, similar);
  const kind = kindOfDifference(given, known);
  return kind === undefined ? '' : ` The names differ in ${kind}: ${asciiText(given)} instead of ${asciiText(known)}.`;
}

function kindOfDifference(given: string, known: string): string | undefined {
  if (given.trim() === known.trim() || /(?! )[\p{C}\p{Z}\p{DI}]/u.test(given + known))
    return 'a space or an invisible character';
  if (given.normalize('NFKC') === known.normalize('NFKC')) return 'their Unicode form';
  const isAscii = (part: string): boolean => /^[ -~]*$/.test(part.normalize('NFD').replaceAll(/\p{M}/gu, ''));
  // Such as a Cyrillic letter in a Latin name, or a dash in place of a hyphen.
  if (given !== '' && known !== '' && isAscii(given) !== isAscii(known)) return 'characters that can look alike';
  return undefined;
}

/** What remains of two names without their common start and end. */
function differingParts(one: string, other: string): [string, string] {
  const [first, second] = [[...one], [...other]];
  while (first.length > 0 && first[0] === second[0]) for (const rest of [first, second]) rest.shift();
  while (first.length > 0 && first.at(-1) === second.at(-1)) for (const rest of [first, second]) rest.pop();
  return [first.join(''), second.join('')];
}

function asciiText(text: string): string {
  return escapedText(text, /[^ -~]/g);
}

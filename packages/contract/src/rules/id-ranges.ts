import { parseId } from './identity.js';

/** Job numbers from `from` up to, but not including, `below`. */
export interface IdRange {
  readonly from: number;
  readonly below: number;
}

/** Whether `abcde-1` matches only that job, or also `abcde-10`, `abcde-11` and so on. */
export type IdMatch = 'whole' | 'prefix';

const RADIX = 36;

/** The job numbers that `JobFilter.id` selects, highest range first. A prefix has one range for each length of id. */
export function idRanges(tag: string, id: string, match: IdMatch): IdRange[] {
  if (`${tag}-`.startsWith(id)) return [{ from: 1, below: Number.MAX_SAFE_INTEGER }];
  const number = parseId(tag, id);
  if (number === undefined) return [];
  const ranges = [{ from: number, below: number + 1 }];
  if (match === 'whole') return ranges;
  for (let size = RADIX; Number.isSafeInteger((number + 1) * size); size *= RADIX) {
    ranges.unshift({ from: number * size, below: (number + 1) * size });
  }
  return ranges;
}

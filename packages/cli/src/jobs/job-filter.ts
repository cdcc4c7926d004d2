import type { JobFilter, JobStore } from '@holdfast/contract';
import { filterContextOf, parseFilter } from '@holdfast/contract/internal/filter';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';

export interface FilterWords {
  readonly filter: readonly string[];
  /** The time zone for dates in the filter. Defaults to the system time zone. */
  readonly timeZone: string | undefined;
}

/** Reads the filter as the dashboard does. @throws CommandError if any part of it is invalid */
export async function jobFilter(words: FilterWords, store: JobStore, nowMs: number): Promise<JobFilter> {
  const text = words.filter.join(' ');
  const timeZone = words.timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
  const { filter, problems } = parseFilter(text, { ...(await filterContextOf(store, text)), nowMs, timeZone });
  if (problems.length === 0) return filter;
  const message = problems.map((problem) => problem.message).join(' ');
  throw new CommandError(EXIT.usage, `Invalid filter. ${message}`, 'Nothing was changed. See: holdfast jobs --help');
}

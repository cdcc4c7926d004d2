/** The parts of the texts and links of warnings. */
import type { JobRow, ProblemSummary } from '@holdfast/contract';
import { errorSummary, formatDuration, maskAddresses } from '@holdfast/contract/internal';

export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
}

/** Checks are too far apart for seconds to mean anything, so this counts whole minutes. */
export function duration(ms: number): string {
  return formatDuration(Math.max(1, Math.round(ms / 60_000)) * 60_000, { inWords: true });
}

export function firstFew(names: readonly string[]): string {
  return names.length > 3 ? `${names.slice(0, 3).join(', ')} and others` : names.join(', ');
}

export function nameOf({ id, name }: Pick<JobRow, 'id' | 'name'>): string {
  return `Job ${id} (${name})`;
}

export function withError(problem: string, error: JobRow['lastError']): string {
  if (error === undefined) return `${problem}.`;
  return `${problem} with ${error.class}${error.message === '' ? '.' : `: ${maskAddresses(errorSummary(error.message))}`}`;
}

export function summaryOf(impact: string, error: JobRow['lastError']): ProblemSummary | undefined {
  return error && { error: { class: error.class, message: errorSummary(error.message) }, impact };
}

export function pagePath(page: string, parameters: Readonly<Record<string, string | undefined>>): string {
  const pairs = Object.entries(parameters).flatMap(([name, value]) =>
    value ? `${name}=${encodeURIComponent(value)}` : [],
  );
  return pairs.length === 0 ? page : `${page}?${pairs.join('&')}`;
}

export function queuePath(name: string): string {
  return pagePath('/queue', { name });
}

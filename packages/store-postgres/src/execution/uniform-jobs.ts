import type { EnqueuedRow, NewJobRow } from '@holdfast/sql-store';
import { isUnescaped } from '../sql/stored-text.js';
import { textArray } from '../sql/text-array.js';
import { ABSENT_IF_UNIFORM, UNIFORM_COLUMNS } from '../statements/enqueue.js';

const ABSENT = [...ABSENT_IF_UNIFORM];

/**
 * Returns the parameters of the fast bulk enqueue if the jobs can start at once and differ only in their text payloads.
 * Returns `undefined` otherwise.
 */
export function uniformValues(jobs: readonly NewJobRow[]): readonly unknown[] | undefined {
  const [first] = jobs;
  if (first === undefined || ABSENT.some((column) => first[column])) return undefined;
  if (!jobs.every((job) => job === first || isUniform(job, first))) return undefined;
  const texts = jobs.map(({ payload_text }) => payload_text ?? '');
  // The statement computes each size from the stored text, so escaping must not change the length.
  if (!texts.every(isUnescaped)) return undefined;
  return [textArray(texts), ...UNIFORM_COLUMNS.map((column) => first[column])];
}

/** Returns the parameters of `ENQUEUE_ONE` if there is only one job, and it has a text payload and can start at once. */
export function singleValues(jobs: readonly NewJobRow[]): readonly unknown[] | undefined {
  const [job] = jobs;
  if (job === undefined || jobs.length > 1 || ABSENT.some((column) => job[column])) return undefined;
  return [job.payload_text, ...UNIFORM_COLUMNS.map((column) => job[column]?.toString() ?? null), `${job.payload_size}`];
}

function isUniform(job: NewJobRow, first: NewJobRow): boolean {
  return UNIFORM_COLUMNS.every((column) => job[column] === first[column]) && ABSENT.every((column) => !job[column]);
}

/** Expands the result of `ENQUEUE_UNIFORM`: the first of consecutive numbers, or an array of all of them. */
export function uniformRows({ numbers }: { readonly numbers: string }, jobs: readonly NewJobRow[]): EnqueuedRow[] {
  const given = numbersOf(numbers);
  return jobs.map(({ queue_id }, index) => {
    return { number: numbers.startsWith('{') ? given[index]! : given[0]! + index, queue_id, waits_ms: 0 };
  });
}

/** Parses a PostgreSQL integer array, or a single integer. */
export function numbersOf(text: string): number[] {
  const list = text.startsWith('{') ? text.slice(1, -1) : text;
  return list === '' ? [] : list.split(',').map(Number);
}

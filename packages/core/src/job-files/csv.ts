import type { JobDetail } from '@holdfast/contract';
import { META_OPTION_NAMES } from '@holdfast/contract/internal';
import { isoTime } from './job-line.js';
import { printable } from './printable.js';

/** Excel holds 32,767 characters in a cell and spills the rest into the next row. */
const CELL_LENGTH_MAX = 32_000;
/**
 * Where a spreadsheet could find a formula: at the start of a cell, and after a semicolon or line feed, because Excel
 * splits there in locales whose list separator is the semicolon.
 */
const FORMULA_START = /(^|[;\n])((?:[^\S\n]|")*[=+\-@＝＋－＠])/g;

const COLUMNS: Readonly<Record<string, (job: JobDetail) => string | number | null | undefined>> = {
  id: (job) => job.id,
  queue: (job) => job.queue,
  name: (job) => job.name,
  state: (job) => job.state,
  priority: (job) => job.priority,
  attempts: (job) => job.attempts,
  maxAttempts: (job) => job.maxAttempts,
  enqueuedAt: (job) => isoTime(job.enqueuedAtMs),
  runAt: (job) => isoTime(job.runAtMs),
  updatedAt: (job) => isoTime(job.updatedAtMs),
  errorClass: (job) => job.lastError?.class,
  errorMessage: (job) => job.lastError?.message,
  payload: ({ payload }) =>
    typeof payload === 'string' ? payload : `base64:${Buffer.from(payload).toString('base64')}`,
  group: (job) => job.group,
  cost: (job) => job.cost,
  ...Object.fromEntries(META_OPTION_NAMES.map((name) => [name, (job: JobDetail) => optionText(job.meta?.[name])])),
};

/** Excel reads UTF-8 only after a byte order mark. */
export const CSV_HEADER = `\ufeff${Object.keys(COLUMNS).join(',')}\r\n`;

/** One RFC 4180 record. It is for reading: long cells are cut, and what looks like a formula gets an apostrophe. */
export function csvRecord(job: JobDetail): string {
  const cells = Object.values(COLUMNS).map((column) => cell(column(job)));
  return `${cells.join(',')}\r\n`;
}

function optionText(value: unknown): string | number | undefined {
  if (value === undefined || value === null) return undefined;
  return typeof value === 'number' || typeof value === 'string' ? value : JSON.stringify(value);
}

function cell(value: string | number | null | undefined): string {
  if (typeof value !== 'string') return String(value ?? '');
  const safe = printable(value).replace(FORMULA_START, "$1'$2");
  const fitted = safe.length > CELL_LENGTH_MAX ? `${safe.slice(0, CELL_LENGTH_MAX).toWellFormed()}…` : safe;
  return `"${fitted.replaceAll('"', '""')}"`;
}

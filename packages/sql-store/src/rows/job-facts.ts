/**
 * The columns of `job` that hold a job's headers and Holdfast's own facts about it. Release 0.5.0 and earlier ones
 * replace, clone and redrive a job without resetting the facts, so those are stored with stamps of the job that they
 * describe, and count only while the stamps match.
 */
import { crc32 } from 'node:zlib';
import type { LeasedJob, NewJob, OperatorAction, RunMeta } from '@holdfast/contract';
import {
  BUILT_IN_LEVELS,
  entryBytesOf,
  headersForPrevious,
  levelsField,
  readJobFacts,
  UNRECORDED_LEVELS,
} from '@holdfast/contract/internal';

/** The columns that are written with a new job. The statement adds their stamp, `meta_of_ms`. */
export interface NewFactColumns {
  readonly max_attempts: number | null;
  readonly timeout_ms: number | null;
  readonly headers: string | null;
  readonly levels: number;
  readonly meta: string | null;
  /** Detects a replacement within the millisecond of `meta_of_ms`. Only a job with a dedupe key can be replaced. */
  readonly options_crc: number | null;
}

/** What `factColumnsSql` selects, and `max_attempts`. */
export interface FactColumns extends Pick<NewFactColumns, 'max_attempts' | 'timeout_ms' | 'headers'>, RareFacts {
  /** Null unless the stamp `meta_of_ms` equals `enqueued_at_ms`. `meta` then does not count either. */
  readonly levels: number | null;
}

/** The columns that are null for most jobs. */
export type RareFacts = Partial<Pick<NewFactColumns, 'meta' | 'options_crc'> & { readonly run_meta: string | null }>;

type JobFacts = Pick<LeasedJob, 'timeoutMs' | 'headers' | 'levels' | 'meta' | 'runMeta'>;

type FactsToStore = Pick<NewJob, 'backoff' | 'timeoutMs' | 'headers' | 'meta'> & Pick<LeasedJob, 'maxAttempts'>;

const NO_FACTS: JobFacts = {};

export function factColumns(job: FactsToStore, levels: number, hasKey: boolean): NewFactColumns {
  const headers = headersForPrevious(job, levels);
  const columns = {
    max_attempts: job.maxAttempts,
    timeout_ms: job.timeoutMs ?? null,
    headers: headers === undefined ? null : JSON.stringify(headers),
    levels,
    meta: job.meta === undefined ? null : JSON.stringify(job.meta),
    options_crc: null,
  };
  return hasKey ? { ...columns, options_crc: optionsCrc(columns) } : columns;
}

export function factsOf(row: FactColumns): JobFacts {
  const { timeout_ms, headers, meta = null, options_crc = null, run_meta = null } = row;
  const isCurrent = row.levels !== null && (options_crc === null || options_crc === optionsCrc(row));
  const levels = isCurrent ? row.levels : UNRECORDED_LEVELS;
  if (levels === BUILT_IN_LEVELS && (timeout_ms ?? headers ?? meta ?? run_meta) === null) return NO_FACTS;
  return {
    ...(timeout_ms !== null && { timeoutMs: timeout_ms }),
    ...readJobFacts(levels, parsed(headers), isCurrent ? parsed(meta) : undefined),
    ...levelsField(levels),
    ...(run_meta !== null && { runMeta: JSON.parse(run_meta) }),
  };
}

function parsed<Value>(json: string | null): Value | undefined {
  return json === null ? undefined : JSON.parse(json);
}

/** This is a stored format. */
function optionsCrc(row: Pick<NewFactColumns, 'max_attempts' | 'timeout_ms' | 'headers'>): number {
  return crc32(`${row.max_attempts} ${row.timeout_ms} ${row.headers}`);
}

export interface RunMetaColumns {
  readonly run_meta: string | null;
  /** Repeats the `attemptLimit` of `run_meta` for statements. 0 means no limit. */
  readonly run_max_attempts: number | null;
  /** Repeats `entryBytesOf` for statements. */
  readonly run_entry_bytes: number | null;
}

export function runMetaColumns(runMeta: RunMeta = {}): RunMetaColumns {
  const { attemptLimit } = runMeta;
  return {
    run_meta: Object.keys(runMeta).length === 0 ? null : JSON.stringify(runMeta),
    run_max_attempts: attemptLimit === undefined ? null : (attemptLimit.maxAttempts ?? 0),
    run_entry_bytes: entryBytesOf(runMeta) || null,
  };
}

/** The stamp `run_meta_of_ms`: when the job's attempts last started from 0. */
export function attemptsSinceMs(enqueuedAtMs: number, acts: readonly OperatorAction[]): number {
  return acts.findLast(({ act }) => act === 'redrive')?.atMs ?? enqueuedAtMs;
}

/** `attemptsSinceMs` of the job `j`. @param actTable the table `act`, with any index hint */
export function attemptsSinceSql(actTable: string): string {
  return `coalesce((select at_ms from ${actTable} where number = j.number and act = 'redrive' order by id desc limit 1),
    j.enqueued_at_ms)`;
}

/** `attemptLimitOf` for the job `j`. Only a job with an `attemptLimit` reads `act`. */
export function attemptLimitSql(actTable: string): string {
  return `case when j.run_max_attempts is null or j.run_meta is null then j.max_attempts
    when j.run_meta_of_ms = ${attemptsSinceSql(actTable)} then nullif(j.run_max_attempts, 0) else j.max_attempts end`;
}

/** `entryBytesOf` for the job `j`. Only a job with steps or a stream reads `act`. */
export function entryBytesSql(actTable: string): string {
  return `case when j.run_entry_bytes is null or j.run_meta is null then 0
    when j.run_meta_of_ms = ${attemptsSinceSql(actTable)} then j.run_entry_bytes else 0 end`;
}

/** The expressions for the `FactColumns` of the job `j`, except for `max_attempts`. Only a `run_meta` reads `act`. */
export function factExpressions(actTable: string): Record<Exclude<keyof FactColumns, 'max_attempts'>, string> {
  const current = `case when j.run_meta_of_ms = ${attemptsSinceSql(actTable)} then j.run_meta end`;
  return {
    timeout_ms: 'j.timeout_ms',
    headers: 'j.headers',
    levels: 'case when j.meta_of_ms = j.enqueued_at_ms then j.levels end',
    meta: 'j.meta',
    options_crc: 'j.options_crc',
    run_meta: `case when j.run_meta is not null then ${current} end`,
  };
}

/** The select list of those expressions. */
export function factColumnsSql(actTable: string): string {
  return Object.entries(factExpressions(actTable))
    .map(([column, expression]) => `${expression} as ${column}`)
    .join(', ');
}

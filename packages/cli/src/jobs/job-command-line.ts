import type { NewJob } from '@holdfast/contract';
import { durationMs } from '@holdfast/contract/filter';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import type { ExportFormat } from '@holdfast/core/job-files';
import { exactly, FLAG, parseCommon, parseInteger, parseLimit, type StoreCommand, TEXT } from '../arguments.js';
import { expandHome } from '../source/store-place.js';

export interface FilterWords {
  readonly filter: readonly string[];
  /** The time zone for dates in the filter. Defaults to the system time zone. */
  readonly timeZone: string | undefined;
}

export interface QueueWord {
  readonly queue: string;
  /** Accepts a new queue whose name is a near miss of an existing one. */
  readonly newQueue: boolean;
}

export type StatsCommand = StoreCommand<'stats'>;

export interface JobsCommand extends StoreCommand<'jobs'>, FilterWords {
  readonly limit: number;
}

export interface ChangeCommand extends StoreCommand<'retry' | 'cancel'>, FilterWords {
  readonly all: boolean;
  readonly dryRun: boolean;
  readonly reason: string | undefined;
}

export interface LimitsCommand extends StoreCommand<'limits'> {
  readonly queue: string;
  /** Lists only the groups whose keys start with this text. */
  readonly prefix: string | undefined;
  readonly limit: number;
}

export interface PauseCommand extends StoreCommand<'pause'>, QueueWord {
  readonly group: string | undefined;
  readonly forMs: number | undefined;
  readonly reason: string | undefined;
}

export interface ResumeCommand extends StoreCommand<'resume'> {
  readonly queue: string;
  readonly group: string | undefined;
  readonly reason: string | undefined;
}

export interface EnqueueCommand extends StoreCommand<'enqueue'>, QueueWord {
  readonly job: Omit<NewJob, 'queue'>;
}

export interface ExportCommand extends StoreCommand<'export'>, FilterWords {
  readonly format: ExportFormat;
  /** Default: standard output. */
  readonly output: string | undefined;
}

export interface ImportCommand extends StoreCommand<'import'> {
  /** `-` is standard input. */
  readonly file: string;
  readonly dryRun: boolean;
  readonly newQueue: boolean;
}

export type JobCommand =
  | StatsCommand
  | JobsCommand
  | ChangeCommand
  | LimitsCommand
  | PauseCommand
  | ResumeCommand
  | EnqueueCommand
  | ExportCommand
  | ImportCommand;

/** The parser of each command that works on the jobs of a store. */
export const JOB_COMMANDS = {
  stats: parseStats,
  jobs: parseJobs,
  retry: (args) => parseChange('retry', args),
  cancel: (args) => parseChange('cancel', args),
  limits: parseLimits,
  pause: parsePause,
  resume: parseResume,
  enqueue: parseEnqueue,
  export: parseExport,
  import: parseImport,
} satisfies Record<JobCommand['name'], (args: string[]) => JobCommand>;

function parseStats(args: string[]): StatsCommand {
  const { common, words } = parseCommon(args, {});
  exactly(words, []);
  return { name: 'stats', ...common };
}

function parseJobs(args: string[]): JobsCommand {
  const { common, words, values } = parseCommon(args, { limit: TEXT, tz: TEXT });
  return { name: 'jobs', ...common, ...filterWords(words, values.tz), limit: parseLimit(values.limit) };
}

function parseChange(name: ChangeCommand['name'], args: string[]): ChangeCommand {
  const { common, words, values } = parseCommon(args, { all: FLAG, 'dry-run': FLAG, reason: TEXT, tz: TEXT });
  const { all = false, 'dry-run': dryRun = false, reason } = values;
  return { name, ...common, ...filterWords(words, values.tz), all, dryRun, reason };
}

function parseLimits(args: string[]): LimitsCommand {
  const { common, words, values } = parseCommon(args, { limit: TEXT, prefix: TEXT });
  const limit = parseLimit(values.limit);
  if (limit > STORE_LIMITS.pageRowsMax) {
    throw new Error(`--limit must be at most ${STORE_LIMITS.pageRowsMax}. Use --prefix to find a small group.`);
  }
  return { name: 'limits', ...common, ...exactly(words, ['queue']), prefix: values.prefix, limit };
}

function parsePause(args: string[]): PauseCommand {
  const { common, words, values } = parseCommon(args, { group: TEXT, for: TEXT, reason: TEXT, 'new-queue': FLAG });
  const { queue } = exactly(words, ['queue']);
  const forMs = values.for === undefined ? undefined : duration('--for', values.for);
  const { group, reason, 'new-queue': newQueue = false } = values;
  return { name: 'pause', ...common, queue, group, newQueue, forMs, reason };
}

function parseResume(args: string[]): ResumeCommand {
  const { common, words, values } = parseCommon(args, { group: TEXT, reason: TEXT });
  return { name: 'resume', ...common, ...exactly(words, ['queue']), group: values.group, reason: values.reason };
}

function parseEnqueue(args: string[]): EnqueueCommand {
  const options = {
    delay: TEXT,
    priority: TEXT,
    attempts: TEXT,
    key: TEXT,
    group: TEXT,
    cost: TEXT,
    'new-queue': FLAG,
  };
  const { common, words, values } = parseCommon(args, options);
  const { queue, name, payload } = exactly(words, ['queue', 'name', 'payload']);
  const { delay, priority, attempts, key, group, cost } = values;
  const job = {
    name,
    payload: jsonText(payload),
    ...(delay !== undefined && { delayMs: duration('--delay', delay) }),
    ...(priority !== undefined && { priority: parseInteger('--priority', priority) }),
    ...(attempts !== undefined && { maxAttempts: parseInteger('--attempts', attempts) }),
    ...(key !== undefined && { dedupe: { key } }),
    ...(group !== undefined && { group }),
    ...(cost !== undefined && { cost: parseInteger('--cost', cost) }),
  };
  return { name: 'enqueue', ...common, queue, newQueue: values['new-queue'] ?? false, job };
}

function parseExport(args: string[]): ExportCommand {
  const { common, words, values } = parseCommon(args, { format: TEXT, output: { ...TEXT, short: 'o' }, tz: TEXT });
  if (values.output === '') throw new Error('--output needs the name of a file.');
  const output = values.output === undefined || values.output === '-' ? undefined : expandHome(values.output);
  const format = values.format?.toLowerCase() ?? (/\.csv$/i.test(output ?? '') ? 'csv' : 'jsonl');
  if (format !== 'jsonl' && format !== 'csv') throw new Error(`--format must be jsonl or csv, but got "${format}".`);
  if (common.json && format === 'csv' && output === undefined) throw new Error('--json with CSV needs --output.');
  return { name: 'export', ...common, ...filterWords(words, values.tz), format, output };
}

function parseImport(args: string[]): ImportCommand {
  const { common, words, values } = parseCommon(args, { 'dry-run': FLAG, 'new-queue': FLAG });
  const { 'dry-run': dryRun = false, 'new-queue': newQueue = false } = values;
  return { name: 'import', ...common, file: expandHome(exactly(words, ['file']).file), dryRun, newQueue };
}

function filterWords(filter: readonly string[], timeZone: string | undefined): FilterWords {
  // An unset shell variable must not widen the filter.
  if (filter.some((word) => word.trim() === '')) throw new Error('The filter contains an empty argument.');
  return { filter, timeZone };
}

function duration(option: string, text: string): number {
  const parsedMs = durationMs(text.trim());
  if (parsedMs !== undefined) return parsedMs;
  throw new Error(`${option} must be a duration such as 30s, 5m, 2h or 1d, but got "${text}".`);
}

/** The text is stored as it was typed, so large numbers keep their digits. */
function jsonText(text: string): string {
  try {
    JSON.parse(text);
    return text.trim();
  } catch (error) {
    const problem = error instanceof Error ? error.message : String(error);
    throw new Error(`<payload> is not valid JSON: ${problem}. Quote it for the shell, as in '{"id":1}'.`);
  }
}

import {
  HoldfastError,
  type ImportReport,
  InvalidArgumentError,
  InvalidJobError,
  type JobStore,
  type NewJob,
  type QueueNameVerdict,
} from '@holdfast/contract';
import { checkNewJobs, optionsOf, readOptions, STORE_LIMITS } from '@holdfast/contract/internal';
import { type ImportSource, type InvalidLine, importLines, type ValidLine } from '../../job-files/import-lines.js';
import type { QueueRules } from '../../queue-settings/rules/queue-rules.js';
import { ruleReader } from '../../queue-settings/rules/rule-table.js';
import { checkQueueName, judgeQueueName } from '../checks/queue-names.js';
import { ImportWarnings } from './import-warnings.js';
import { ImportWriter } from './import-writer.js';
import { fitToCodec } from './line-payload.js';
import { type CheckedLine, isFinished, LineSelector, type SelectedLine } from './line-selector.js';

const ERRORS_MAX = 100;

export interface ImportOptions {
  /** Wall-clock time, for `runAt` and `expiresAt`. */
  readonly nowMs: number;
  /** Only checks the file. */
  readonly preview: boolean;
  /** Accepts a new queue whose name is a near miss of an existing one. */
  readonly allowSimilarQueues?: boolean;
  /** Puts every job into this queue, whichever its line names. */
  readonly queue?: string | undefined;
  /** Also imports the jobs that were completed or cancelled, so that they run again. */
  readonly includeFinished?: boolean;
  /** An additional check, such as the queue's schema. A `HoldfastError` that it throws is reported for that line. */
  readonly validate?: (job: NewJob) => Promise<void>;
  /** Stops the check, but not the writing. */
  readonly signal?: AbortSignal | undefined;
}

/** The result of checking a file. A preview returns its report, and an import makes its writes. */
interface ImportPlan {
  readonly report: ImportReport;
  /** By line number. The payloads are read again, because a file may not fit into memory. */
  readonly writes: Map<number, Pick<SelectedLine, 'key' | 'dedupe' | 'skipped'>>;
}

/**
 * Enqueues the jobs of a JSON Lines file as new jobs, in the order of the file. The whole file is checked first, and
 * one invalid line means that nothing is written. The jobs are stored in batches: if the store fails part of the way,
 * importing the file again adds the rest.
 */
export async function importJobs(store: JobStore, source: ImportSource, given: ImportOptions): Promise<ImportReport> {
  const options = readOptions(optionsOf('importJobs'), given, {
    nowMs: 'number',
    preview: 'flag',
    allowSimilarQueues: 'flag',
    queue: 'other',
    includeFinished: 'flag',
    validate: 'other',
    signal: 'other',
  });
  const { report, write } = await prepareImport(store, source, options);
  return write === undefined ? report : write();
}

/** Checks the file. @returns with `write`, which imports it, unless it is invalid or this is a preview */
export async function prepareImport(
  store: JobStore,
  source: ImportSource,
  options: ImportOptions,
): Promise<{ report: ImportReport; write?: () => Promise<ImportReport> }> {
  const { queue, allowSimilarQueues: allowNewQueue } = options;
  if (queue !== undefined) await checkQueueName(store, { queue, allowNewQueue });
  const plan = await planImport(store, source, options);
  const { report } = plan;
  if (report.status === 'invalid' || options.preview) return { report };
  return { report, write: () => writeJobs(store, source, options, plan) };
}

async function planImport(store: JobStore, source: ImportSource, options: ImportOptions): Promise<ImportPlan> {
  const known = (await store.queues()).map(({ name }) => name);
  const counts = { jobs: 0, created: 0, errorCount: 0 };
  const errors: { line: number; message: string }[] = [];
  const queues = new Map<string, number>();
  const verdicts = new Map<string, QueueNameVerdict>();
  const writes: ImportPlan['writes'] = new Map();
  const warnings = new ImportWarnings(known);
  const selector = new LineSelector(store, options);
  const judge = async (queue: string): Promise<QueueNameVerdict> =>
    verdicts.get(queue) ?? verdicts.getOrInsert(queue, await judgeQueueName(store, queue, known));
  for await (const line of selector.select(checkedLines(store, source, options, judge))) {
    if ('problem' in line) {
      if (counts.errorCount++ < ERRORS_MAX) errors.push({ line: line.line, message: line.problem });
      continue;
    }
    const { job, key, dedupe, skipped } = line;
    warnings.check(line);
    counts.jobs++;
    if (skipped === undefined) counts.created++;
    if (skipped === undefined || skipped === 'keyConflicts') writes.set(line.line, { key, dedupe, skipped });
    queues.set(job.queue, (queues.get(job.queue) ?? 0) + 1);
  }
  const misspelledQueues = [...verdicts].filter(([, { kind }]) => kind === 'misspelled').map(([queue]) => queue);
  const report: ImportReport = {
    ...(errors.length === 0 ? { status: 'preview', ...counts } : { status: 'invalid', ...counts, created: 0 }),
    ...selector.skips,
    queues: [...queues].map(([queue, jobs]) => ({ queue, jobs, isNew: !known.includes(queue) })),
    errors,
    ...(misspelledQueues.length > 0 && { misspelledQueues }),
    ...(warnings.list.length > 0 && { warnings: warnings.list }),
  };
  return { report, writes };
}

async function writeJobs(
  store: JobStore,
  source: ImportSource,
  { queue, nowMs }: ImportOptions,
  { report, writes }: ImportPlan,
): Promise<ImportReport> {
  const writer = new ImportWriter(store, nowMs);
  const rulesOf = ruleReader(store);
  for await (const line of importLines(source, queue)) {
    const planned = writes.get(line.line);
    if (planned === undefined) continue;
    if ('problem' in line || line.key !== planned.key) break;
    writes.delete(line.line);
    if (planned.skipped !== undefined) await writer.addReceipt(line);
    else await writer.add({ ...line, ...planned, job: await storedJob(line, await rulesOf(line.job.queue), nowMs) });
  }
  const [changed] = writes.keys();
  if (changed !== undefined) {
    const advice = 'Earlier lines may have been imported. Import the file again to add the rest.';
    throw new InvalidArgumentError('line', `Line ${changed} changed while the file was being imported. ${advice}`);
  }
  const written = await writer.finish();
  return {
    ...report,
    status: 'imported',
    created: written.created,
    duplicates: report.duplicates + written.duplicates,
    keyConflicts: report.keyConflicts + written.keyConflicts,
  };
}

/** Checks each line against the name and the rules of the queue that receives it. */
async function* checkedLines(
  store: JobStore,
  source: ImportSource,
  options: ImportOptions,
  judge: (queue: string) => Promise<QueueNameVerdict>,
): AsyncGenerator<CheckedLine | InvalidLine> {
  const rulesOf = ruleReader(store);
  for await (const line of importLines(source, options.queue)) {
    options.signal?.throwIfAborted();
    if ('problem' in line) {
      yield line;
      continue;
    }
    const verdict = await judge(line.job.queue);
    const isRejected = verdict.kind === 'invalid' || (verdict.kind === 'misspelled' && !options.allowSimilarQueues);
    const stored = isRejected ? verdict.detail : await storedJobOrProblem(line, await rulesOf(line.job.queue), options);
    if (typeof stored === 'string') yield { line: line.line, problem: stored };
    else yield { ...line, storedBytes: Buffer.byteLength(stored.payload) };
  }
}

async function storedJobOrProblem(
  line: ValidLine,
  rules: QueueRules,
  options: ImportOptions,
): Promise<NewJob | string> {
  // The history of a queue may predate its schema and its codec.
  if (isFinished(line) && !options.includeFinished) return line.job;
  try {
    const stored = await storedJob(line, rules, options.nowMs);
    checkNewJobs([stored]);
    rules.checkReadable(stored.payload);
    await options.validate?.(line.job);
    return stored;
  } catch (error) {
    if (error instanceof InvalidJobError) return `${error.field} ${error.problem}.`;
    if (error instanceof HoldfastError) return error.message;
    throw error;
  }
}

/** Applies the queue's rules to a line. A copy's expiry counts from its enqueue, so it gets the time left. */
function storedJob(line: ValidLine, rules: QueueRules, nowMs: number): Promise<NewJob> {
  const { expiresAtMs, retryUntilMs } = line;
  const { job, form } = fitToCodec(line, rules);
  const timeLeft = (atMs: number | undefined): number | undefined =>
    atMs === undefined || atMs <= nowMs ? undefined : Math.min(atMs - nowMs, STORE_LIMITS.delayMsMax);
  const expiresInMs = timeLeft(expiresAtMs);
  const retryInMs = timeLeft(retryUntilMs);
  const { expiresInMs: _, ...kept } = job.meta ?? {};
  const meta = retryInMs === undefined ? kept : { ...kept, expiresInMs: retryInMs };
  const copy = { ...job, ...(expiresInMs !== undefined && { expiresInMs }), ...(job.meta && { meta }) };
  return rules.apply(copy, form);
}

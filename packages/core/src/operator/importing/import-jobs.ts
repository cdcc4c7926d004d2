import {
  HoldfastError,
  type ImportReport,
  InvalidArgumentError,
  InvalidJobError,
  type JobStore,
  type NewJob,
} from '@holdfast/contract';
import { checkNewJobs, didYouMean, optionsOf, readOptions, STORE_LIMITS } from '@holdfast/contract/internal';
import { nearMiss } from '@holdfast/contract/internal/filter';
import { type ImportSource, importLines } from '../../job-files/import-lines.js';
import { ImportWriter } from '../../job-files/import-writer.js';
import type { QueueRules } from '../../queue-settings/rules/queue-rules.js';
import { ruleReader } from '../../queue-settings/rules/rule-table.js';
import { checkQueueName } from '../checks/queue-names.js';
import { ImportWarnings } from './import-warnings.js';
import { fitToCodec } from './line-payload.js';
import { LineSelector, type SelectedLine } from './line-selector.js';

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
  const payloadSizes = new Set<number>();
  const report = await checkFile(store, source, options, payloadSizes);
  if (report.status === 'invalid' || options.preview) return { report };
  return { report, write: () => writeJobs(store, source, options, report, payloadSizes) };
}

async function writeJobs(
  store: JobStore,
  source: ImportSource,
  options: ImportOptions,
  checked: ImportReport,
  payloadSizes: Set<number>,
): Promise<ImportReport> {
  const queues = checked.queues.filter(({ isNew }) => !isNew).map(({ queue }) => queue);
  const writer = await ImportWriter.open(store, { queues, payloadSizes }, options.nowMs);
  const selector = new LineSelector(store, options);
  const rulesOf = ruleReader(store);
  for await (const line of selector.select(importLines(source, options.queue))) {
    if ('problem' in line)
      throw new InvalidArgumentError('line', `Line ${line.line} changed while the file was being imported.`);
    if (line.skipped === 'keyConflicts') await writer.addReceipt(line);
    if (line.skipped !== undefined) continue;
    await writer.add({ ...line, job: await storedJob(line, await rulesOf(line.job.queue), options.nowMs) });
  }
  const { created, duplicates } = await writer.finish();
  const { skips } = selector;
  return { ...checked, ...skips, status: 'imported', created, duplicates: skips.duplicates + duplicates };
}

/** @param payloadSizes receives the sizes that the payload of an earlier copy can have */
async function checkFile(
  store: JobStore,
  source: ImportSource,
  options: ImportOptions,
  payloadSizes: Set<number>,
): Promise<ImportReport> {
  const known = (await store.queues()).map(({ name }) => name);
  const counts = { jobs: 0, created: 0, errorCount: 0 };
  const errors: { line: number; message: string }[] = [];
  const reject = (line: number, message: string): void => {
    if (counts.errorCount++ < ERRORS_MAX) errors.push({ line, message });
  };
  const queues = new Map<string, number>();
  const warnings = new ImportWarnings(known);
  const selector = new LineSelector(store, options);
  const rulesOf = ruleReader(store);
  for await (const line of selector.select(importLines(source, options.queue))) {
    if ('problem' in line) {
      reject(line.line, line.problem);
      continue;
    }
    const { queue, payload } = line.job;
    const similarTo = queues.has(queue) || options.queue !== undefined ? [] : known;
    const checked = await storedJobOrProblem(line, await rulesOf(queue), similarTo, options);
    if (typeof checked === 'string') {
      reject(line.line, checked);
      continue;
    }
    payloadSizes.add(Buffer.byteLength(checked.payload)).add(Buffer.byteLength(payload));
    warnings.check(line);
    counts.jobs++;
    if (line.skipped === undefined) counts.created++;
    queues.set(queue, (queues.get(queue) ?? 0) + 1);
  }
  return {
    ...(errors.length === 0 ? { status: 'preview', ...counts } : { status: 'invalid', ...counts, created: 0 }),
    ...selector.skips,
    queues: [...queues].map(([queue, jobs]) => ({ queue, jobs, isNew: !known.includes(queue) })),
    errors,
    ...(warnings.list.length > 0 && { warnings: warnings.list }),
  };
}

async function storedJobOrProblem(
  line: SelectedLine,
  rules: QueueRules,
  queues: readonly string[],
  options: ImportOptions,
): Promise<NewJob | string> {
  const { job } = line;
  const similar = options.allowSimilarQueues ? undefined : nearMiss(job.queue, queues);
  if (similar !== undefined) return `Unknown queue ${JSON.stringify(job.queue)}. ${didYouMean(job.queue, similar)}`;
  // The history of a queue may predate its schema and its codec.
  if (line.skipped === 'finished') return job;
  try {
    const stored = await storedJob(line, rules, options.nowMs);
    checkNewJobs([stored]);
    rules.checkReadable(stored.payload);
    await options.validate?.(job);
    return stored;
  } catch (error) {
    if (error instanceof InvalidJobError) return `${error.field} ${error.problem}.`;
    if (error instanceof HoldfastError) return error.message;
    throw error;
  }
}

/** Applies the queue's rules to a line. A copy's expiry counts from its enqueue, so it gets the time left. */
function storedJob(line: SelectedLine, rules: QueueRules, nowMs: number): Promise<NewJob> {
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

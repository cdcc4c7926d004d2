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
import { hasSameContent } from '../../job-files/content-hash.js';
import { type ImportSource, importLines, type ValidLine } from '../../job-files/import-lines.js';
import { ImportWriter } from '../../job-files/import-writer.js';
import type { QueueRules } from '../../queue-settings/rules/queue-rules.js';
import { ruleReader } from '../../queue-settings/rules/rule-table.js';
import { ImportWarnings } from './import-warnings.js';

const ERRORS_MAX = 100;

export interface ImportOptions {
  /** Wall-clock time, for `runAt` and `expiresAt`. */
  readonly nowMs: number;
  /** Only checks the file. */
  readonly preview: boolean;
  /** Accepts a new queue whose name is a near miss of an existing one. */
  readonly allowSimilarQueues?: boolean;
  /** Gives each job its `businessKey`, and skips it if another job holds that key. */
  readonly keepKeys?: boolean;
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
    keepKeys: 'flag',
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
  const writer = await ImportWriter.open(store, { queues, payloadSizes }, options);
  const rulesOf = ruleReader(store);
  for await (const line of importLines(source)) {
    if ('problem' in line)
      throw new InvalidArgumentError('line', `Line ${line.line} changed while the file was being imported.`);
    if ((await skipReason(store, line, options.nowMs)) !== undefined) continue;
    await writer.add({ ...line, job: await storedJob(line, await rulesOf(line.job.queue), options.nowMs) });
  }
  const { created, duplicates } = await writer.finish();
  return { ...checked, status: 'imported', created, duplicates: checked.duplicates + duplicates };
}

/** @param payloadSizes receives the size of each payload */
async function checkFile(
  store: JobStore,
  source: ImportSource,
  options: ImportOptions,
  payloadSizes: Set<number>,
): Promise<ImportReport> {
  const known = (await store.queues()).map(({ name }) => name);
  const counts = {
    jobs: 0,
    finished: 0,
    created: 0,
    duplicates: 0,
    expired: 0,
    dependants: 0,
    withSteps: 0,
    errorCount: 0,
  };
  const errors: { line: number; message: string }[] = [];
  const queues = new Map<string, number>();
  const warnings = new ImportWarnings();
  const rulesOf = ruleReader(store);
  for await (const line of importLines(source)) {
    const checked =
      'problem' in line
        ? line.problem
        : await storedJobOrProblem(
            line,
            await rulesOf(line.job.queue),
            queues.has(line.job.queue) ? [] : known,
            options,
          );
    if (typeof checked === 'string' && counts.errorCount++ < ERRORS_MAX)
      errors.push({ line: line.line, message: checked });
    if (typeof checked === 'string' || 'problem' in line) continue;
    const skipped = await skipReason(store, line, options.nowMs);
    payloadSizes.add(Buffer.byteLength(checked.payload));
    warnings.checkNames(line);
    if (skipped === undefined) warnings.imported(line, options.keepKeys === true);
    else if (skipped === 'dependants' || skipped === 'withSteps') warnings.leftOut(line);
    counts.jobs++;
    counts[skipped ?? 'created']++;
    if (skipped === undefined && (line.state === 'completed' || line.state === 'cancelled')) counts.finished++;
    queues.set(line.job.queue, (queues.get(line.job.queue) ?? 0) + 1);
  }
  const warned = await warnings.list(store);
  return {
    ...(errors.length === 0 ? { status: 'preview', ...counts } : { status: 'invalid', ...counts, created: 0 }),
    queues: [...queues].map(([queue, jobs]) => ({ queue, jobs, isNew: !known.includes(queue) })),
    errors,
    ...(warned.length > 0 && { warnings: warned }),
  };
}

async function storedJobOrProblem(
  line: ValidLine,
  rules: QueueRules,
  queues: readonly string[],
  options: ImportOptions,
): Promise<NewJob | string> {
  const { job } = line;
  const similar = options.allowSimilarQueues ? undefined : nearMiss(job.queue, queues);
  if (similar !== undefined) return `Unknown queue ${JSON.stringify(job.queue)}. ${didYouMean(job.queue, similar)}`;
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
function storedJob(
  { job, expiresAtMs, retryUntilMs, payloadForm }: ValidLine,
  rules: QueueRules,
  nowMs: number,
): Promise<NewJob> {
  const timeLeft = (atMs: number | undefined): number | undefined =>
    atMs === undefined || atMs <= nowMs ? undefined : Math.min(atMs - nowMs, STORE_LIMITS.delayMsMax);
  const expiresInMs = timeLeft(expiresAtMs);
  const retryInMs = timeLeft(retryUntilMs);
  const { expiresInMs: _, ...kept } = job.meta ?? {};
  const meta = retryInMs === undefined ? kept : { ...kept, expiresInMs: retryInMs };
  const copy = { ...job, ...(expiresInMs !== undefined && { expiresInMs }), ...(job.meta && { meta }) };
  return rules.apply(copy, payloadForm);
}

async function skipReason(
  store: JobStore,
  { job, id, expiresAtMs, hasDependencies, hasSteps }: ValidLine,
  nowMs: number,
): Promise<'duplicates' | 'expired' | 'dependants' | 'withSteps' | undefined> {
  const original = id === undefined ? undefined : await store.job(id);
  if (original !== undefined && hasSameContent(original, job)) return 'duplicates';
  if (hasSteps) return 'withSteps';
  if (hasDependencies) return 'dependants';
  return expiresAtMs !== undefined && expiresAtMs <= Math.max(nowMs, job.runAtMs ?? 0) ? 'expired' : undefined;
}

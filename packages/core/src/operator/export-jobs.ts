import type { JobDetail, JobFilter, JobId, JobStore } from '@holdfast/contract';
import { checkOptions, DEFAULT_BACKOFF, levelOf, optionsOf, WARN_OF_OTHERS } from '@holdfast/contract/internal';
import { isJson } from '../codecs/payload-checks.js';
import { hasSameContent } from '../job-files/content-hash.js';
import { CSV_HEADER, csvRecord } from '../job-files/csv.js';
import { exportedJob } from '../job-files/job-line.js';
import { type JobToExport, jobsWithSteps } from '../job-files/jobs-with-steps.js';
import { matchingJobs } from '../job-files/matching-jobs.js';
import { printable } from '../job-files/printable.js';
import type { QueueRules } from '../queue-settings/rules/queue-rules.js';
import { type RuleReader, ruleReader } from '../queue-settings/rules/rule-table.js';

export type ExportFormat = 'jsonl' | 'csv';

export interface ExportOptions {
  readonly format: ExportFormat;
  /** Hides secrets. A job whose payload or headers it changes is marked as redacted. */
  readonly redact?: (job: JobDetail) => JobDetail;
  /** Identifies the jobs that an import must skip. Without it, only suspended and failed jobs are recognized. */
  readonly dependencies?: { isDependant(job: JobDetail): Promise<boolean> };
  /** Stops the search for matching jobs. */
  readonly signal?: AbortSignal;
}

/**
 * Finds the jobs that match, then yields the file a record at a time, at the reader's pace. Only the ids and one batch
 * are held in memory. Jobs come oldest first, so an import keeps their order. One that is deleted or leaves the
 * filter's state before its turn is left out.
 *
 * @throws What `browse` throws, before the first record.
 */
export async function exportJobs(
  store: JobStore,
  filter: JobFilter,
  options: ExportOptions,
): Promise<AsyncIterable<string>> {
  checkOptions(optionsOf('exportJobs'), options, ['format', 'redact', 'dependencies', 'signal'], WARN_OF_OTHERS);
  const jobs = jobsWithSteps(store, await oldestFirst(store, filter, options.signal));
  return records(jobs, ruleReader(store), filter, options);
}

/**
 * A job that was replaced keeps its place in lists, but has moved to the back of its group. Only such jobs are placed
 * by their enqueue time, so that a clock that was set back does not reorder the others.
 */
async function oldestFirst(store: JobStore, filter: JobFilter, signal: AbortSignal | undefined): Promise<JobId[]> {
  const jobs: { readonly id: JobId; readonly atMs: number }[] = [];
  let earliestMs = Number.POSITIVE_INFINITY;
  for await (const { id, group, enqueuedAtMs } of matchingJobs(store, filter, signal)) {
    earliestMs = Math.min(earliestMs, enqueuedAtMs);
    const hasMoved = group !== undefined && enqueuedAtMs > earliestMs && (await store.job(id))?.dedupeKey !== undefined;
    jobs.push({ id, atMs: hasMoved ? enqueuedAtMs : earliestMs });
  }
  jobs.reverse().sort((one, other) => one.atMs - other.atMs);
  return jobs.map(({ id }) => id);
}

async function* records(
  jobs: AsyncIterable<JobToExport>,
  rulesOf: RuleReader,
  { state }: JobFilter,
  { format, redact, dependencies }: ExportOptions,
): AsyncGenerator<string> {
  if (format === 'csv') yield CSV_HEADER;
  for await (const { job, hasSteps } of jobs) {
    if (state !== undefined && job.state !== state) continue;
    // A copy, because `redact` may change its argument.
    const shown = redact?.(structuredClone(job)) ?? job;
    if (format === 'csv') yield csvRecord(shown);
    else yield jsonLine({ job, hasSteps }, shown, await rulesOf(job.queue), await dependencies?.isDependant(job));
  }
}

/** A store omits the built-in backoff, for which an import would substitute the default of the job's queue. */
function withBackoff(job: JobDetail, { defaults }: QueueRules): JobDetail {
  const wasSet = (levelOf(job, 'backoff') ?? 'builtIn') !== 'builtIn';
  const isNeeded = job.backoff === undefined && (wasSet || defaults?.backoff !== undefined);
  return isNeeded ? { ...job, backoff: DEFAULT_BACKOFF } : job;
}

function jsonLine(
  { job: stored, hasSteps }: JobToExport,
  shown: JobDetail,
  rules: QueueRules,
  isDependant = false,
): string {
  const isRedacted = shown !== stored && !hasSameContent(shown, stored);
  // A process without the codec could not tell such a payload from plain JSON, which the queue must not receive.
  const isEncoded = rules.profile?.format === 'custom' && !rules.profile.allowPlainJson && isJson(stored.payload);
  const hasKey = stored.hasBusinessKey && shown.dedupeKey === stored.dedupeKey;
  const fields = {
    ...exportedJob(withBackoff(shown, rules), isRedacted, isDependant),
    ...(isEncoded && { encoded: true }),
    ...(hasSteps && { hasSteps }),
    ...(hasKey && { businessKey: stored.dedupeKey }),
  };
  return `${printable(JSON.stringify(fields))}\n`;
}

import type { JobDetail, JobFilter, JobId, JobStore } from '@holdfast/contract';
import { checkOptions, DEFAULT_BACKOFF, levelOf, optionsOf, WARN_OF_OTHERS } from '@holdfast/contract/internal';
import { isJson } from '../codecs/payload-checks.js';
import { hasSameContent } from '../job-files/content-hash.js';
import { CSV_HEADER, csvRecord } from '../job-files/csv.js';
import { isImportKey } from '../job-files/import-lines.js';
import { CUSTOM_PREFIX, exportedJob, type HeldKey, type JobLineFields } from '../job-files/job-line.js';
import { type JobToExport, jobsWithSteps } from '../job-files/jobs-with-steps.js';
import { matchingJobs } from '../job-files/matching-jobs.js';
import { printable } from '../job-files/printable.js';
import type { QueueRules } from '../queue-settings/rules/queue-rules.js';
import { ruleReader } from '../queue-settings/rules/rule-table.js';
import { readAhead } from '../runtime/read-ahead.js';
import { orderReader } from './importing/group-order.js';

export type ExportFormat = 'jsonl' | 'csv';

export interface ExportOptions {
  readonly format: ExportFormat;
  /** Hides secrets. A job whose payload, headers or dedupe key it changes is marked as redacted. */
  readonly redact?: (job: JobDetail) => JobDetail;
  /** Identifies the jobs that an import must skip. Without it, only suspended and failed jobs are recognized. */
  readonly dependencies?: { isDependant(job: JobDetail): Promise<boolean> };
  /** The ids of jobs to leave out. */
  readonly except?: readonly JobId[] | undefined;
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
  checkOptions(
    optionsOf('exportJobs'),
    options,
    ['format', 'redact', 'dependencies', 'except', 'signal'],
    WARN_OF_OTHERS,
  );
  const excluded = new Set(options.except);
  const ids = (await oldestFirst(store, filter, options.signal)).filter((id) => !excluded.has(id));
  return records(store, jobsWithSteps(store, ids), filter, options);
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
  store: JobStore,
  jobs: AsyncIterable<JobToExport>,
  { state }: JobFilter,
  { format, redact, dependencies }: ExportOptions,
): AsyncGenerator<string> {
  const [rulesOf, isOrdered] = [ruleReader(store), orderReader(store)];
  const withKey = async (one: JobToExport) => ({
    ...one,
    dedupe: format === 'csv' ? undefined : await heldKey(store, one.job),
  });
  if (format === 'csv') yield CSV_HEADER;
  for await (const { job, hasSteps, dedupe } of readAhead(jobs, withKey)) {
    if (state !== undefined && job.state !== state) continue;
    // A copy, because `redact` may change its argument.
    const shown = redact?.(structuredClone(job)) ?? job;
    if (format === 'csv') {
      yield csvRecord(shown);
      continue;
    }
    const rules = await rulesOf(job.queue);
    const isKeyHidden = dedupe !== undefined && shown.dedupeKey !== dedupe.key;
    const isRedacted = isKeyHidden || (shown !== job && !hasSameContent(shown, job));
    const fields: JobLineFields = {
      ...exportedJob(withBackoff(shown, rules), isRedacted, await dependencies?.isDependant(job)),
      ...codecFields(job, rules),
      ...(hasSteps && { hasSteps }),
      ...(job.group !== undefined && { ordered: (await isOrdered(job.queue, job.state)) ?? false }),
      ...(dedupe && !isKeyHidden && { dedupe }),
    };
    yield `${printable(JSON.stringify(fields))}\n`;
  }
}

/** Of a running job and its successor with the same key, only one gets it, so that both are imported. */
async function heldKey(
  store: JobStore,
  { id, queue, dedupeKey: key, hasBusinessKey }: JobDetail,
): Promise<HeldKey | undefined> {
  if (key === undefined || isImportKey(key)) return undefined;
  if (hasBusinessKey) return { key, until: 'deleted' };
  return (await store.keyHolder(queue, key)) === id ? { key } : undefined;
}

/** A store omits the built-in backoff, for which an import would substitute the default of the job's queue. */
function withBackoff(job: JobDetail, { defaults }: QueueRules): JobDetail {
  const wasSet = (levelOf(job, 'backoff') ?? 'builtIn') !== 'builtIn';
  const isNeeded = job.backoff === undefined && (wasSet || defaults?.backoff !== undefined);
  return isNeeded ? { ...job, backoff: DEFAULT_BACKOFF } : job;
}

function codecFields({ payload, meta }: JobDetail, { profile }: QueueRules): Pick<JobLineFields, 'codec' | 'encoded'> {
  if (meta?.codec === 'rich') return { codec: 'rich' };
  // What is not JSON has come from a gateway, or from a codec that was not published.
  if (profile === undefined || profile.format === 'json') return isJson(payload) ? { codec: 'json' } : {};
  if (profile.format !== 'custom') return { codec: profile.format };
  const codec = profile.id === undefined ? 'custom' : CUSTOM_PREFIX + profile.id;
  // A process without the codec could not tell such a payload from plain JSON, which the queue must not receive.
  return { codec, ...(!profile.allowPlainJson && isJson(payload) && { encoded: true }) };
}

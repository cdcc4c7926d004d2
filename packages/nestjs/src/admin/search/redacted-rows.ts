import type { JobDetail, JobFilter, JobRow, JobStore, JobsResponse } from '@holdfast/contract';
import { TextSearch } from '@holdfast/contract/rules';
import { Inject, Injectable } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';
import { REDACTED } from '../redaction/redact-json.js';
import { Redaction } from '../redaction/redaction.js';

const PREVIEW_LENGTH_MAX = 200;
/** A payload must be redacted in full before it is truncated, which is too slow for a page of large payloads. */
const PREVIEWED_BYTES_MAX = 64 * 1024;

/** Applies redaction to list rows, both to what they show and to the text that a search can match. */
@Injectable()
export class RedactedRows {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #options: HoldfastAdminOptions;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    redaction: Redaction,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
  ) {
    this.#store = store;
    this.#redaction = redaction;
    this.#options = options;
  }

  /** Whether the store may match a job against this filter by a value that is redacted. */
  mayMatchHidden({ text, errorText }: JobFilter): boolean {
    const { redact, redactByDefault = true, redactPaths = [] } = this.#options;
    return (text ?? errorText) !== undefined && (redactByDefault || redactPaths.length > 0 || redact !== undefined);
  }

  /** Whether a row that the store found still matches the texts of the filter once it is redacted. */
  async matches(row: JobRow, filter: JobFilter): Promise<boolean> {
    if (containsTexts(this.#fromRow(row) ?? { ...this.#redaction.row(row), payload: '' }, filter)) return true;
    // A row has only the first line of its error.
    const hasAllTexts = this.#isSelfContained(row) && row.lastError === undefined;
    const job = hasAllTexts ? undefined : await this.#fromStore(row);
    if (job?.lastError === undefined) return job !== undefined && containsTexts(job, filter);
    const lastError = job.attemptLog.findLast(({ error }) => error !== undefined)?.error ?? job.lastError;
    return containsTexts({ ...job, lastError }, filter);
  }

  /** A row as it is sent: without its payload, and with a preview of it if requested. */
  async shown(row: JobRow, withPreview: boolean): Promise<JobsResponse['rows'][number]> {
    const { payload: _payload, ...shown } = this.#redaction.row(row);
    if (!withPreview || row.payloadBytes > PREVIEWED_BYTES_MAX) return shown;
    const isUnreadable = row.payload === undefined && this.#store.capabilities.listsPayloads === true;
    const payload = isUnreadable ? undefined : (this.#fromRow(row) ?? (await this.#fromStore(row)))?.payload;
    return typeof payload === 'string' ? { ...shown, payloadPreview: previewOf(payload) } : shown;
  }

  /** The application's `redact` function needs the whole job. */
  #isSelfContained(row: JobRow): row is JobRow & Pick<JobDetail, 'payload'> {
    return row.payload !== undefined && this.#options.redact === undefined;
  }

  #fromRow(row: JobRow): JobDetail | undefined {
    return this.#isSelfContained(row) ? this.#redaction.job({ ...row, attemptLog: [], acts: [] }).job : undefined;
  }

  async #fromStore({ id }: JobRow): Promise<JobDetail | undefined> {
    const job = await this.#store.job(id);
    try {
      return job && this.#redaction.job(job).job;
    } catch {
      // The application's `redact` threw, so nothing of this job may be shown. Its detail page reports the error.
      return undefined;
    }
  }
}

function containsTexts(job: Pick<JobDetail, 'name' | 'payload' | 'lastError'>, filter: JobFilter): boolean {
  const lastError = job.lastError && { ...job.lastError, message: withoutMarkers(job.lastError.message) };
  const payload = typeof job.payload === 'string' ? withoutMarkers(job.payload) : job.payload;
  return (
    (filter.errorText === undefined || new TextSearch(filter.errorText).inError(lastError)) &&
    (filter.text === undefined || new TextSearch(filter.text).inJob({ name: job.name, payload, lastError }))
  );
}

/** Otherwise a search for "red" would reveal which secrets contain it. */
function withoutMarkers(text: string): string {
  return text.replaceAll(REDACTED, '\0');
}

function previewOf(payload: string): string {
  const line = payload.replaceAll(/[\r\n]\s*/g, ' ');
  if (line.length <= PREVIEW_LENGTH_MAX) return line;
  return `${line.slice(0, PREVIEW_LENGTH_MAX).replace(/[\ud800-\udbff]$/, '')}…`;
}

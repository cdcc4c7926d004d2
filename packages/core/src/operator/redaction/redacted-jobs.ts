import type {
  FlowDetail,
  GroupPage,
  GroupRow,
  GroupsRequest,
  JobDetail,
  JobFilter,
  JobId,
  JobRow,
  JobStore,
  JobsResponse,
  LastAttempt,
  LeaseRow,
  LimitReason,
  RecentError,
} from '@holdfast/contract';
import { errorSummary, STORE_LIMITS } from '@holdfast/contract/internal';
import { type RuleReader, ruleReader } from '../../queue-settings/rules/rule-table.js';
import { LruMap } from '../../runtime/lru-map.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { exampleJob } from './example-job.js';
import { HIDDEN_LENGTH_MIN, HiddenValues } from './hidden-values.js';
import { payloadValues } from './payload-values.js';
import { REDACTED, scalarsOfJson } from './redact-json.js';
import type { Redaction } from './redaction.js';

const { pageRowsMax } = STORE_LIMITS;
const PREVIEW_LENGTH_MAX = 200;
/** A payload must be redacted in full before it is truncated, which is too slow for a page of large payloads. */
export const PREVIEWED_BYTES_MAX = 64 * 1024;
const CACHED_ERRORS_MAX = 2000;
const CACHED_VALUES_LENGTH_MAX = 256 * 1024;
const HIDDEN_ERROR = { class: REDACTED, message: REDACTED };

type ListedError = NonNullable<JobRow['lastError']>;
type ShownRow = JobsResponse['rows'][number];

/**
 * Redacts the parts of jobs that appear outside a job's own page. With a `redact` function, each part is taken from the
 * whole redacted job, and is hidden if that job is gone or the function throws.
 */
export class RedactedJobs {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  /** By job id and stored message. Dashboards poll their lists, and reading a job also reads its payload. */
  readonly #messages = new Map<string, string>();
  readonly #hidden = new LruMap<string, HiddenValues>(CACHED_VALUES_LENGTH_MAX);

  constructor(store: JobStore, redaction: Redaction) {
    this.#store = store;
    this.#redaction = redaction;
  }

  rows(rows: readonly (JobRow & LastAttempt)[], withPreview: boolean, filter: JobFilter = {}): Promise<ShownRow[]> {
    const rulesOf = ruleReader(this.#store);
    return mapInBatches(rows, async ({ progress, ...row }) => ({
      ...(await this.row(row, withPreview, filter, rulesOf)),
      ...(await this.#progress(row, row.lease?.leasedAtMs ?? row.updatedAtMs, progress)),
    }));
  }

  /** A row as it is sent: without its payload, and with a preview of it if requested. */
  async row(row: JobRow, withPreview = false, filter: JobFilter = {}, rulesOf?: RuleReader): Promise<ShownRow> {
    const { payload, lastError, group, ...rest } = row;
    const isUnreadable = payload === undefined;
    const hasPreview = withPreview && !isUnreadable && row.payloadBytes <= PREVIEWED_BYTES_MAX;
    if (!hasPreview && lastError === undefined && group === undefined) return rest;
    const job =
      this.#redaction.needsWholeJob || (hasPreview && payload === undefined)
        ? await this.#read(row.id, row)
        : this.#redaction.tryJob({ ...row, payload: (hasPreview && payload) || '', attemptLog: [], acts: [] });
    const error = this.#redaction.needsWholeJob ? job?.lastError : lastError && (await this.error(row.id, lastError));
    return {
      ...rest,
      ...(lastError && { lastError: error ?? HIDDEN_ERROR }),
      ...(group !== undefined && { group: job?.group ?? REDACTED }),
      ...(hasPreview &&
        typeof job?.payload === 'string' && {
          payloadPreview: previewOf(job.payload),
          payloadValues: payloadValues(job.payload, filter, await isRich(row.queue, job.payload, rulesOf)),
        }),
    };
  }

  /** Whether an edited payload still has a placeholder that stands for a hidden value of the job. */
  hasPlaceholder(job: JobDetail, edited: string): boolean {
    return edited.includes(REDACTED) && this.#redaction.tryJob(job)?.payload !== job.payload;
  }

  leases(leases: readonly LeaseRow[]): Promise<LeaseRow[]> {
    return mapInBatches(leases, async ({ progress, ...lease }) => ({
      ...lease,
      ...(await this.#progress(lease, lease.leasedAtMs, progress)),
    }));
  }

  /** @param atMs identifies the attempt, during which the job's payload cannot change */
  async #progress(
    { id }: { readonly id: JobId },
    atMs: number,
    progress: string | undefined,
  ): Promise<Pick<LastAttempt, 'progress'>> {
    if (progress === undefined) return {};
    const shown = this.#redaction.needsWholeJob
      ? await this.#read(id, { progress })
      : this.#redaction.progress(
          { progress },
          mayQuote(progress) ? await this.#hiddenValues(id, atMs) : HiddenValues.NONE,
        );
    return shown?.progress === undefined ? {} : { progress: shown.progress };
  }

  async #hiddenValues(id: JobId, atMs: number): Promise<HiddenValues> {
    if (!this.#redaction.hidesAnything) return HiddenValues.NONE;
    const key = `${this.#redaction.version} ${id} ${atMs}`;
    const hidden = this.#hidden.get(key) ?? this.#redaction.hiddenValues(await this.#store.job(id));
    this.#hidden.set(
      key,
      hidden,
      hidden.values.reduce((length, { text }) => length + text.length, key.length),
    );
    return hidden;
  }

  async flow(flow: FlowDetail): Promise<FlowDetail> {
    const members = await mapInBatches(flow.members, async (member) =>
      member.error ? { ...member, error: await this.#lastError(member.jobId, member.error) } : member,
    );
    return { ...flow, members };
  }

  recentErrors(errors: readonly RecentError[]): Promise<RecentError[]> {
    return mapInBatches(errors, async (recent) => {
      const lastError = { class: recent.errorClass, message: recent.message };
      const error = await this.#lastError(recent.jobId, lastError, { lastError });
      return { ...recent, errorClass: error.class, message: error.message };
    });
  }

  /** Leaves out the groups whose keys are hidden, because an action on a group needs its key. */
  async groups<Row extends GroupRow>(
    request: GroupsRequest,
    list: (request: GroupsRequest) => Promise<GroupPage<Row>>,
  ): Promise<GroupPage<Row>> {
    if (!this.#redaction.needsWholeJob) return list(request);
    const { prefix, ...unfiltered } = request;
    const { queue, limit } = request;
    // Listings have no cursor, so hidden groups can be replaced only from the longest page.
    const largest = await list({ ...unfiltered, limit: pageRowsMax });
    if (prefix === undefined) return { ...largest, groups: await this.#visibleGroups(queue, largest.groups, limit) };
    const matching = await list({ ...request, limit: pageRowsMax });
    const groups = await this.#visibleGroups(queue, matching.groups, pageRowsMax);
    // The total of `matching` would reveal that hidden keys have the prefix.
    const relation = largest.total.value > pageRowsMax ? 'atLeast' : 'exact';
    return { groups: groups.slice(0, limit), total: { value: groups.length, relation } };
  }

  async #visibleGroups<Row extends GroupRow>(queue: string, rows: readonly Row[], limit: number): Promise<Row[]> {
    const unread = [...rows];
    const visible: Row[] = [];
    while (unread.length > 0 && visible.length < limit) {
      const batch = unread.splice(0, limit - visible.length);
      const keys = await mapInBatches(batch, (row) => this.groupKey(queue, row));
      visible.push(...batch.filter(({ group }, index) => group === keys[index]));
    }
    return visible;
  }

  async groupKey(queue: string, { group, head }: GroupRow): Promise<string> {
    if (!this.#redaction.needsWholeJob) return group;
    const job = head
      ? await this.#read(head.id)
      : this.#redaction.tryJob(exampleJob({ queue, group, name: '', payload: '{}' }, 0));
    return job?.group ?? REDACTED;
  }

  /** The limits that hold a job, with the group key that the redacted job shows. */
  limitReasons(reasons: readonly LimitReason[], { group = REDACTED }: JobDetail): LimitReason[] {
    return reasons.map((reason) =>
      'group' in reason.scope ? { ...reason, scope: { ...reason.scope, group } } : reason,
    );
  }

  /** Redacts an error of a job or of its step. The job is read because the error may quote a secret of its payload. */
  async error(id: JobId, error: ListedError): Promise<ListedError> {
    if (!this.#redaction.hidesAnything) return error;
    const redact = async (): Promise<ListedError> => this.#redaction.stepError(await this.#store.job(id), error);
    if (this.#redaction.needsWholeJob) return redact();
    const key = `${this.#redaction.version} ${id} ${error.message}`;
    const message = this.#messages.get(key) ?? (await redact()).message;
    if (this.#messages.size >= CACHED_ERRORS_MAX) this.#messages.clear();
    this.#messages.set(key, message);
    return { class: error.class, message };
  }

  /** Like `error`, in the one line that a list shows. */
  async errorLine(id: JobId, error: ListedError): Promise<ListedError> {
    const shown = await this.error(id, error);
    return { ...shown, message: errorSummary(shown.message) };
  }

  async #lastError(id: JobId, error: ListedError, listed?: Partial<JobDetail>): Promise<ListedError> {
    if (!this.#redaction.needsWholeJob) return this.errorLine(id, error);
    return (await this.#read(id, listed))?.lastError ?? HIDDEN_ERROR;
  }

  /** @param listed fields as they were listed, in case the job has changed since */
  async #read(id: JobId, listed: Partial<JobDetail> = {}): Promise<JobDetail | undefined> {
    const job = await this.#store.job(id);
    return job && this.#redaction.tryJob({ ...job, ...listed });
  }
}

/** The output of `richCodec` is a JSON array, so only the queue's codec distinguishes it from an ordinary one. */
async function isRich(queue: string, payload: string, rulesOf: RuleReader | undefined): Promise<boolean> {
  return payload.startsWith('[') && (await rulesOf?.(queue))?.profile?.format === 'rich';
}

/** Most progress is a percentage, which does not justify reading the job. */
function mayQuote(progress: string): boolean {
  const { keys, values } = scalarsOfJson(progress);
  return [...keys, ...values.map(({ text }) => text)].some((text) => text.length >= HIDDEN_LENGTH_MIN);
}

function previewOf(payload: string): string {
  const line = payload.replaceAll(/[\r\n]\s*/g, ' ');
  if (line.length <= PREVIEW_LENGTH_MAX) return line;
  return `${line.slice(0, PREVIEW_LENGTH_MAX).replace(/[\ud800-\udbff]$/, '')}…`;
}

import type {
  JobDetail,
  JobError,
  JobFilter,
  JobRow,
  JobState,
  JobStore,
  Page,
  PageRequest,
  SelectionPlan,
} from '@holdfast/contract';
import {
  matchesRelations,
  payloadHas,
  relationIn,
  STORE_LIMITS,
  storeView,
  TextSearch,
} from '@holdfast/contract/internal';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { PREVIEWED_BYTES_MAX } from './redacted-jobs.js';
import type { Redaction } from './redaction.js';
import { searchableError, searchableText } from './searchable-text.js';

const { pageRowsMax, pageScanDefault, planQueuesMax } = STORE_LIMITS;
const PLAN_SAMPLES_MAX = 5;

/** The store, except that `browse` and `plan` ignore matches in hidden values. */
export function withRedactedSearch(store: JobStore, redaction: Redaction): JobStore {
  const search = new RedactedSearch(store, redaction);
  return storeView(store, {
    browse: (filter, page) => search.browse(filter, page),
    async plan(jobs, options) {
      if ('ids' in jobs || !mayMatchHidden(redaction, jobs.all)) return store.plan(jobs, options);
      const { asOf } = await store.plan(jobs, { scanMax: 1 });
      return { asOf, ...(await countListed(search.browse.bind(search), jobs.all, options?.scanMax)) };
    },
  });
}

/** Whether the store may match a job against this filter by a value that is redacted. */
function mayMatchHidden(redaction: Redaction, filter: JobFilter): boolean {
  // Any field may quote a value that is hidden in another.
  return (filter.payload !== undefined && redaction.hidesAnything) || mayProbeHidden(redaction, filter);
}

/** Whether the time that a search takes could reveal hidden values. A field must equal the whole of a guess. */
export function mayProbeHidden(redaction: Redaction, filter: JobFilter): boolean {
  const { text, errorText, errorClass, group, schedule, worker, key, payload } = filter;
  if (payload && [payload.path, payload.value].some((part) => redaction.content(part) !== part)) return true;
  if (schedule !== undefined && redaction.hidesSchedule(schedule)) return true;
  if ((text ?? errorText) !== undefined) return redaction.hidesAnything;
  return (errorClass ?? group ?? worker ?? key) !== undefined && redaction.needsWholeJob;
}

/** Searches whose hits are checked again after redaction, so that a hidden value never decides a result. */
class RedactedSearch {
  readonly #store: JobStore;
  readonly #redaction: Redaction;

  constructor(store: JobStore, redaction: Redaction) {
    this.#store = store;
    this.#redaction = redaction;
  }

  /**
   * A page ends at its last visible row or where the scan budget ends, never at a hidden hit. Otherwise the cursor
   * and the number of scanned jobs would reveal that hit.
   */
  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    if (!mayMatchHidden(this.#redaction, filter)) return this.#store.browse(filter, page);
    const { scanMax = pageScanDefault, withPayload = false } = page;
    const needsPayload = withPayload || (filter.text ?? filter.payload) !== undefined;
    // A larger payload is read with its job, a few at a time.
    const payloadBytesMax = withPayload ? page.payloadBytesMax : PREVIEWED_BYTES_MAX;
    const payloads = needsPayload && { withPayload: true, payloadBytesMax };
    const rows: JobRow[] = [];
    let { limit, cursor } = page;
    let scanned = 0;
    for (;;) {
      const request = { limit, scanMax: scanMax - scanned, ...(cursor === undefined ? {} : { cursor }) };
      const batch = await this.#store.browse(filter, { ...request, ...payloads });
      const visible = await this.#visible(batch.rows, filter);
      const last = visible[page.limit - rows.length - 1];
      if (last !== undefined && batch.rows.indexOf(last) + 1 < limit) {
        // The batch went past the row that fills the page. Read it again to get the cursor of that row.
        limit = batch.rows.indexOf(last) + 1;
        continue;
      }
      rows.push(...(withPayload ? visible : visible.map(({ payload: _payload, ...row }) => row)));
      scanned += batch.scan?.scanned ?? batch.rows.length;
      if (last !== undefined || batch.next === undefined || batch.rows.length < limit || scanned >= scanMax) {
        const isComplete = page.cursor === undefined && batch.next === undefined;
        const scan = { ...batch.scan, scanned, exhausted: batch.next === undefined };
        return { ...batch, rows, total: { value: rows.length, relation: isComplete ? 'exact' : 'atLeast' }, scan };
      }
      cursor = batch.next;
      limit = pageRowsMax;
    }
  }

  async #visible(rows: readonly JobRow[], filter: JobFilter): Promise<readonly JobRow[]> {
    const matches = new Map(rows.map((row) => [row.id, this.#rowMatches(row, filter)]));
    const undecided = rows.map(({ id }) => id).filter((id) => matches.get(id) === undefined);
    for await (const job of jobDetails(this.#store, undecided)) matches.set(job.id, this.#jobMatches(job, filter));
    return rows.filter(({ id }) => matches.get(id));
  }

  /** `undefined` if only the whole job can decide. */
  #rowMatches(row: JobRow, filter: JobFilter): boolean | undefined {
    if (row.payload === undefined || this.#redaction.needsWholeJob || relationIn(filter) !== undefined)
      return undefined;
    // A row has only the summary of its error, and lacks the headers and the result, whose secrets that may quote.
    const { lastError, ...rest } = row;
    const { errorClass: _errorClass, ...others } = filter;
    if (this.#jobMatches({ ...rest, payload: row.payload, attemptLog: [], acts: [] }, others)) return true;
    return lastError === undefined ? false : undefined;
  }

  #jobMatches(stored: JobDetail, filter: JobFilter): boolean {
    const { text, errorText, errorClass, group } = filter;
    const job = this.#redaction.tryJob(stored);
    if (job === undefined) return false;
    // Comparing the texts is slow, and only a `redact` function inserts masks that are not known in advance.
    const original = this.#redaction.needsWholeJob ? stored : job;
    const lastError = searchableError(fullErrorOf(job), fullErrorOf(original));
    const payload =
      typeof job.payload === 'string' && typeof original.payload === 'string'
        ? searchableText(job.payload, original.payload)
        : '';
    const relations = { ...job, noticeTag: stored.noticeTag, lastWorker: job.attemptLog.at(-1)?.worker };
    return (
      matchesRelations(relations, filter) &&
      (filter.payload === undefined || payloadHas(job.payload, filter.payload)) &&
      (group === undefined || group === job.group) &&
      (errorClass === undefined || errorClass === job.lastError?.class) &&
      (errorText === undefined || new TextSearch(errorText).inError(lastError)) &&
      (text === undefined || new TextSearch(text).inJob({ name: job.name, payload, lastError }))
    );
  }
}

function fullErrorOf({ lastError, attemptLog }: JobDetail): JobError | undefined {
  return lastError && (attemptLog.findLast(({ error }) => error !== undefined)?.error ?? lastError);
}

/** Counts the jobs that `browse` lists. */
export async function countListed(
  browse: JobStore['browse'],
  filter: JobFilter,
  scanMax = Number.POSITIVE_INFINITY,
): Promise<Omit<SelectionPlan, 'asOf'>> {
  const states: Partial<Record<JobState, number>> = {};
  const queues = new Map<string, number>();
  const samples: string[] = [];
  let matched = 0;
  let scanned = 0;
  let cursor: string | undefined;
  do {
    const page = await browse(filter, { limit: pageRowsMax, ...(cursor === undefined ? {} : { cursor }) });
    for (const { id, state, queue } of page.rows) {
      states[state] = (states[state] ?? 0) + 1;
      queues.set(queue, (queues.get(queue) ?? 0) + 1);
      if (matched++ < PLAN_SAMPLES_MAX) samples.push(id);
    }
    scanned += page.scan?.scanned ?? 0;
    cursor = page.next;
  } while (cursor !== undefined && scanned < scanMax);
  const largest = [...queues].map(([queue, count]) => ({ queue, count })).sort((a, b) => b.count - a.count);
  const relation = cursor === undefined ? 'exact' : 'atLeast';
  return { matched: { value: matched, relation }, states, queues: largest.slice(0, planQueuesMax), samples };
}

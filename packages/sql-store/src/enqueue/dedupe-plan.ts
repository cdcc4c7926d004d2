import type { Enqueued, JobMark, JobState } from '@holdfast/contract';
import { type CheckedDedupe, isDuplicateInWindow, resolveKeyConflict } from '@holdfast/contract/internal';
import type { LimitRules } from '../limits/limit-rules.js';
import type { NewJobRow } from '../rows/enqueue-rows.js';
import { markOf } from '../rows/marks.js';
import { isSuspended } from '../rows/suspension.js';
import type { KeyUse } from './held-keys.js';
import type { CheckedJob } from './new-jobs.js';

/** A live job that holds a dedupe key. A job that this call will insert has an index instead of a number. */
interface Holder {
  readonly number?: number;
  readonly insertIndex?: number;
  readonly token?: number | null | undefined;
  readonly suspended: boolean;
  state: JobState;
  group?: string | null | undefined;
  mark?: JobMark['state'] | undefined;
  /** The time of the first debounced call, if that was before this plan. */
  sinceMs: number | null;
}

/** The result for one input job: the number of an existing job, or the index of the insert that will assign one. */
interface PlannedResult extends Pick<Enqueued, 'state' | 'outcome'> {
  readonly number?: number;
  readonly insertIndex?: number;
}

export interface Replacement {
  readonly job: CheckedJob;
  /** False if an earlier replacement in the same plan was not debounced, which restarts `delayMsMax`. */
  readonly keepsSince: boolean;
}

/** Decides, in input order, which jobs are inserted, replaced or duplicates. The caller must hold the key locks. */
export class DedupePlan {
  readonly inserts: NewJobRow[] = [];
  readonly replaces = new Map<number, Replacement>();
  /** By the number of the leased job. `index` is that of the correction among the jobs. */
  readonly corrections = new Map<number, { readonly index: number; readonly token: number }>();
  /** Waiting jobs that satisfy a `runOnceMore` request. */
  readonly standIns = new Set<number>();
  /** The jobs that the plan ignores because they have expired. */
  readonly expired = new Set<number>();
  readonly results: PlannedResult[] = [];
  readonly #expiredByKey: ReadonlyMap<string, KeyUse['expired']>;
  readonly #holders = new Map<string, Holder[]>();
  readonly #windows = new Map<string, Omit<PlannedResult, 'outcome'> & { readonly name: string | undefined }>();
  readonly #nowMs: number;
  readonly #rules: LimitRules | undefined;

  /**
   * @param nowMs only used for jobs for which `needsTime` is true
   * @param rules only used for jobs for which `needsRules` is true
   */
  constructor({ holders, windows, expired }: KeyUse, nowMs: number, rules?: LimitRules) {
    for (const row of holders) {
      const { number, state, debounced_since_ms: sinceMs = null } = row;
      this.#holdersOf(keyName(row.queue_id, row.key)).push({
        number,
        state,
        token: row.token,
        group: row.group_key,
        mark: markOf(row.group_position),
        suspended: isSuspended(row),
        sinceMs,
      });
    }
    for (const { queue_id, key, number, state, name } of windows) {
      this.#windows.set(keyName(queue_id, key), { number, state: state ?? 'completed', name: name ?? undefined });
    }
    this.#expiredByKey = Map.groupBy(expired, ({ queue_id, key }) => keyName(queue_id, key));
    this.#nowMs = nowMs;
    this.#rules = rules;
  }

  add(job: CheckedJob, queueId: number): void {
    if (job.dedupe === undefined) {
      this.#create(job, false);
      return;
    }
    const name = keyName(queueId, job.dedupe.key);
    for (const { number } of this.#expiredByKey.get(name) ?? []) this.expired.add(number);
    const holders = this.#holdersOf(name);
    const holder = currentHolder(holders);
    const window = this.#windows.get(name);
    if (holder !== undefined) this.#conflict(job, job.dedupe.onConflict, holder, holders);
    else if (window && isDuplicateInWindow(job.row.name, job.dedupe, window)) {
      this.results.push({ ...window, outcome: 'duplicate' });
    } else if (job.dedupe.until !== undefined)
      this.#windows.set(name, { ...this.#create(job, false), name: job.row.name });
    else holders.push(this.#create(job, false));
  }

  #conflict(job: CheckedJob, onConflict: CheckedDedupe['onConflict'], holder: Holder, holders: Holder[]): void {
    const { state, mark, group, suspended, sinceMs } = holder;
    const isOrdered = group !== null && group === job.row.group_key && this.#rules?.groups(job.queue).ordered === true;
    const isOverdueInGroup = isOrdered && !suspended && this.#isOverdue(job.row, sinceMs);
    const resolution = resolveKeyConflict(onConflict, { isLeased: state === 'leased', mark, isOverdueInGroup });
    if (resolution === 'replace') this.#replace(job, holder);
    else if (resolution === 'correct') this.#correct(holder);
    else if (resolution !== 'duplicate') holders.push(this.#create(job, resolution === 'follow'));
    else {
      if (onConflict === 'runOnceMore' && holder.number !== undefined) this.standIns.add(holder.number);
      this.results.push({ ...holder, outcome: 'duplicate' });
    }
  }

  #create({ row }: CheckedJob, suspended: boolean): Holder {
    const insertIndex = this.inserts.push(suspended ? { ...row, suspended } : row) - 1;
    const state = this.#stateOf(row, suspended, null);
    this.results.push({ insertIndex, state, outcome: 'created' });
    return { insertIndex, state, suspended, sinceMs: null };
  }

  #correct(holder: Holder): void {
    this.corrections.set(holder.number!, { index: this.results.length, token: holder.token! });
    this.results.push({ ...holder, outcome: 'duplicate' });
  }

  #replace(job: CheckedJob, holder: Holder): void {
    const { number, insertIndex, suspended } = holder;
    if (job.row.debounce_ms === null) holder.sinceMs = null;
    if (insertIndex !== undefined) this.inserts[insertIndex] = { ...job.row, suspended };
    else if (number !== undefined) {
      const keepsSince = job.row.debounce_ms !== null && (this.replaces.get(number)?.keepsSince ?? true);
      this.replaces.set(number, { job, keepsSince });
    }
    holder.mark = undefined;
    holder.group = job.row.group_key;
    holder.state = this.#stateOf(job.row, suspended, holder.sinceMs);
    this.results.push({ ...holder, outcome: 'replaced' });
  }

  #stateOf(row: NewJobRow, suspended: boolean, sinceMs: number | null): JobState {
    const isDelayed = row.starts_at_ms === null ? row.delay_ms > 0 : row.starts_at_ms > this.#nowMs;
    return suspended || (isDelayed && !this.#isOverdue(row, sinceMs)) ? 'scheduled' : 'ready';
  }

  #isOverdue({ debounce_ms }: NewJobRow, sinceMs: number | null): boolean {
    return sinceMs !== null && debounce_ms !== null && sinceMs + debounce_ms <= this.#nowMs;
  }

  #holdersOf(name: string): Holder[] {
    return this.#holders.getOrInsert(name, []);
  }
}

/** Of the live jobs with one key: the newest that is waiting, else the newest that is leased. */
export function currentHolder<Job extends { readonly state: JobState }>(holders: readonly Job[]): Job | undefined {
  return holders.findLast(({ state }) => state !== 'leased') ?? holders.at(-1);
}

export function keyName(queueId: number, key: string): string {
  return JSON.stringify([queueId, key]);
}

/** Whether the state of this job depends on the database's clock. */
export function needsTime({ row, dedupe }: CheckedJob): boolean {
  return row.starts_at_ms !== null || dedupe?.delayMsMax !== undefined;
}

/** Whether the outcome of this job can depend on whether its group is ordered. */
export function needsRules({ row, dedupe }: CheckedJob): boolean {
  return row.group_key !== null && dedupe?.delayMsMax !== undefined;
}

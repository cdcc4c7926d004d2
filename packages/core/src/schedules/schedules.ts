import {
  type ActionOrigin,
  CursorInvalidError,
  type Enqueued,
  InvalidArgumentError,
  type JobStore,
  type NewJob,
  RequestMismatchError,
  type Schedule,
  ScheduleDeclaredError,
  type ScheduleDefined,
  type ScheduleDetail,
  ScheduleNotFoundError,
  type SchedulePage,
  type SchedulesRequest,
} from '@holdfast/contract';
import {
  checkedActor,
  checkedRequestId,
  checkInteger,
  checkOptions,
  checkText,
  STORE_LIMITS as LIMITS,
  optionsOf,
} from '@holdfast/contract/internal';
import { warn } from '../runtime/emitter.js';
import { backfillJobs, EARLIER_FORMS, withBackfill } from './backfill.js';
import { type Origin, paused, resumed, runNow } from './changes.js';
import { checkScheduleKey, type ScheduleDraft, withoutUndefined } from './schedule-options.js';
import { toDetail, toSchedule } from './schedule-view.js';
import { type ScheduleRecord, scheduleId } from './storage/schedule-record.js';
import { ScheduleTable, type StoredPage, type Updated } from './storage/schedule-table.js';
import type { ScheduleChange } from './ticks.js';

export interface BackfillOptions extends ActionOrigin {
  /**
   * Makes the call safe to repeat: a call with the same id and the same jobs stores nothing, and returns the original
   * result. See docs/guides/deduplication.md#request-ids.
   * @range At most 200 bytes
   */
  readonly requestId?: string;
}

/**
 * Reads and manages the schedules of all queues, with their payloads still encoded. It is meant for tools: applications
 * use the methods of `Queue`, which describe each call. It holds no resources and handles no ticks.
 */
export class Schedules {
  readonly #store: JobStore;
  readonly #table: ScheduleTable;

  constructor(store: JobStore) {
    this.#store = store;
    this.#table = new ScheduleTable(store);
  }

  /**
   * Creates or updates a schedule from the result of `Queue.draftSchedule`.
   * @throws ScheduleDeclaredError
   */
  async define(draft: ScheduleDraft, by: ActionOrigin): Promise<ScheduleDefined> {
    const mayReplace = (stored: ScheduleRecord) => this.#requireUndeclared(stored).then(() => true);
    const { outcome, record } = await this.#table.define({ ...draft, declared: false }, checkedActor(by), mayReplace);
    return { outcome, ...withoutUndefined({ nextAtMs: record.nextAtMs }) };
  }

  /** Returns a schedule with its next ticks and recent outcomes, or `undefined` if it does not exist. */
  async get(queue: string, key: string): Promise<ScheduleDetail | undefined> {
    const [detail] = await this.#show(await this.#table.get([checkedId(queue, key)]), toDetail);
    return detail;
  }

  /**
   * Like `get`, for a schedule that must exist.
   * @throws ScheduleNotFoundError, which names who removed the schedule
   */
  async getOrThrow(queue: string, key: string): Promise<ScheduleDetail> {
    return (await this.get(queue, key)) ?? this.#throwNotFound(queue, key);
  }

  /**
   * Returns one page of the schedules of one queue, or of all queues. `keyPrefix` requires `queue`.
   * @throws CursorInvalidError
   */
  async list(request: SchedulesRequest & { readonly queue?: string } = {}): Promise<SchedulePage> {
    checkOptions(optionsOf('schedules'), request, ['queue', 'keyPrefix', 'limit', 'cursor']);
    const { queue, keyPrefix = '', limit = 50, cursor } = request;
    checkInteger('limit', limit, 1, LIMITS.pageRowsMax);
    const page = await this.#table.list(checkedPrefix(queue, keyPrefix), limit, idOfCursor(cursor));
    const next = page.more ? { next: Buffer.from(page.schedules.at(-1)!.id).toString('base64url') } : {};
    return { schedules: await this.#show(page, toSchedule), total: page.total!, ...next };
  }

  /** Returns the schedules that have a warning, without scanning the others. It examines at most 2,000. */
  async warnings(): Promise<Schedule[]> {
    const due = await this.#table.due(LIMITS.entriesMax);
    const dueIds = new Set(due.schedules.map(({ id }) => id));
    const ids = (await this.#table.notes.watchedIds()).filter((id) => !dueIds.has(id));
    const watched = ids.length === 0 ? [] : (await this.#table.get(ids)).schedules;
    const schedules = await this.#show({ schedules: [...due.schedules, ...watched], nowMs: due.nowMs }, toSchedule);
    return schedules.filter(({ warnings }) => warnings.length > 0);
  }

  /**
   * Stops a schedule's ticks until it is resumed.
   * @returns false if it was already paused
   * @throws ScheduleNotFoundError
   */
  async pause(queue: string, key: string, by: ActionOrigin): Promise<boolean> {
    const pause = (record: ScheduleRecord, origin: Origin) => (record.paused ? { record } : paused(record, origin));
    return (await this.#act(queue, key, by, pause, true)).outcome !== 'unchanged';
  }

  /**
   * Continues a schedule with its first tick from now.
   * @returns false if it was not paused
   * @throws ScheduleNotFoundError
   */
  async resume(queue: string, key: string, by: ActionOrigin): Promise<boolean> {
    const resume = (record: ScheduleRecord, origin: Origin) => (record.paused ? resumed(record, origin) : { record });
    return (await this.#act(queue, key, by, resume, true)).outcome !== 'unchanged';
  }

  /**
   * Enqueues a schedule's job now, regardless of a pause or the previous job.
   * @throws ScheduleNotFoundError
   */
  async runNow(queue: string, key: string, by: ActionOrigin): Promise<Enqueued> {
    const { jobIds } = await this.#act(queue, key, by, async (record, origin) =>
      runNow(record, origin, (await this.#table.previousJobs([record]))[0]!),
    );
    return { id: jobIds[0]!, state: 'ready', outcome: 'created' };
  }

  /**
   * Atomically enqueues a job for each tick from `fromMs` up to but not including `toMs`, even if that tick has already
   * had one.
   * @throws ScheduleNotFoundError, or InvalidArgumentError if the range has over 10,000 ticks or a future one
   */
  async backfill(queue: string, key: string, fromMs: number, toMs: number, by: BackfillOptions): Promise<Enqueued[]> {
    checkOptions(optionsOf('backfill'), by, ['actor', 'reason', 'requestId']);
    const origin = checkedActor(by);
    const requestId = checkedRequestId(by);
    const { schedules, nowMs } = await this.#table.get([checkedId(queue, key)]);
    const record = schedules[0]?.record ?? (await this.#throwNotFound(queue, key));
    const jobs = backfillJobs(record, fromMs, toMs, nowMs);
    if (jobs.length === 0) return [];
    const request = withoutUndefined({ requestId });
    const enqueued = await this.#enqueueRequest(jobs, request);
    const backfill = { fromMs, toMs, jobs: jobs.length, firstJobId: enqueued[0]!.id };
    // The jobs are stored, so the call must not fail now.
    await this.#act(queue, key, origin, (stored, at) => ({ record: withBackfill(stored, backfill, at) })).catch(warn);
    return enqueued;
  }

  /**
   * Deletes a schedule, but not its jobs.
   * @returns false if it does not exist
   * @throws ScheduleDeclaredError
   */
  async remove(queue: string, key: string, by: ActionOrigin): Promise<boolean> {
    const id = checkedId(queue, key);
    const origin = checkedActor(by);
    for (;;) {
      const { schedules, nowMs } = await this.#table.get([id]);
      const [stored] = schedules;
      if (stored === undefined) return false;
      await this.#requireUndeclared(stored.record);
      if (await this.#table.remove(stored, { ...origin, atMs: nowMs })) return true;
    }
  }

  #enqueueRequest(jobs: readonly NewJob[], request: { readonly requestId?: string }): Promise<Enqueued[]> {
    let enqueuing = this.#store.enqueue(jobs, request);
    for (const earlier of EARLIER_FORMS) {
      enqueuing = enqueuing.catch((error) => {
        if (!(error instanceof RequestMismatchError)) throw error;
        return this.#store.enqueue(jobs.map(earlier), request);
      });
    }
    return enqueuing;
  }

  #act(
    queue: string,
    key: string,
    by: ActionOrigin,
    change: (record: ScheduleRecord, origin: Origin) => ScheduleChange | Promise<ScheduleChange>,
    essential = false,
  ): Promise<Updated> {
    const origin = checkedActor(by);
    const decide = async (record: ScheduleRecord | undefined, atMs: number) =>
      change(record ?? (await this.#throwNotFound(queue, key)), { ...origin, atMs });
    return this.#table.update(checkedId(queue, key), decide, essential);
  }

  async #show<View>(
    { schedules, nowMs }: Pick<StoredPage, 'schedules' | 'nowMs'>,
    view: (record: ScheduleRecord, nowMs: number, isUndeclared: boolean) => View,
  ): Promise<View[]> {
    const hasDeclared = schedules.some(({ record }) => record.declared);
    const live = hasDeclared ? await this.#table.notes.liveDeclarations() : undefined;
    return schedules.map(({ id, record }) => view(record, nowMs, record.declared && !live?.has(id)));
  }

  async #requireUndeclared({ queue, key, declared }: ScheduleRecord): Promise<void> {
    if (!declared) return;
    const live = await this.#table.notes.liveDeclarations();
    if (live.has(scheduleId(queue, key))) throw new ScheduleDeclaredError(queue, key);
  }

  async #throwNotFound(queue: string, key: string): Promise<never> {
    throw new ScheduleNotFoundError(queue, key, await this.#table.notes.removalOf(scheduleId(queue, key)));
  }
}

function checkedId(queue: string, key: string): string {
  checkText('queue', queue, LIMITS.queueNameBytesMax);
  checkScheduleKey(key);
  return scheduleId(queue, key);
}

function checkedPrefix(queue: string | undefined, keyPrefix: string): string {
  if (keyPrefix !== '') checkText('keyPrefix', keyPrefix, LIMITS.scheduleKeyBytesMax);
  if (queue === undefined) {
    if (keyPrefix === '') return '';
    throw new InvalidArgumentError('keyPrefix', 'keyPrefix applies within one queue. Pass the queue too.');
  }
  checkText('queue', queue, LIMITS.queueNameBytesMax);
  return scheduleId(queue, keyPrefix);
}

function idOfCursor(cursor: string | undefined): string | undefined {
  if (cursor === undefined) return undefined;
  const id = typeof cursor === 'string' ? Buffer.from(cursor, 'base64url').toString() : '';
  const isIssued = id.startsWith('"') && Buffer.from(id).toString('base64url') === cursor;
  if (!isIssued || Buffer.byteLength(id) > LIMITS.entryKeyBytesMax) throw new CursorInvalidError();
  return id;
}

import type { Entry, EntryPage, EntryWrite, JobId, JobStore } from '@holdfast/contract';
import { hasRecordedSteps, readKeys, readPrefix, SCHEDULER_ACTOR } from '@holdfast/contract/internal';
import { created, type Definition, hasDefinition, type Origin, redefined } from '../changes.js';
import { mayNeedAttention } from '../schedule-view.js';
import type { PreviousJobs, ScheduleChange } from '../ticks.js';
import { readPreviousJobs } from './previous-jobs.js';
import { periodNote, periodOf, removalNotes, ScheduleNotes, watchNote } from './schedule-notes.js';
import { decodeRecord, dueAtMsOf, encodeRecord, type ScheduleRecord, scheduleId } from './schedule-record.js';

export const SCHEDULES_NAMESPACE = 'holdfast.schedules';
export const CANCELLED_BY = { actor: SCHEDULER_ACTOR, reason: 'The next tick of its schedule replaced it.' } as const;

/** A schedule as it was read. */
export interface StoredSchedule {
  readonly id: string;
  readonly version: string;
  readonly record: ScheduleRecord;
  /** The size of the stored record. */
  readonly bytes: number;
}

export interface StoredPage extends Omit<EntryPage, 'entries'> {
  readonly schedules: readonly StoredSchedule[];
}

/** A change, and the schedule that it was derived from. It is saved only if that schedule has not changed since. */
export interface PendingChange extends ScheduleChange {
  readonly before: StoredSchedule | undefined;
}

/** The result of `update`: the schedule afterwards, and whether and with which jobs it was written. */
export interface Updated {
  readonly record: ScheduleRecord;
  readonly outcome: 'created' | 'updated' | 'unchanged';
  readonly jobIds: readonly JobId[];
}

/** Returns the change to make, or the schedule's own record to leave it as it is. */
type Decide = (stored: ScheduleRecord | undefined, nowMs: number) => Promise<ScheduleChange>;

/**
 * Stores each schedule as one entry. Every write compares the entry's version, so of several processes that handle the
 * same tick, exactly one succeeds.
 */
export class ScheduleTable {
  readonly notes: ScheduleNotes;
  readonly #store: JobStore;
  #notedPeriodMs: number | undefined;

  constructor(store: JobStore) {
    this.#store = store;
    this.notes = new ScheduleNotes(store);
  }

  async get(ids: readonly string[]): Promise<Pick<StoredPage, 'schedules' | 'nowMs'>> {
    const { entries, nowMs } = await readKeys(this.#store, SCHEDULES_NAMESPACE, ids);
    return { schedules: entries.map(toStored), nowMs };
  }

  /** Declared schedules are never listed here, because only the processes that declare them may handle their ticks. */
  async due(limit: number): Promise<StoredPage> {
    return toPage(await this.#store.entries({ namespace: SCHEDULES_NAMESPACE, due: true, limit }));
  }

  async list(prefix: string, limit: number, after: string | undefined): Promise<StoredPage> {
    const from = after === undefined ? {} : { after };
    return toPage(await this.#store.entries({ namespace: SCHEDULES_NAMESPACE, prefix, limit, count: true, ...from }));
  }

  async *all(limit: number): AsyncGenerator<StoredPage> {
    for await (const page of readPrefix(this.#store, SCHEDULES_NAMESPACE, '', limit)) yield toPage(page);
  }

  previousJobs(records: readonly ScheduleRecord[]): Promise<PreviousJobs[]> {
    return readPreviousJobs(this.#store, records);
  }

  hasSteps(jobId: JobId): Promise<boolean> {
    return hasRecordedSteps(this.#store, jobId);
  }

  /**
   * Commits the changes with their jobs and cancellations.
   * @returns the ids of each change's jobs, or `undefined` if a schedule has changed and nothing was saved
   */
  async save(changes: readonly PendingChange[], nowMs: number, essential = false): Promise<JobId[][] | undefined> {
    const periodMs = periodOf(nowMs);
    const notes = [
      ...changes.flatMap(changedWatchNote),
      ...(periodMs === this.#notedPeriodMs ? [] : [periodNote(periodMs)]),
    ];
    const ids = changes.flatMap(({ cancel }) => cancel ?? []);
    const result = await this.#store.commit({
      writes: [...changes.map(toWrite), ...notes],
      ...(ids.length === 0 ? {} : { cancel: { ids, by: CANCELLED_BY } }),
      essential,
    });
    if (result.outcome === 'conflict') return undefined;
    this.#notedPeriodMs = periodMs;
    return changes.map((_, index) => [...result.written[index]!.jobIds]);
  }

  /** Reads, decides and saves, and starts over whenever another write gets in between. */
  async update(id: string, decide: Decide, essential = false): Promise<Updated> {
    for (;;) {
      const { schedules, nowMs } = await this.get([id]);
      const [before] = schedules;
      const change = await decide(before?.record, nowMs);
      const { record } = change;
      if (record === before?.record) return { record, outcome: 'unchanged', jobIds: [] };
      const [jobIds] = (await this.save([{ ...change, before }], nowMs, essential)) ?? [];
      if (jobIds !== undefined) return { record, outcome: before === undefined ? 'created' : 'updated', jobIds };
    }
  }

  /**
   * Creates or redefines a schedule.
   * @param mayReplace Asked if the stored definition differs.
   */
  define(
    definition: Definition,
    by: Omit<Origin, 'atMs'>,
    mayReplace: (stored: ScheduleRecord) => Promise<boolean>,
  ): Promise<Updated> {
    return this.update(scheduleId(definition.queue, definition.key), async (record, atMs) => {
      if (record === undefined) return created(definition, { ...by, atMs });
      if (hasDefinition(record, definition) || !(await mayReplace(record))) return { record };
      const [previous] = await this.previousJobs([record]);
      return redefined(record, definition, { ...by, atMs }, previous!);
    });
  }

  /** @returns false if the schedule has changed and was not removed */
  async remove({ id, version }: StoredSchedule, origin: Origin): Promise<boolean> {
    const deletion = { namespace: SCHEDULES_NAMESPACE, key: id, value: null, ifVersion: version };
    const writes = [deletion, ...removalNotes(id, origin)];
    return (await this.#store.commit({ writes, essential: true })).outcome === 'committed';
  }
}

function toStored(entry: Entry): StoredSchedule {
  return { id: entry.key, version: entry.version, record: decodeRecord(entry), bytes: Buffer.byteLength(entry.value) };
}

function toPage({ entries, ...rest }: EntryPage): StoredPage {
  return { ...rest, schedules: entries.map(toStored) };
}

function toWrite({ before, record, jobs }: PendingChange): EntryWrite {
  const dueAtMs = record.declared ? undefined : dueAtMsOf(record);
  return {
    namespace: SCHEDULES_NAMESPACE,
    key: scheduleId(record.queue, record.key),
    value: encodeRecord(record),
    ifVersion: before?.version ?? null,
    ...(dueAtMs === undefined ? {} : { dueAtMs }),
    ...(jobs === undefined ? {} : { jobs }),
  };
}

function changedWatchNote({ before, record }: PendingChange): EntryWrite[] {
  const isWatched = mayNeedAttention(record);
  const wasWatched = before !== undefined && mayNeedAttention(before.record);
  return isWatched === wasWatched ? [] : [watchNote(scheduleId(record.queue, record.key), isWatched)];
}

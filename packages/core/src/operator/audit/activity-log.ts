import { randomUUID } from 'node:crypto';
import {
  type ActivityEntry,
  type ActivityResponse,
  type Clock,
  CursorInvalidError,
  type GroupLimits,
  HoldfastError,
  type JobStore,
} from '@holdfast/contract';
import { type BackgroundTask, backgroundTasksOf } from '@holdfast/contract/internal';
import { OperatorError } from '../operator-error.js';
import { EntryRecords } from '../records/entry-records.js';
import { JobRecords } from '../records/job-records.js';
import { newestOf, type Positions, type Records } from '../records/records.js';
import type { Redaction } from '../redaction/redaction.js';
import type { ActingPerson } from './acting-person.js';

const ACTIVITY_RETENTION = { ageMs: 90 * 86_400_000, count: 10_000 } as const;

/** The name of both the namespace and the queue. */
const ACTIVITY = 'holdfast.activity';
const TRIM_EVERY = 100;

/** An entry whose action is in progress. Writing it again with the same key replaces it. */
export interface PendingEntry {
  readonly key: string;
  readonly entry: StoredEntry;
  /**
   * Absent if the entry is stored as a job. A bulk operation stores this object, so it may come from another release.
   */
  readonly inEntries?: true;
}

export type StoredEntry = Omit<ActivityEntry, 'id'>;

/** What the result of an action adds to its entry. */
export type EntryDetails = Partial<
  Pick<ActivityEntry, 'target' | 'outcome' | 'cloned' | 'spawned' | 'status' | 'error'>
>;

type Ended = EntryDetails & Pick<ActivityEntry, 'status' | 'error' | 'uncertain' | 'aborted'>;

interface ActivityLogOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly redaction: Redaction;
  readonly warn: (message: string) => void;
  /** Called when an action ends, even with an error, because part of it may have been applied. */
  readonly onChange: () => void;
}

const CURSOR_PREFIX = 'a.';

/**
 * The audit trail of operator actions. An entry is written before its action starts. New entries go to the store's
 * entries if it has them. Those stored as jobs stay where they are, and are listed together with the others.
 */
export class ActivityLog {
  readonly #entries: EntryRecords<StoredEntry>;
  readonly #jobs: JobRecords<StoredEntry>;
  readonly #collections: readonly Records<StoredEntry>[];
  readonly #options: ActivityLogOptions;
  readonly #trimming: BackgroundTask;
  #written = 0;

  constructor(store: JobStore, options: ActivityLogOptions) {
    const retentionMs = ACTIVITY_RETENTION.ageMs;
    this.#entries = new EntryRecords(store, { namespace: ACTIVITY, retentionMs });
    this.#jobs = new JobRecords<StoredEntry>(store, { queue: ACTIVITY, retentionMs, nameOf: ({ act }) => act });
    this.#collections = [this.#entries, this.#jobs];
    this.#options = options;
    this.#trimming = backgroundTasksOf(store).create('activity log retention');
  }

  /** Writes an entry, runs the action and records its outcome. Rethrows the action's error. */
  async record<Result>(
    by: ActingPerson,
    act: string,
    target: ActivityEntry['target'],
    run: () => Promise<Result>,
    detailsOf?: (result: Result) => EntryDetails,
  ): Promise<Result> {
    return this.execute(await this.begin(by, act, target), run, detailsOf);
  }

  /** Like `record`, for a change of limits. The entry names the override even if the action is interrupted. */
  async recordLimits<Result>(
    by: ActingPerson,
    act: string,
    target: ActivityEntry['target'],
    limits: GroupLimits | null,
    run: () => Promise<Result>,
  ): Promise<Result> {
    const pending = this.#pending(by, act, target, randomUUID());
    const begun = { ...pending, entry: { ...pending.entry, limits } };
    await this.#create(begun);
    return this.execute(begun, run);
  }

  /** Runs the action of a pending entry and records its outcome, or its `progress` if it fails midway. */
  async execute<Result>(
    begun: PendingEntry,
    run: () => Promise<Result>,
    detailsOf?: (result: Result) => EntryDetails,
    progress?: () => EntryDetails | undefined,
  ): Promise<Result> {
    // A failure to record the outcome must not hide it from the caller, who might then repeat an action that succeeded.
    // The entry stays `begun`, which means "outcome unknown".
    const end = (ended: Ended) =>
      this.end(begun, ended).catch((error: unknown) => {
        this.#options.warn(`Could not record the outcome of the ${begun.entry.act} action: ${String(error)}`);
      });
    const result = await run().catch(async (error: unknown) => {
      const partial = progress?.();
      await end({ ...failedWith(error), ...(partial && { ...partial, uncertain: true }) });
      throw error;
    });
    await end({ status: 'done', ...detailsOf?.(result) });
    return result;
  }

  /** Writes a pending entry, unless one with this key exists. */
  async begin(
    by: ActingPerson,
    act: string,
    target: ActivityEntry['target'],
    key: string = randomUUID(),
  ): Promise<PendingEntry> {
    const begun = this.#pending(by, act, target, key);
    await this.#create(begun);
    return begun;
  }

  /** Like `begin`, but also returns the existing entry with this key as `before`. That entry is not changed. */
  async beginOnce(
    by: ActingPerson,
    act: string,
    target: ActivityEntry['target'],
    key: string,
  ): Promise<{ begun: PendingEntry; before?: StoredEntry }> {
    const begun = this.#pending(by, act, target, key);
    // The first attempt of the request may have been stored as a job.
    const asJob = await this.#jobs.findRecent(key, act);
    if (asJob !== undefined) return { begun: { key, entry: begun.entry }, before: asJob.value };
    const before = await this.#create(begun);
    return before === undefined ? { begun } : { begun, before };
  }

  async end(begun: PendingEntry, ended: Ended): Promise<void> {
    this.#options.onChange();
    await this.#write(begun, (records) => records.put(begun.key, { ...begun.entry, ...ended }));
  }

  /** Lists entries, newest first. @throws CursorInvalidError */
  async list(limit: number, cursor: string | undefined): Promise<Omit<ActivityResponse, 'serverTimeMs'>> {
    const after = cursor === undefined ? [] : positionsOf(cursor, this.#collections.length);
    const { records, next } = await newestOf(this.#collections, ({ atMs }) => atMs, limit, after);
    const { redaction } = this.#options;
    const entries = records.map(({ id, value }) => ({ id, ...value, target: redaction.labelled(value.target) }));
    return { entries, ...(next && { next: cursorOf(next) }), kept: ACTIVITY_RETENTION };
  }

  #pending(by: ActingPerson, act: string, target: ActivityEntry['target'], key: string): PendingEntry {
    const entry = { atMs: this.#options.clock.now(), ...by, act, target, status: 'begun' as const };
    return { key, entry, inEntries: true };
  }

  /** @returns the entry that already has the key, if any */
  async #create(begun: PendingEntry): Promise<StoredEntry | undefined> {
    const stored = await this.#write(begun, (records) => records.create(begun.key, begun.entry));
    // Also trims on the first write, because a process may never reach `TRIM_EVERY` actions.
    if (this.#written++ % TRIM_EVERY === 0) await this.#trim();
    return stored?.isNew === false ? stored.value : undefined;
  }

  /**
   * A full disk must not stop operators from freeing space, so the action proceeds without an entry. The store still
   * records the actor and the reason with the action itself.
   */
  async #write<Result>(
    { entry, inEntries }: PendingEntry,
    write: (records: Records<StoredEntry>) => Promise<Result>,
  ): Promise<Result | undefined> {
    try {
      return await write(inEntries ? this.#entries : this.#jobs);
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.code !== 'STORE_FULL') throw error;
      this.#options.warn(
        `The store is full, so the ${entry.act} action by ${JSON.stringify(entry.actor)} is missing from the activity log.`,
      );
      return undefined;
    }
  }

  /**
   * Deletes entries beyond the retention limit, beginning with those stored as jobs. A failure is not thrown, because
   * the next trim catches up.
   */
  async #trim(): Promise<void> {
    try {
      let allowed: number = ACTIVITY_RETENTION.count;
      for (const records of this.#collections) allowed -= await records.trim(allowed);
      this.#trimming.succeeded();
    } catch (error) {
      this.#trimming.failed(error);
      this.#options.warn(`Could not delete old activity log entries: ${String(error)}`);
    }
  }
}

/** Describes a failed action. Only a rejection proves that nothing changed. */
function failedWith(error: unknown): Ended {
  if (error instanceof OperatorError) return { status: 'failed', error: error.code };
  const known = error instanceof HoldfastError ? error : undefined;
  const failed = { status: 'failed', error: known?.code ?? 'INTERNAL' } as const;
  return known?.outcome === 'rejected' ? failed : { ...failed, uncertain: true };
}

/** Encodes the positions in the collections of the audit trail. */
function cursorOf(positions: Positions): string {
  return CURSOR_PREFIX + positions.map((position = '') => Buffer.from(position).toString('base64url')).join('.');
}

/** @throws CursorInvalidError unless the cursor has a position for each of the `collections` */
function positionsOf(cursor: string, collections: number): Positions {
  const parts = cursor.slice(CURSOR_PREFIX.length).split('.');
  if (!cursor.startsWith(CURSOR_PREFIX) || parts.length !== collections) throw new CursorInvalidError();
  return parts.map((part) => (part === '' ? undefined : Buffer.from(part, 'base64url').toString()));
}

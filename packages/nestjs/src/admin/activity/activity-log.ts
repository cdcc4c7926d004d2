import { randomUUID } from 'node:crypto';
import type { ActionOutcome, ActivityEntry, AdminRole, Clock, GroupLimits, JobStore } from '@holdfast/contract';
import { HoldfastError } from '@holdfast/contract';
import { supportsEntries } from '@holdfast/contract/rules';
import { Inject, Injectable, Logger } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { QueueSnapshots } from '../queues/queue-snapshots.js';
import { EntryRecords } from '../records/entry-records.js';
import { JobRecords } from '../records/job-records.js';
import { newestOf, type Records } from '../records/records.js';
import { cursorOf, positionsOf } from './activity-cursor.js';

export const ACTIVITY_RETENTION = { ageMs: 90 * 86_400_000, count: 10_000 } as const;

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

type Ended = Pick<ActivityEntry, 'status' | 'outcome' | 'cloned' | 'error' | 'uncertain'>;

/** Who performs an action, and why. */
export interface ActingPerson {
  readonly actor: string;
  readonly role: AdminRole;
  readonly reason?: string;
}

/**
 * The audit trail of operator actions. An entry is written before its action starts. New entries go to the store's
 * entries if it has them. Those stored as jobs stay where they are, and are listed together with the others.
 */
@Injectable()
export class ActivityLog {
  readonly #entries: Records<StoredEntry> | undefined;
  readonly #jobs: JobRecords<StoredEntry>;
  readonly #collections: readonly Records<StoredEntry>[];
  readonly #snapshots: QueueSnapshots;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #logger = new Logger('HoldfastAdmin');
  #written = 0;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    snapshots: QueueSnapshots,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
  ) {
    const retentionMs = ACTIVITY_RETENTION.ageMs;
    this.#entries = supportsEntries(store) ? new EntryRecords(store, { namespace: ACTIVITY, retentionMs }) : undefined;
    this.#jobs = new JobRecords<StoredEntry>(store, { queue: ACTIVITY, retentionMs, nameOf: ({ act }) => act });
    this.#collections = this.#entries === undefined ? [this.#jobs] : [this.#entries, this.#jobs];
    this.#snapshots = snapshots;
    this.#clock = clock;
  }

  /** Writes an entry, runs the action and records its outcome. Rethrows the action's error. */
  async record<Result>(
    by: ActingPerson,
    act: string,
    target: ActivityEntry['target'],
    run: () => Promise<Result>,
    outcomeOf: (result: Result) => ActionOutcome | undefined,
  ): Promise<Result> {
    const begun = await this.begin(by, act, target);
    return this.execute(begun, run, (result) => {
      const outcome = outcomeOf(result);
      return outcome === undefined ? {} : { outcome };
    });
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
    return this.execute(begun, run, () => ({}));
  }

  /** Runs the action of a pending entry and records its outcome. */
  async execute<Result>(
    begun: PendingEntry,
    run: () => Promise<Result>,
    detailsOf: (result: Result) => Pick<ActivityEntry, 'outcome' | 'cloned'>,
  ): Promise<Result> {
    const result = await run().catch(async (error: unknown) => {
      await this.#end(begun, failedWith(error));
      throw error;
    });
    // If this write fails, the action has happened but its entry stays `begun`, which means "outcome unknown".
    await this.#end(begun, { status: 'done', ...detailsOf(result) });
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
    // The first attempt of the request may have reached a process of the first release.
    const asJob = begun.inEntries ? await this.#jobs.findRecent(key, act) : undefined;
    if (asJob !== undefined) return { begun: { key, entry: begun.entry }, before: asJob.value };
    const before = await this.#create(begun);
    return before === undefined ? { begun } : { begun, before };
  }

  async end(begun: PendingEntry, outcome: ActionOutcome | undefined, error?: string): Promise<void> {
    const ended = error === undefined ? { status: 'done' as const } : { status: 'failed' as const, error };
    await this.#end(begun, { ...ended, ...(outcome === undefined ? {} : { outcome }) });
  }

  /** Lists entries, newest first. @throws CursorInvalidError */
  async list(limit: number, cursor: string | undefined): Promise<{ entries: ActivityEntry[]; next?: string }> {
    const after = cursor === undefined ? [] : positionsOf(cursor, this.#collections.length);
    const { records, next } = await newestOf(this.#collections, ({ atMs }) => atMs, limit, after);
    const entries = records.map(({ id, value }) => ({ id, ...value }));
    return next === undefined ? { entries } : { entries, next: cursorOf(next) };
  }

  #pending(by: ActingPerson, act: string, target: ActivityEntry['target'], key: string): PendingEntry {
    const entry = { atMs: this.#clock.now(), ...by, act, target, status: 'begun' as const };
    return this.#entries === undefined ? { key, entry } : { key, entry, inEntries: true };
  }

  /** @returns the entry that already has the key, if any */
  async #create(begun: PendingEntry): Promise<StoredEntry | undefined> {
    const stored = await this.#write(begun, (records) => records.create(begun.key, begun.entry));
    // Also trims on the first write, because a process may never reach `TRIM_EVERY` actions.
    if (this.#written++ % TRIM_EVERY === 0) await this.#trim();
    return stored?.isNew === false ? stored.value : undefined;
  }

  async #end(begun: PendingEntry, ended: Ended): Promise<void> {
    // Also after an error, because part of the action may have been applied.
    this.#snapshots.invalidate();
    await this.#write(begun, (records) => records.put(begun.key, { ...begun.entry, ...ended }));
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
      return await write((inEntries && this.#entries) ?? this.#jobs);
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.code !== 'STORE_FULL') throw error;
      this.#logger.warn(
        `The store is full, so the ${entry.act} action by ${JSON.stringify(entry.actor)} is missing from the activity log.`,
      );
      return undefined;
    }
  }

  /**
   * Deletes entries beyond the retention limit, beginning with those stored as jobs. A failure is only logged, because
   * the next trim catches up.
   */
  async #trim(): Promise<void> {
    try {
      let allowed: number = ACTIVITY_RETENTION.count;
      for (const records of this.#collections) allowed -= await records.trim(allowed);
    } catch (error) {
      this.#logger.warn(`Could not delete old activity log entries: ${String(error)}`);
    }
  }
}

/** Describes a failed action. Only a `HoldfastError` with the outcome `rejected` proves that nothing changed. */
function failedWith(error: unknown): Ended {
  const known = error instanceof HoldfastError ? error : undefined;
  const failed = { status: 'failed', error: known?.code ?? 'INTERNAL' } as const;
  return known?.outcome === 'rejected' ? failed : { ...failed, uncertain: true };
}

import { randomUUID } from 'node:crypto';
import type { ActionOutcome, ActivityEntry, AdminRole, Clock, Enqueued, JobDetail, JobStore } from '@holdfast/contract';
import { HoldfastError } from '@holdfast/contract';
import { Inject, Injectable, Logger } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { enqueueInternal } from '../queues/enqueue-internal.js';
import { QueueSnapshots } from '../queues/queue-snapshots.js';
import { fullPage } from './full-page.js';

export const ACTIVITY_QUEUE = 'holdfast.activity';
export const ACTIVITY_RETENTION = { ageMs: 90 * 86_400_000, count: 10_000 } as const;

/** An entry is a delayed job that becomes ready this long before it expires. No worker claims it. */
const READY_BEFORE_EXPIRY_MS = 60_000;
const TRIM_EVERY = 100;
const PAGE_ROWS = 200;
const ENTRIES = { queue: ACTIVITY_QUEUE, state: 'scheduled' } as const;

/** An entry whose action is in progress. Writing it again with the same key replaces it. */
export interface PendingEntry {
  readonly key: string;
  readonly entry: StoredEntry;
}

/** The payload of an entry's job. */
export type StoredEntry = Omit<ActivityEntry, 'id'>;

type Ended = Pick<ActivityEntry, 'status' | 'outcome' | 'cloned' | 'error' | 'uncertain'>;

/** Who performs an action, and why. */
export interface ActingPerson {
  readonly actor: string;
  readonly role: AdminRole;
  readonly reason?: string;
}

/**
 * The audit trail of operator actions. Entries are stored as jobs of an internal queue that has no worker, so they are
 * as durable as jobs on every store. An entry is written before its action starts.
 */
@Injectable()
export class ActivityLog {
  readonly #store: JobStore;
  readonly #snapshots: QueueSnapshots;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #logger = new Logger('HoldfastAdmin');
  #written = 0;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    snapshots: QueueSnapshots,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
  ) {
    this.#store = store;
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
    return (await this.beginOnce(by, act, target, key)).begun;
  }

  /** Like `begin`, but also returns the existing entry with this key as `before`. That entry is not changed. */
  async beginOnce(
    by: ActingPerson,
    act: string,
    target: ActivityEntry['target'],
    key: string,
  ): Promise<{ begun: PendingEntry; before?: StoredEntry }> {
    const entry = { atMs: this.#clock.now(), ...by, act, target, status: 'begun' as const };
    const begun = { key, entry };
    const written = await this.#write(begun, 'keep');
    // Also trims on the first write, because a process may never reach `TRIM_EVERY` actions.
    if (this.#written++ % TRIM_EVERY === 0) await this.#trim();
    const before = written?.outcome === 'duplicate' ? await this.#store.job(written.id) : undefined;
    return before === undefined ? { begun } : { begun, before: contents(before) };
  }

  async end(begun: PendingEntry, outcome: ActionOutcome | undefined, error?: string): Promise<void> {
    const ended = error === undefined ? { status: 'done' as const } : { status: 'failed' as const, error };
    await this.#end(begun, { ...ended, ...(outcome === undefined ? {} : { outcome }) });
  }

  async #end({ key, entry }: PendingEntry, ended: Ended): Promise<void> {
    // Also after an error, because part of the action may have been applied.
    this.#snapshots.invalidate();
    await this.#write({ key, entry: { ...entry, ...ended } }, 'replace');
  }

  /** Lists entries, newest first. @throws CursorInvalidError */
  async list(limit: number, cursor: string | undefined): Promise<{ entries: ActivityEntry[]; next?: string }> {
    const page = await fullPage(this.#store, ENTRIES, limit, cursor);
    const jobs = await Promise.all(page.rows.map(({ id }) => this.#store.job(id)));
    const entries = jobs.flatMap((job) => (job === undefined ? [] : [{ id: job.id, ...contents(job) }]));
    return { entries, ...(page.next === undefined ? {} : { next: page.next }) };
  }

  /**
   * A full disk must not stop operators from freeing space, so the action proceeds without an entry. The store still
   * records the actor and the reason with the action itself.
   */
  async #write({ key, entry }: PendingEntry, onConflict: 'keep' | 'replace'): Promise<Enqueued | undefined> {
    const job = {
      queue: ACTIVITY_QUEUE,
      name: entry.act,
      payload: JSON.stringify(entry),
      delayMs: ACTIVITY_RETENTION.ageMs - READY_BEFORE_EXPIRY_MS,
      expiresInMs: ACTIVITY_RETENTION.ageMs,
      dedupe: { key, onConflict },
    };
    try {
      const [written] = await enqueueInternal(this.#store, job);
      return written;
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.code !== 'STORE_FULL') throw error;
      this.#logger.warn(
        `The store is full, so the ${entry.act} action by ${JSON.stringify(entry.actor)} is missing from the activity log.`,
      );
      return undefined;
    }
  }

  /** Deletes entries beyond the retention limit. A failure is only logged, because the next trim catches up. */
  async #trim(): Promise<void> {
    try {
      const [queue] = await this.#store.queues([ACTIVITY_QUEUE]);
      if ((queue?.counts.scheduled ?? 0) > ACTIVITY_RETENTION.count) await this.#removeOld();
    } catch (error) {
      this.#logger.warn(`Could not delete old activity log entries: ${String(error)}`);
    }
  }

  async #removeOld(): Promise<void> {
    let cursor: string | undefined;
    for (let seen = 0; ; seen += PAGE_ROWS) {
      const page = await fullPage(this.#store, ENTRIES, PAGE_ROWS, cursor);
      if (seen >= ACTIVITY_RETENTION.count && page.rows.length > 0) {
        await this.#store.remove({ ids: page.rows.map(({ id }) => id) }, { actor: 'holdfast', reason: 'too old' });
      }
      if (page.next === undefined) return;
      cursor = page.next;
    }
  }
}

/** Describes a failed action. Only a `HoldfastError` with the outcome `rejected` proves that nothing changed. */
function failedWith(error: unknown): Ended {
  const known = error instanceof HoldfastError ? error : undefined;
  const failed = { status: 'failed', error: known?.code ?? 'INTERNAL' } as const;
  return known?.outcome === 'rejected' ? failed : { ...failed, uncertain: true };
}

function contents({ payload }: JobDetail): StoredEntry {
  return JSON.parse(String(payload)) as StoredEntry;
}

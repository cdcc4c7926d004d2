import type { EntryWrite, JobStore } from '@holdfast/contract';
import {
  expireEntries,
  HEARTBEAT_NAMESPACES,
  isRenewed,
  readKeys,
  readPrefix,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { DAY_MS } from '../calendar/zone.js';
import type { Origin } from '../changes.js';
import { type ScheduleRecord, scheduleId } from './schedule-record.js';
import type { ScheduleResults } from './schedule-results.js';

interface StoredResults {
  readonly results: ScheduleResults;
  readonly version: string | null;
}

/** The hashes of the definitions that running processes declare, by schedule id. */
export type LiveDeclarations = ReadonlyMap<string, ReadonlySet<string>>;

const NAMESPACE = HEARTBEAT_NAMESPACES.scheduleNotes;
// The key of a note is one of the prefixes below, followed by the id of a schedule unless its comment says otherwise.
/** What one process declares, by the id of its scheduler. It expires unless the process renews it. */
const PROCESS = 'process/';
/** Who removed a schedule. It is kept for 30 days. */
const REMOVED = 'removed/';
/** Marks a schedule that may need attention but is not in the due list, so that finding those needs no scan. */
const WATCHED = 'watched/';
/** A period in which schedules were written, by its start. One in the future reveals that the clock was set back. */
const PERIOD = 'hour/';
/** A schedule's `ScheduleResults`, which a worker writes after its ack. They are kept for 400 days. */
const RESULTS = 'results/';
/** Marks a schedule whose results have `failing`. */
const FAILING = 'failing/';

/** A clock that is set back by less than this may go unnoticed. Earlier releases recorded whole hours. */
const PERIOD_MS = 5 * 60_000;
/** Each scheduler chooses its own timeout. This accepts every expiry within the next day. */
const LONGEST_HEARTBEAT = { timeoutMs: DAY_MS / 2 };
const REMOVAL_KEPT_MS = 30 * DAY_MS;
/** Longer than a yearly schedule needs. Results expire because an older release removes a schedule without them. */
const RESULTS_KEPT_MS = 400 * DAY_MS;

/** The small entries that accompany the schedules. The due time of a note is its expiry. */
export class ScheduleNotes {
  readonly #store: JobStore;

  constructor(store: JobStore) {
    this.#store = store;
  }

  /** @param hashes The hash of each declared definition, by schedule id. */
  async announce(process: string, hashes: ReadonlyMap<string, string>, untilMs: number): Promise<void> {
    const write = note(PROCESS + process, JSON.stringify([...hashes]));
    await this.#store.commit({ writes: [{ ...write, dueAtMs: untilMs }] });
  }

  async withdraw(process: string): Promise<void> {
    await this.#store.commit({ writes: [note(PROCESS + process, null)] });
  }

  async liveDeclarations(): Promise<LiveDeclarations> {
    const live = new Map<string, Set<string>>();
    for await (const { entries, nowMs } of readPrefix(this.#store, NAMESPACE, PROCESS)) {
      for (const { value } of entries.filter((entry) => isRenewed(LONGEST_HEARTBEAT, entry, nowMs))) {
        for (const [id, hash] of JSON.parse(value) as [string, string][]) {
          live.set(id, (live.get(id) ?? new Set<string>()).add(hash));
        }
      }
    }
    return live;
  }

  async removalOf(id: string): Promise<Origin | undefined> {
    const [entry] = (await readKeys(this.#store, NAMESPACE, [REMOVED + id])).entries;
    return entry && (JSON.parse(entry.value) as Origin);
  }

  /**
   * Returns, by id, a write that conflicts if the schedule is removed from now on. It deletes the note of an earlier
   * removal, so use it only for a schedule that is then found to exist.
   */
  async removalGuards(ids: readonly string[]): Promise<Map<string, EntryWrite>> {
    const { entries } = await readKeys(
      this.#store,
      NAMESPACE,
      ids.map((id) => REMOVED + id),
    );
    const versions = new Map(entries.map(({ key, version }) => [key, version]));
    return new Map(
      ids.map((id) => [id, { ...note(REMOVED + id, null), ifVersion: versions.get(REMOVED + id) ?? null }]),
    );
  }

  /** Returns the ids of the first 1,000 watched schedules. */
  watchedIds(): Promise<string[]> {
    return this.#namesAfter(WATCHED);
  }

  /** Returns the ids of the first 1,000 failing schedules. */
  failingIds(): Promise<string[]> {
    return this.#namesAfter(FAILING);
  }

  /** Returns the results of each schedule, in input order. */
  async resultsOf(
    schedules: readonly Pick<ScheduleRecord, 'queue' | 'key' | 'createdAtMs'>[],
  ): Promise<StoredResults[]> {
    if (schedules.length === 0) return [];
    const keys = schedules.map(({ queue, key }) => RESULTS + scheduleId(queue, key));
    const { entries } = await readKeys(this.#store, NAMESPACE, keys);
    const byKey = new Map(entries.map((entry) => [entry.key, entry]));
    return schedules.map(({ createdAtMs }, index) => {
      const entry = byKey.get(keys[index]!);
      const stored = entry && (JSON.parse(entry.value) as ScheduleResults);
      const results = stored?.createdAtMs === createdAtMs ? stored : { createdAtMs, byJob: {} };
      return { results, version: entry?.version ?? null };
    });
  }

  /** Returns the starts of the recorded periods, oldest first. */
  async periods(): Promise<number[]> {
    return (await this.#namesAfter(PERIOD)).map(Number).sort((one, other) => one - other);
  }

  /** Replaces the notes of these periods with that of `keptMs`. */
  async replacePeriods(periods: readonly number[], keptMs: number): Promise<void> {
    const others = periods.filter((periodMs) => periodMs !== keptMs).slice(1 - STORE_LIMITS.entriesMax);
    if (others.length === 0) return;
    await this.#store.commit({ writes: [periodNote(keptMs), ...others.map((one) => note(PERIOD + one, null))] });
  }

  deleteExpired(): Promise<void> {
    return expireEntries(this.#store, NAMESPACE);
  }

  async #namesAfter(prefix: string): Promise<string[]> {
    const page = await this.#store.entries({ namespace: NAMESPACE, prefix, limit: STORE_LIMITS.entriesMax });
    return page.entries.map(({ key }) => key.slice(prefix.length));
  }
}

export function resultNotes(id: string, before: StoredResults, results: ScheduleResults, nowMs: number): EntryWrite[] {
  const dueAtMs = Math.floor(nowMs) + RESULTS_KEPT_MS;
  const write = { ...note(RESULTS + id, JSON.stringify(results)), dueAtMs, ifVersion: before.version };
  if (results.failing !== undefined) return [write, { ...note(FAILING + id, ''), dueAtMs }];
  return before.results.failing === undefined ? [write] : [write, note(FAILING + id, null)];
}

/** Records who removed a schedule, and deletes its other notes. */
export function removalNotes(id: string, origin: Origin): EntryWrite[] {
  const removal = { ...note(REMOVED + id, JSON.stringify(origin)), dueAtMs: origin.atMs + REMOVAL_KEPT_MS };
  return [...[WATCHED, RESULTS, FAILING].map((prefix) => note(prefix + id, null)), removal];
}

export function watchNote(id: string, isWatched: boolean): EntryWrite {
  return note(WATCHED + id, isWatched ? '' : null);
}

export function periodOf(atMs: number): number {
  return atMs - (atMs % PERIOD_MS);
}

export function periodNote(periodMs: number): EntryWrite {
  return note(PERIOD + periodMs, '');
}

function note(key: string, value: string | null): EntryWrite {
  return { namespace: NAMESPACE, key, value };
}

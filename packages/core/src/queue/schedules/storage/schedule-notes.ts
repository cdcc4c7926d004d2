import type { EntryStore, EntryWrite } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { readKeys, readPrefix } from '../../read-entries.js';
import { DAY_MS } from '../calendar/zone.js';
import type { Origin } from '../changes.js';

/** The hashes of the definitions that running processes declare, by schedule id. */
export type LiveDeclarations = ReadonlyMap<string, ReadonlySet<string>>;

const NAMESPACE = 'holdfast.schedule-notes';
/** What one process declares. It expires unless the process renews it. */
const PROCESS = 'process/';
/** Who removed a schedule. */
const REMOVED = 'removed/';
/** Marks a schedule that may need attention but is not in the due list, so that finding those needs no scan. */
const WATCHED = 'watched/';
/** An hour in which schedules were written. One in the future reveals that the clock was wrong. */
const HOUR = 'hour/';

export const HOUR_MS = 3_600_000;
const REMOVAL_KEPT_MS = 30 * DAY_MS;

/** The small entries that accompany the schedules. The due time of a note is its expiry. */
export class ScheduleNotes {
  readonly #store: EntryStore;

  constructor(store: EntryStore) {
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
      for (const { value, dueAtMs = 0 } of entries) {
        // A note that expires far in the future was written while the clock was wrong.
        if (dueAtMs <= nowMs || dueAtMs > nowMs + DAY_MS) continue;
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

  /** Returns the ids of the first 1,000 watched schedules. */
  async watchedIds(): Promise<string[]> {
    const page = await this.#store.entries({ namespace: NAMESPACE, prefix: WATCHED, limit: STORE_LIMITS.entriesMax });
    return page.entries.map(({ key }) => key.slice(WATCHED.length));
  }

  /** Returns the starts of the recorded hours, oldest first. */
  async hours(): Promise<number[]> {
    const page = await this.#store.entries({ namespace: NAMESPACE, prefix: HOUR, limit: STORE_LIMITS.entriesMax });
    return page.entries.map(({ key }) => Number(key.slice(HOUR.length))).sort((one, other) => one - other);
  }

  async deleteHours(hours: readonly number[]): Promise<void> {
    if (hours.length > 0) await this.#store.commit({ writes: hours.map((hourMs) => note(HOUR + hourMs, null)) });
  }

  async deleteExpired(): Promise<void> {
    for (;;) {
      const page = await this.#store.entries({ namespace: NAMESPACE, due: true, limit: STORE_LIMITS.entriesMax });
      if (page.entries.length === 0) return;
      const writes = page.entries.map(({ key, version }) => ({ ...note(key, null), ifVersion: version }));
      const { outcome } = await this.#store.commit({ writes });
      if (outcome === 'conflict' || !page.more) return;
    }
  }
}

export function removalNote(id: string, origin: Origin): EntryWrite {
  return { ...note(REMOVED + id, JSON.stringify(origin)), dueAtMs: origin.atMs + REMOVAL_KEPT_MS };
}

export function watchNote(id: string, isWatched: boolean): EntryWrite {
  return note(WATCHED + id, isWatched ? '' : null);
}

export function hourNote(hourMs: number): EntryWrite {
  return note(HOUR + hourMs, '');
}

function note(key: string, value: string | null): EntryWrite {
  return { namespace: NAMESPACE, key, value };
}

import type {
  Entry,
  EntryWrite,
  JobStore,
  LimitSettings,
  LimitsByKind,
  LimitTarget,
  QueueLimits,
  QueuePause,
} from '@holdfast/contract';
import {
  expireEntries,
  LIMITS_NAMESPACE,
  limitKey,
  parseLimitEntry,
  pauseEndMs,
  readKeys,
  readPrefix,
} from '@holdfast/contract/internal';

/** Below the number of writes that a commit allows. */
const CHANGES_PER_COMMIT = 500;

/** The settings of some targets, as they were read. Pauses that had ended are left out. */
export class StoredLimits {
  /** The store's wall-clock time when it read the settings. */
  readonly nowMs: number;
  readonly #entries: ReadonlyMap<string, Entry>;

  constructor({ entries, nowMs }: { readonly entries: readonly Entry[]; readonly nowMs: number }) {
    this.#entries = new Map(entries.map((entry) => [entry.key, entry]));
    this.nowMs = nowMs;
  }

  of<Target extends LimitTarget>(target: Target): LimitSettings<LimitsByKind[Target['kind']]> {
    const entry = this.#entries.get(limitKey(target));
    return entry === undefined ? {} : (currentSettings(entry, this.nowMs) as LimitSettings<never>);
  }

  /** `null` if the target has no entry. */
  versionOf(target: LimitTarget): string | null {
    return this.#entries.get(limitKey(target))?.version ?? null;
  }
}

export interface LimitChange {
  readonly target: LimitTarget;
  /** Returns the new settings. Called again if another process writes in between. */
  apply(settings: LimitSettings, nowMs: number): NewSettings;
}

/** A part that is `undefined` is removed. */
type NewSettings = { readonly [Part in keyof LimitSettings]?: LimitSettings[Part] | undefined };

/** Stores the settings of each target as one entry. Every write compares the version, so no update is lost. */
export class LimitTable {
  readonly #store: JobStore;

  constructor(store: JobStore) {
    this.#store = store;
  }

  async read(targets: readonly LimitTarget[]): Promise<StoredLimits> {
    return new StoredLimits(await readKeys(this.#store, LIMITS_NAMESPACE, targets.map(limitKey)));
  }

  /** Lists the groups that have a pause or limits of their own. `more` says whether `limit` cut the list short. */
  async groupsWithSettings(queue: string, prefix: string, limit: number): Promise<{ groups: string[]; more: boolean }> {
    const page = await this.#store.entries({ namespace: LIMITS_NAMESPACE, prefix: groupKey(queue, prefix), limit });
    const current = page.entries.filter((entry) => encoded(currentSettings(entry, page.nowMs)) !== null);
    return { groups: current.map(({ key }) => key.slice(groupKey(queue, '').length)), more: page.more };
  }

  /** Yields the paused groups of a queue in key order, whether or not they have jobs. */
  async *pausedGroups(queue: string, prefix = ''): AsyncGenerator<{ group: string; paused: QueuePause }> {
    for await (const { entries, nowMs } of readPrefix(this.#store, LIMITS_NAMESPACE, groupKey(queue, prefix))) {
      for (const entry of entries) {
        const { paused } = currentSettings(entry, nowMs);
        if (paused !== undefined) yield { group: entry.key.slice(groupKey(queue, '').length), paused };
      }
    }
  }

  /** The names of the limiters that have settings or that a queue lists. */
  async limiterNames(): Promise<Set<string>> {
    const names = new Set<string>();
    for (const prefix of [limitKey({ kind: 'limiter', limiter: '' }), limitKey({ kind: 'queue', queue: '' })]) {
      for await (const { entries } of readPrefix(this.#store, LIMITS_NAMESPACE, prefix)) {
        for (const { target, settings } of entries.map(({ key, value }) => parseLimitEntry(key, value))) {
          if (target.kind === 'limiter') names.add(target.limiter);
          for (const name of (settings as LimitSettings<QueueLimits>).declared?.limiters ?? []) names.add(name);
        }
      }
    }
    return names;
  }

  /** Applies the changes in order, and writes only the settings that differ. Returns whether any did. */
  async update(changes: readonly LimitChange[]): Promise<boolean> {
    let hasWritten = false;
    for (let from = 0; from < changes.length; from += CHANGES_PER_COMMIT) {
      if (await this.#updateAtomically(changes.slice(from, from + CHANGES_PER_COMMIT))) hasWritten = true;
    }
    return hasWritten;
  }

  async #updateAtomically(changes: readonly LimitChange[]): Promise<boolean> {
    for (;;) {
      const stored = await this.read(changes.map(({ target }) => target));
      const writes = changes.flatMap((change) => writesOf(change, stored));
      if (writes.length === 0) return false;
      // An entry is due if it holds nothing but a pause that has ended.
      await expireEntries(this.#store, LIMITS_NAMESPACE, { essential: true });
      // A full disk must keep neither an operator from acting nor the application from starting.
      const { outcome } = await this.#store.commit({ writes, essential: true });
      if (outcome === 'committed') return true;
    }
  }
}

function groupKey(queue: string, group: string): string {
  return limitKey({ kind: 'group', queue, group });
}

function currentSettings({ key, value }: Entry, nowMs: number): LimitSettings {
  const { settings } = parseLimitEntry(key, value);
  const { paused, ...limits } = settings;
  return pauseEndMs(settings) > nowMs ? settings : limits;
}

/** Equal settings give equal text. `null` if there is nothing to store. */
function encoded({ declared, override, paused }: NewSettings): string | null {
  return (declared ?? override ?? paused) === undefined ? null : JSON.stringify({ declared, override, paused });
}

function writesOf({ target, apply }: LimitChange, stored: StoredLimits): EntryWrite[] {
  const before = stored.of(target);
  const after = apply(before, stored.nowMs);
  const value = encoded(after);
  if (value === encoded(before)) return [];
  const write = { namespace: LIMITS_NAMESPACE, key: limitKey(target), value, ifVersion: stored.versionOf(target) };
  const dueAtMs = (after.declared ?? after.override) === undefined ? after.paused?.untilMs : undefined;
  return [dueAtMs === undefined ? write : { ...write, dueAtMs }];
}

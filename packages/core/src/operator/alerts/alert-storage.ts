import type { Clock, EntryWrite, JobStore } from '@holdfast/contract';
import { HEARTBEAT_NAMESPACES, readPrefix } from '@holdfast/contract/internal';
import { RULES } from '../warnings/rules.js';
import { type AlertState, emptyState, type StoredAlert } from './alert-state.js';

export const ALERTS_NAMESPACE = HEARTBEAT_NAMESPACES.alerts;
const namespace = ALERTS_NAMESPACE;
const STATE = 'state';
/** `cleared/<time>/<id>` holds an alert that has cleared, and is due when it expires. */
const CLEARED = 'cleared/';
const RETENTION = { ageMs: 30 * 86_400_000, count: 1000 };
const TRIM_BATCH = 100;

export interface Draft {
  readonly state: AlertState;
  readonly nowMs: number;
  /** Receives the alerts to add to the history. */
  readonly cleared: StoredAlert[];
}

export interface AlertStorage {
  /** Applies what `change` does to the draft atomically. After a conflict, it is called again with a new draft. */
  update<Result>(change: (draft: Draft) => Result): Promise<Result>;
}

/** Keeps alerts in a store's entries. An update that changes nothing writes nothing. */
export class StoredAlerts implements AlertStorage {
  readonly #store: JobStore;
  readonly #essential: boolean;

  /** @param options See `Commit`. */
  constructor(store: JobStore, { essential = false } = {}) {
    this.#store = store;
    this.#essential = essential;
  }

  async read(): Promise<{ state: AlertState; nowMs: number; version: string | null }> {
    const { entries, nowMs } = await this.#store.entries({ namespace, keys: [STATE] });
    const [entry] = entries;
    const state = entry === undefined ? emptyState() : (JSON.parse(entry.value, upgrade) as AlertState);
    return { state, nowMs: Math.floor(nowMs), version: entry?.version ?? null };
  }

  async update<Result>(change: (draft: Draft) => Result): Promise<Result> {
    for (;;) {
      const { state, nowMs, version } = await this.read();
      const before = JSON.stringify(state);
      const cleared: StoredAlert[] = [];
      const result = change({ state, nowMs, cleared });
      const value = JSON.stringify(state);
      if (value === before && cleared.length === 0) return result;
      const writes = [{ namespace, key: STATE, value, ifVersion: version }, ...cleared.map(historyEntry)];
      if ((await this.#store.commit({ writes, essential: this.#essential })).outcome === 'committed') return result;
    }
  }

  /** The alerts that have cleared. An expired one is hidden until `trim` deletes it. */
  async history(): Promise<StoredAlert[]> {
    const alerts: StoredAlert[] = [];
    for await (const { entries, nowMs } of readPrefix(this.#store, namespace, CLEARED)) {
      for (const { value, dueAtMs = 0 } of entries)
        if (dueAtMs > nowMs) alerts.push(JSON.parse(value, upgrade) as StoredAlert);
    }
    return alerts;
  }

  /** Deletes the cleared alerts that exceed the retention. */
  async trim(): Promise<void> {
    for (;;) {
      const oldest = await this.#store.entries({ namespace, prefix: CLEARED, limit: TRIM_BATCH, count: true });
      const excess = (oldest.total ?? 0) - RETENTION.count;
      const writes = oldest.entries
        .filter(({ dueAtMs = 0 }, index) => index < excess || dueAtMs <= oldest.nowMs)
        .map(({ key }) => ({ namespace, key, value: null }));
      if (writes.length === 0) return;
      await this.#store.commit({ writes });
    }
  }
}

/** The alerts of earlier releases have no severity, and some have an internal count. */
function upgrade(_key: string, value: (Partial<StoredAlert> & { count?: number }) | null): unknown {
  if (value?.kind === undefined || value.severity !== undefined) return value;
  const { count: _count, ...alert } = value;
  return { ...alert, severity: RULES[value.kind]?.severity ?? 'warning' };
}

function historyEntry(alert: StoredAlert): EntryWrite {
  const { id, clearedAtMs = alert.firedAtMs } = alert;
  const key = `${CLEARED}${new Date(clearedAtMs).toISOString()}/${id}`;
  return { namespace, key, value: JSON.stringify(alert), dueAtMs: clearedAtMs + RETENTION.ageMs };
}

/** Keeps the alerts about the store itself, which cannot be stored while they fire. */
export class MemoryAlerts implements AlertStorage {
  readonly state: AlertState = emptyState();
  readonly cleared: StoredAlert[] = [];
  readonly #clock: Pick<Clock, 'now'>;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  async update<Result>(change: (draft: Draft) => Result): Promise<Result> {
    return change({ state: this.state, nowMs: this.#clock.now(), cleared: this.cleared });
  }
}

import type { JobStore, LimitTarget } from '@holdfast/contract';
import {
  limitKey,
  parseLimitKey,
  RETENTION_NAMESPACE,
  readKeys,
  retentionKey,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { LimitTable } from '../limits/limit-table.js';

/** A setting as JSON, or `null` if none is stored. Equal settings have equal text. */
export type SettingValue = string | null;

/** Values by setting name. A limit is named by its `limitKey`, and a retention by `retentionSetting`. */
export type SettingValues = Readonly<Record<string, SettingValue>>;

const RETENTION = 'retention/';

export function retentionSetting(queue?: string): string {
  return RETENTION + retentionKey(queue);
}

/** The names of a queue's settings, by their option. */
export function settingsOfQueue(queue: string): Record<'limits' | 'groups' | 'retention', string> {
  const [limits, groups] = [limitKey({ kind: 'queue', queue }), limitKey({ kind: 'groups', queue })];
  return { limits, groups, retention: retentionSetting(queue) };
}

export function isRetention(setting: string): boolean {
  return setting.startsWith(RETENTION);
}

/** Names a setting in a log line. */
export function describeSetting(setting: string): string {
  if (setting === retentionSetting()) return 'the retention of the store';
  if (isRetention(setting)) return `the retention of the queue "${setting.slice(retentionSetting('').length)}"`;
  const target = targetOf(setting);
  if (target.kind === 'limiter') return `the limiter "${target.limiter}"`;
  return `the ${target.kind === 'queue' ? 'limits' : 'groups'} of the queue "${target.queue}"`;
}

/** Reads and writes declared limits and retention alike. It leaves overrides as they are. */
export class SettingTable {
  readonly #store: JobStore;
  readonly #limits: LimitTable;

  constructor(store: JobStore) {
    this.#store = store;
    this.#limits = new LimitTable(store);
  }

  /** Settings that are not stored are left out. */
  async read(settings: readonly string[]): Promise<SettingValues> {
    const values: Record<string, SettingValue> = {};
    const targets = settings.filter((setting) => !isRetention(setting)).map(targetOf);
    const keys = settings.filter(isRetention).map(keyOf);
    if (targets.length > 0) {
      const stored = await this.#limits.read(targets);
      for (const target of targets) {
        const { declared } = stored.of(target);
        if (declared !== undefined) values[limitKey(target)] = JSON.stringify(declared);
      }
    }
    if (keys.length > 0) {
      const { entries } = await readKeys(this.#store, RETENTION_NAMESPACE, keys);
      for (const { key, value } of entries) values[RETENTION + key] = value;
    }
    return values;
  }

  async write(values: SettingValues): Promise<void> {
    const all = Object.entries(values);
    await this.#limits.update(
      all
        .filter(([setting]) => !isRetention(setting))
        .map(([setting, value]) => ({
          target: targetOf(setting),
          apply: (stored) => ({ ...stored, declared: value === null ? undefined : JSON.parse(value) }),
        })),
    );
    const writes = all
      .filter(([setting]) => isRetention(setting))
      .map(([setting, value]) => ({ namespace: RETENTION_NAMESPACE, key: keyOf(setting), value }));
    while (writes.length > 0) {
      await this.#store.commit({ writes: writes.splice(0, STORE_LIMITS.entriesMax), essential: true });
    }
  }
}

function keyOf(setting: string): string {
  return setting.slice(RETENTION.length);
}

function targetOf(setting: string): LimitTarget {
  return parseLimitKey(setting) as LimitTarget;
}

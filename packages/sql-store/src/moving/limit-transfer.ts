import type { LimitScope, Starts } from '@holdfast/contract';
import {
  LIMITS_NAMESPACE,
  limitKey,
  limitsInForce,
  parseLimitEntry,
  parseLimitKey,
  startsEndMs,
} from '@holdfast/contract/internal';
import type { ExportedJob, MovedEntry, MovedUsage } from '@holdfast/contract/moving';
import { newVersion } from '../rows/entry-rows.js';
import type { ScopeRow } from '../rows/limit-rows.js';
import type { TableReader, TableRow, TableWriter } from './movable-rows.js';

const BATCH_SCOPES = 1000;

export async function* exportLimitUsage(rows: TableReader): AsyncGenerator<MovedUsage[]> {
  for (let after = ''; ;) {
    const batch = await rows.scopes(after, BATCH_SCOPES);
    if (batch.length === 0) return;
    const usage = batch.flatMap(usageOf);
    if (usage.length > 0) yield usage;
    after = batch.at(-1)!.scope_key;
  }
}

function usageOf({ scope_key, starts: text, held_until_ms: heldUntilMs }: ScopeRow): MovedUsage[] {
  const starts: Starts = JSON.parse(text);
  if (starts.length === 0 && heldUntilMs === 0) return [];
  return [{ scope: parseLimitKey(scope_key) as LimitScope, starts, ...(heldUntilMs > 0 && { heldUntilMs }) }];
}

/** A wake-up for each group with a ready job. The first claim or sweep makes lanes of them. */
export function wakeupRows(jobs: readonly ExportedJob[], queueId: (queue: string) => number): TableRow[] {
  const rows = jobs.flatMap(({ state, queue, group }) =>
    state === 'ready' && group !== undefined ? [{ queue_id: queueId(queue), group_key: group }] : [],
  );
  return [...new Map(rows.map((row) => [`${row.queue_id} ${row.group_key}`, row])).values()];
}

/** Imports starts and holds. It must see the entries first, to learn how long starts can matter. */
export class LimitImport {
  #hasSettings = false;
  #perMsMax = 0;

  /** Passes the entries through. */
  async *observe(batches: AsyncIterable<readonly MovedEntry[]>): AsyncGenerator<readonly MovedEntry[]> {
    for await (const entries of batches) {
      for (const { namespace, key, value } of entries) {
        if (namespace !== LIMITS_NAMESPACE) continue;
        this.#hasSettings = true;
        this.#perMsMax = Math.max(this.#perMsMax, limitsInForce(parseLimitEntry(key, value).settings).rate?.perMs ?? 0);
      }
      yield entries;
    }
  }

  async write(batches: AsyncIterable<readonly MovedUsage[]>, tables: TableWriter): Promise<void> {
    if (this.#hasSettings) await tables.insert('limit_revision', [{ one: true, revision: newVersion() }]);
    for await (const usage of batches) {
      const rows = usage.map(({ scope, starts, heldUntilMs = 0 }) => ({
        scope_key: limitKey(scope),
        starts: JSON.stringify(starts),
        line: '[]',
        held_at_ms: 0,
        held_until_ms: heldUntilMs,
        expires_at_ms: Math.max(heldUntilMs, startsEndMs(starts, { max: 1, perMs: this.#perMsMax })),
      }));
      await tables.insert('limit_scope', rows);
    }
  }
}

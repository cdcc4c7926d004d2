import { boundsOf, deadJobsHold, exceedsBounds, keptUntilMs, retentionOf } from '@holdfast/contract/internal';
import { together } from '../connection/pipeline.js';
import type { RulesCache } from '../limits/rules-cache.js';
import type { RetentionCache } from '../maintenance/retention-cache.js';
import type { EndedHolderColumns, KeyHolderRow, KeyRow, KeyWindowRow } from '../rows/enqueue-rows.js';
import type { Queries } from '../statements.js';

export interface KeyUse {
  readonly holders: readonly KeyHolderRow[];
  readonly windows: readonly KeyWindowRow[];
  /** The jobs that would hold a key if they had not expired. See `expired-holders.ts`. */
  readonly expired: readonly (KeyRow & { readonly number: number })[];
}

/**
 * Reads what holds dedupe keys. A job that has expired, or that retention does not keep, stays in the tables until a
 * sweep reaches it, but holds no key.
 */
export class HeldKeys {
  readonly rules: RulesCache;
  readonly #retention: RetentionCache;

  constructor(retention: RetentionCache, rules: RulesCache) {
    this.#retention = retention;
    this.rules = rules;
  }

  /** Holders are read before windows, because an ack turns one into the other. */
  async read(queries: Queries, keys: readonly KeyRow[]): Promise<KeyUse> {
    const [holders, windows] = await together(
      queries,
      () => queries.run('keyHolders', [keys]),
      () => queries.run('keyWindows', [keys]),
    );
    const released = new Set<KeyWindowRow>(await this.#beyondRetention(queries, windows.filter(hasEndedHolder)));
    return {
      holders: holders.filter(({ is_expired }) => !is_expired),
      windows: windows.filter((window) => !window.is_expired && !released.has(window)),
      expired: [...holders, ...windows].filter(({ is_expired }) => is_expired),
    };
  }

  /**
   * The jobs that exceed a limit regardless of other jobs. Another process may just have changed the settings, so they
   * are read again, on the same connection because the pool may have no other.
   */
  async #beyondRetention(queries: Queries, ended: readonly EndedWindow[]): Promise<EndedWindow[]> {
    if (ended.length === 0) return [];
    const retention = await this.#retention.seenBy(queries);
    const beyond = ended.filter(({ queue, state, size, ended_at_ms, at_ms }) => {
      const bounds = boundsOf(retentionOf(retention, queue), state)!;
      const isOld = bounds.ageMs !== null && keptUntilMs(ended_at_ms, bounds.ageMs) <= at_ms;
      return isOld || exceedsBounds(bounds, 1, size);
    });
    if (!beyond.some(mayHoldGroup)) return beyond;
    const rules = await this.rules.current(queries);
    return beyond.filter((job) => !(mayHoldGroup(job) && deadJobsHold(rules.groups(job.queue))));
  }
}

type EndedWindow = KeyWindowRow & EndedHolderColumns & { readonly state: 'completed' | 'dead' };

function hasEndedHolder(window: KeyWindowRow): window is EndedWindow {
  return window.is_until_deleted === true && (window.state === 'completed' || window.state === 'dead');
}

function mayHoldGroup({ state, group_key }: EndedWindow): boolean {
  return state === 'dead' && group_key !== null;
}

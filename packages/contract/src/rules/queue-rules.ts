import type { JobStore } from '../job-store.js';
import { readPrefix } from './read-entries.js';
import { perStore } from './store-views.js';

/** Has an entry for each queue whose codec and defaults a process has published. */
export const QUEUE_RULES_NAMESPACE = 'holdfast.queue-rules';

/** Applications publish what their dashboards hide here, by mount path. */
export const REDACTION_NAMESPACE = 'holdfast.redaction';

/** The entries of `QUEUE_RULES_NAMESPACE` at the time when the store opened. */
export const openingRulesOf = perStore(() => new Map<string, string>());

/**
 * A first write cannot always wait for its queue's rules: the store may be closing, or the callers' transactions may
 * hold all connections. It then follows these, instead of writing plain JSON into a queue that is encrypted.
 */
export async function readOpeningRules(store: JobStore<unknown>): Promise<void> {
  try {
    for await (const { entries } of readPrefix(store, QUEUE_RULES_NAMESPACE, '')) {
      for (const { key, value } of entries) openingRulesOf(store).set(key, value);
    }
  } catch {
    // A damaged entry must not keep the store from opening, and each queue reads its rules again.
  }
}

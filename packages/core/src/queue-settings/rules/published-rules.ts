/** Stores the rules of each queue in an entry, as far as they are data. */

import type { JobStore } from '@holdfast/contract';
import {
  QUEUE_RULES_NAMESPACE as namespace,
  openingRulesOf,
  perStore,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import type { CodecProfile } from '../../codecs/codec-profile.js';
import type { JobDefaults } from '../../job-options/job-options.js';
import { chunksOf } from '../../runtime/chunks.js';
import { mergedDefaults, queuePartOf } from './job-defaults.js';
import { type CodecFields, codecFields, profileIn } from './published-codec.js';

export interface PublishedRules {
  readonly codec?: CodecProfile | undefined;
  readonly defaults?: JobDefaults | undefined;
  /** Whether an application has registered the queue. */
  readonly isRegistered?: boolean;
  /** Whether each part comes from a process that does not run the queue's jobs. */
  readonly isProducerCodec?: boolean;
  readonly isProducerDefaults?: boolean;
}

type EntryFields = Omit<PublishedRules, 'codec'> & CodecFields & { readonly queueDefaults?: JobDefaults };

/** The queues for which this process has published a custom codec in place of JSON. See `codecFields`. */
const replacedOn = perStore(() => new Set<string>());

/** Returns the parts to replace. It is called again if another process writes first. */
export type RuleChange = (stored: PublishedRules, queue: string) => PublishedRules;

/** Returns the rules of the queues after the change. Writes only those that it changes. */
export async function syncPublished(
  store: JobStore,
  queues: readonly string[],
  change?: RuleChange,
): Promise<Map<string, PublishedRules>> {
  const published = new Map<string, PublishedRules>();
  const isWritable = !store.capabilities.readOnly;
  const chunks = chunksOf([...new Set(queues)], STORE_LIMITS.entriesMax);
  for (const keys of chunks) {
    const entries = new Map((await store.entries({ namespace, keys })).entries.map((entry) => [entry.key, entry]));
    const replaced: string[] = [];
    const writes = keys.flatMap((key) => {
      const fields: EntryFields = JSON.parse(entries.get(key)?.value ?? '{}');
      const stored = rulesIn(fields);
      const changed = { ...stored, ...(isWritable && change?.(stored, key)) };
      published.set(key, changed);
      const value = stringify(changed, codecFields(changed.codec, fields, replacedOn(store).has(key)));
      if (value === stringify(stored, fields)) return [];
      if (stored.codec?.format === 'json' && changed.codec?.format === 'custom') replaced.push(key);
      return { namespace, key, value, ifVersion: entries.get(key)?.version ?? null };
    });
    if (writes.length > 0 && (await store.commit({ writes })).outcome === 'conflict') chunks.push(keys);
    else for (const key of replaced) replacedOn(store).add(key);
  }
  return published;
}

/** For a process that has not read the rules of a queue since it opened the store. */
export function rulesAtOpening(store: object, queue: string): PublishedRules {
  return rulesIn(JSON.parse(openingRulesOf(store).get(queue) ?? '{}'));
}

/** A worker publishes rules for its queue, as does an application that registers it. */
export async function hasPublishedRules(store: JobStore, queue: string): Promise<boolean> {
  return Boolean((await store.entries({ namespace, keys: [queue] })).entries.length);
}

function rulesIn({ format, id, readsJson, custom, defaults, queueDefaults, ...rest }: EntryFields): PublishedRules {
  return {
    ...rest,
    codec: profileIn({ format, id, readsJson, custom }),
    defaults: defaults && mergedDefaults(defaults, queueDefaults),
  };
}

/** Keeps the fields that only other releases know, which their processes rely on and would write again. */
function stringify(rules: PublishedRules, { format, id, readsJson, custom }: CodecFields): string {
  const { codec: _, defaults, isRegistered, isProducerCodec, isProducerDefaults, ...unknown } = rules;
  const queueDefaults = queuePartOf(defaults);
  return JSON.stringify({
    format,
    id,
    readsJson,
    custom,
    defaults,
    queueDefaults,
    isRegistered,
    isProducerCodec,
    isProducerDefaults,
    ...unknown,
  });
}

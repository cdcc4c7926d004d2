import { hash } from 'node:crypto';
import { compareKeys } from '@holdfast/contract/internal';
import type { EntryKeyRow, StripeRow } from '../rows/entry-rows.js';

/** Per namespace. All processes must map a key to the same stripe, so neither this nor the hash may ever change. */
export const STRIPES = 16;

/** The distinct stripes of the entries, in the order in which every commit locks them, so that none deadlock. */
export function stripesOf(entries: readonly EntryKeyRow[]): StripeRow[] {
  const stripes = new Map<string, StripeRow>();
  for (const { namespace, entry_key } of entries) {
    const stripe = Number.parseInt(hash('sha256', entry_key).slice(0, 2), 16) % STRIPES;
    stripes.set(`${stripe} ${namespace}`, { namespace, stripe });
  }
  return [...stripes.values()].sort(
    (one, other) => compareKeys(one.namespace, other.namespace) || one.stripe - other.stripe,
  );
}

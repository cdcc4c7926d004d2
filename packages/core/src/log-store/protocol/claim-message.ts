// A claim sends a long list of queues or names once. Later claims send its digest, which the host looks up. A host that
// does not know the digest rejects the claim with INVALID_ARGUMENT, and the client repeats it with the lists. That
// covers a reopen, a takeover and an eviction.

import { createHash } from 'node:crypto';
import type { ClaimRequest } from '@holdfast/contract';
import { checkedClaim } from '@holdfast/contract/internal';
import type { EngineClaim } from '../engine/engine-calls.js';

export type ListOrDigest = readonly string[] | string;

export interface ClaimMessage extends Omit<EngineClaim, 'queues' | 'names' | 'listsKey'> {
  readonly queues: ListOrDigest;
  readonly names?: ListOrDigest | undefined;
  /** The client accepts a recallable result (see `ClaimedBatch`). */
  readonly isRecallable?: boolean;
}

/** A result that is reported as received within this time is never recalled. Both ends rely on the same value. */
export function receiveWithinMs(leaseMs: number): number {
  return Math.min(500, leaseMs / 2);
}

/** Lists up to this length are always sent in full. */
const SHORT_LIST_MAX = 16;

/** Bounds the total length of the long lists that each end of a connection remembers. */
export const KNOWN_ENTRIES_MAX = 250_000;

export function isLongList(list: ListOrDigest | undefined): list is readonly string[] {
  return typeof list === 'object' && list.length > SHORT_LIST_MAX;
}

export function digestOf(list: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(list)).digest('base64url');
}

/** A digest is validated like a list of one name. */
export function checkedClaimMessage(message: ClaimMessage): ClaimMessage {
  const { queues, names } = message;
  const checked = checkedClaim({ ...message, queues: asList(queues), names: asList(names) } as ClaimRequest);
  return {
    ...checked,
    queues: typeof queues === 'string' ? queues : checked.queues,
    names: typeof names === 'string' ? names : checked.names,
    isRecallable: message.isRecallable === true,
  };
}

function asList(list: ListOrDigest | undefined): readonly string[] | undefined {
  return typeof list === 'string' ? [list] : list;
}

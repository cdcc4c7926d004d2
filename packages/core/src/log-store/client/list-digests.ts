import type { CheckedClaim } from '@holdfast/contract/rules';
import { LruMap } from '../../runtime/lru-map.js';
import {
  type ClaimMessage,
  digestOf,
  isLongList,
  KNOWN_ENTRIES_MAX,
  type ListOrDigest,
} from '../protocol/claim-message.js';

/** Replaces the long lists of a claim with their digests, once they have been sent. See claim-message.ts. */
export class ListDigests {
  /** By identity, because `checkedClaim` returns the same frozen copy for as long as a list is unchanged. */
  readonly #digests = new WeakMap<readonly string[], string>();
  readonly #sent = new LruMap<string, true>(KNOWN_ENTRIES_MAX);

  shorten(claim: CheckedClaim): Pick<ClaimMessage, 'queues' | 'names'> {
    return { queues: this.#shorten(claim.queues), names: claim.names && this.#shorten(claim.names) };
  }

  #shorten(list: readonly string[]): ListOrDigest {
    if (!isLongList(list)) return list;
    const digest = this.#digests.get(list) ?? digestOf(list);
    this.#digests.set(list, digest);
    if (this.#sent.get(digest)) return digest;
    this.#sent.set(digest, true, list.length);
    return list;
  }
}

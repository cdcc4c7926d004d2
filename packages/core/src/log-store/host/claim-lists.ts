import { InvalidArgumentError } from '@holdfast/contract';
import { LruMap } from '../../runtime/lru-map.js';
import type { EngineClaim } from '../engine/engine-calls.js';
import {
  type ClaimMessage,
  digestOf,
  isLongList,
  KNOWN_ENTRIES_MAX,
  type ListOrDigest,
} from '../protocol/claim-message.js';

/** The long lists of queues and names that one client has sent, by digest. See claim-message.ts. */
export class ClaimLists {
  readonly #lists = new LruMap<string, readonly string[]>(KNOWN_ENTRIES_MAX);

  /** @throws InvalidArgumentError if the message has an unknown digest */
  resolve(message: ClaimMessage): EngineClaim {
    const queues = this.#list('claim.queues', message.queues);
    const names = message.names === undefined ? undefined : this.#list('claim.names', message.names);
    const listsKey = JSON.stringify([this.#remember(message.queues), this.#remember(message.names)]);
    const { limit, leaseMs, waitMs, worker, concurrency = limit } = message;
    return { queues, names, listsKey, limit, leaseMs, waitMs, worker, concurrency };
  }

  #list(argument: string, sent: ListOrDigest): readonly string[] {
    const list = typeof sent === 'string' ? this.#lists.get(sent) : sent;
    if (list !== undefined) return list;
    throw new InvalidArgumentError(argument, sent, 'an array of names, or the digest of one that was sent before');
  }

  /** Stores a long list and returns its digest. Returns anything else unchanged. */
  #remember(sent: ListOrDigest | undefined): ListOrDigest | undefined {
    if (!isLongList(sent)) return sent;
    const digest = digestOf(sent);
    this.#lists.set(digest, sent, sent.length);
    return digest;
  }
}

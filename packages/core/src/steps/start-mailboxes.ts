import type { JobStore } from '@holdfast/contract';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { systemClock } from '../runtime/system-clock.js';
import { Mailboxes } from './mailboxes.js';

/** The system clock dates the messages that are sent in a transaction. All other times are the store's. */
export function createMailboxes(store: JobStore, queue: string, codec: PayloadCodec): Mailboxes {
  return new Mailboxes(store, queue, codec, systemClock);
}

import { types } from 'node:util';
import { InvalidArgumentError } from '@holdfast/contract';
import type { PayloadCodec } from './payload-codec.js';

/**
 * Stores strings and bytes unchanged, for payloads that are not JSON. A handler always receives a `Buffer`, because a
 * gateway stores any bytes that happen to be valid UTF-8 as text.
 * @example
 * new Queue('events', { store, codec: rawCodec });
 */
export const rawCodec: PayloadCodec = {
  encode(value, path) {
    if (typeof value === 'string' || types.isUint8Array(value)) return value;
    throw new InvalidArgumentError(path, value, 'a string or a Buffer, because the queue uses rawCodec');
  },
  decode: (payload) => Buffer.from(payload),
};

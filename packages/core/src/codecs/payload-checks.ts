/** Tries a codec on a payload. A codec that did not write it throws, but may return a wrong value if it is JSON. */

import type { Payload } from '@holdfast/contract';
import { readOr } from '../errors/error-cause.js';
import { defaultCodec } from './default-codec.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { richCodec } from './rich-codec.js';
import { isSameData } from './same-data.js';

export function decodes(codec: PayloadCodec, payload: Payload): boolean {
  return readOr(false, () => {
    codec.decode(payload);
    return true;
  });
}

export function isJson(payload: Payload): boolean {
  return decodes(defaultCodec, payload);
}

/** Whether the codec finds a value in this JSON, other than the one that the JSON itself stands for. */
export function readsDifferently(codec: PayloadCodec, json: Payload): boolean {
  return readOr(false, () => {
    const value = codec.decode(json);
    // A codec that unwraps an envelope returns `undefined` for JSON that has none.
    if (value === undefined) return codec.encode(value, 'payload') === json;
    return !isSameData(value, defaultCodec.decode(json));
  });
}

/** Whether this JSON can be the codec's encoding of another value. */
export function mayHaveEncoded(codec: PayloadCodec, json: Payload): boolean {
  if (codec !== richCodec) return readsDifferently(codec, json);
  // devalue reads most arrays without an error, but never writes an item that the first one does not lead to.
  const lengthOf = (payload: Payload): number | undefined => JSON.parse(payloadText(payload)).length;
  return readOr(false, () => lengthOf(richCodec.encode(richCodec.decode(json), 'payload')) === lengthOf(json));
}

import { type Payload, PayloadUnsupportedError } from '@holdfast/contract';
import { parse, stringify } from 'devalue';
import { type PayloadCodec, payloadText } from './payload-codec.js';

/**
 * A codec for values that JSON cannot hold: Date, BigInt, Map, Set, typed arrays, RegExp, URL, `undefined`, NaN,
 * infinities, -0, and repeated or circular references. Functions, symbols, promises and other class instances are
 * rejected with a `PayloadUnsupportedError` that names their path. A Buffer is decoded as a Uint8Array. It cannot read
 * payloads that another codec wrote.
 */
export const richCodec: PayloadCodec = {
  encode(value: unknown, path: string): string {
    try {
      return stringify(value);
    } catch (error) {
      throw new PayloadUnsupportedError(`${path}${pathIn(error)}`, messageOf(error), { cause: error });
    }
  },

  decode(payload: Payload): unknown {
    return parse(payloadText(payload));
  },
};

/** Errors from devalue carry the path of the offending value. */
function pathIn(error: unknown): string {
  const path: unknown = error instanceof Error && 'path' in error ? error.path : undefined;
  return typeof path === 'string' ? path : '';
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

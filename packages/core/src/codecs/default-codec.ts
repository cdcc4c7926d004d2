import type { Payload } from '@holdfast/contract';
import { findJsonProblem } from './json-check.js';
import { writeJson } from './json-writer.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { limitable } from './size-limit.js';
import { parseWithTypes } from './typed-strings.js';

/**
 * The default codec: JSON that also keeps the type of a `Date`, a `BigInt` and a `Buffer`. A class instance arrives as
 * what its `toJSON` method returns, or else as its fields. A value that would lose data (NaN, a `Map`, a function, a
 * circular reference) is rejected with a `PayloadNotJsonError` that names its path.
 *
 * Plain JSON values are written exactly as `jsonCodec` writes them, and everything that it wrote is read unchanged.
 */
export const defaultCodec: PayloadCodec = {
  encode: limitable((value, path, budget) => {
    if (findJsonProblem(value, budget) === undefined) return JSON.stringify(value);
    budget.reset();
    return writeJson(value, path, { budget });
  }),

  decode(payload: Payload): unknown {
    return parseWithTypes(payloadText(payload));
  },
};

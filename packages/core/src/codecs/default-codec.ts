import type { Payload } from '@holdfast/contract';
import { findJsonProblem } from './json-check.js';
import { writeJson } from './json-writer.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { limitable } from './size-limit.js';
import { parseWithTypes } from './typed-strings.js';

/**
 * The default codec: JSON that also keeps the type of a `Date`, a `BigInt` and a `Buffer`, which it stores as strings.
 * A class instance arrives as what its `toJSON` method returns, or else as its public fields.
 *
 * These values would lose data, and are rejected with a `PayloadNotJsonError` that names their path:
 * - NaN, infinities and invalid dates;
 * - maps, sets, regular expressions and typed arrays other than `Uint8Array`;
 * - promises, functions and symbols;
 * - streams, and iterators and async iterables that have no public fields;
 * - class instances that have getters, but neither public fields nor `toJSON`;
 * - circular references, and nesting of 500 levels.
 *
 * The value of a getter in an object literal is stored. The getter can run twice, so it must have no side effects.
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

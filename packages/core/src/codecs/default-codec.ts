import type { Payload } from '@holdfast/contract';
import { findJsonProblem } from './json-check.js';
import { type JsonWriterOptions, writeJson } from './json-writer.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { limitable } from './size-limit.js';
import { parseWithTypes } from './typed-strings.js';

/**
 * The default codec: JSON that also keeps the type of a `Date`, a `BigInt` and a `Buffer`. A class instance arrives as
 * what its `toJSON` method returns, or else as its public fields. See
 * docs/guides/payloads.md#what-the-handler-receives.
 *
 * A value that would lose data, such as `NaN`, a map, a function or a circular reference, is rejected with a
 * `PayloadNotJsonError` that names its path. So is nesting of 500 levels. A getter in an object literal can run twice,
 * so it must have no side effects.
 *
 * It reads everything that `jsonCodec` has written, and writes plain JSON in the same way.
 */
export const defaultCodec: PayloadCodec = {
  encode: limitable((value, path, budget) => encodeJson(value, path, { budget })),

  decode(payload: Payload): unknown {
    return parseWithTypes(payloadText(payload));
  },
};

/** Returns what `writeJson` does, but leaves plain JSON to `JSON.stringify`, which is faster. */
export function encodeJson(value: unknown, path: string, options: JsonWriterOptions): string {
  if (findJsonProblem(value, options) === undefined) return JSON.stringify(value);
  options.budget.reset();
  return writeJson(value, path, options);
}

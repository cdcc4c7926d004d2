import { type Payload, PayloadNotJsonError } from '@holdfast/contract';
import { findJsonProblem, shortPath } from './json-check.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';

/**
 * Strict JSON. Anything that would not come back unchanged is rejected with a `PayloadNotJsonError` that names its
 * path: class instances, dates, BigInts, bytes, maps, sets, NaN, infinities, functions, symbols, circular references,
 * and `undefined` alone or in an array. A property that is `undefined` is omitted, and -0 becomes 0.
 */
export const jsonCodec: PayloadCodec = {
  encode(value: unknown, path: string): string {
    const problem = findJsonProblem(value);
    if (problem !== undefined) throw new PayloadNotJsonError(`${path}${shortPath(problem.path)}`, problem.problem);
    return JSON.stringify(value);
  },

  decode(payload: Payload): unknown {
    return JSON.parse(payloadText(payload));
  },
};

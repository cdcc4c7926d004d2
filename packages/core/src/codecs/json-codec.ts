import { type Payload, PayloadNotJsonError } from '@holdfast/contract';
import { findJsonProblem, shortPath } from './json-check.js';
import { writeJson } from './json-writer.js';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { limitable, SizeBudget } from './size-limit.js';

/**
 * Strict JSON. Anything that would not come back unchanged is rejected with a `PayloadNotJsonError` that names its
 * path: class instances, dates, BigInts, bytes, maps, sets, NaN, infinities, functions, symbols, circular references,
 * and `undefined` alone or in an array. A property that is `undefined` is omitted, and -0 becomes 0.
 * @example
 * new Queue('events', { store, codec: jsonCodec });
 */
export const jsonCodec: PayloadCodec = {
  encode: limitable((value, path, budget) => {
    let problem = findJsonProblem(value, { budget });
    if (budget.isExceeded) {
      // The check may have overestimated the size. The writer does not, and throws if the value is too large.
      budget.reset();
      writeJson(value, path, { budget });
      problem = findJsonProblem(value, { budget: new SizeBudget() });
    }
    if (problem !== undefined) throw new PayloadNotJsonError(`${path}${shortPath(problem.path)}`, problem.problem);
    return JSON.stringify(value);
  }),

  decode(payload: Payload): unknown {
    return JSON.parse(payloadText(payload));
  },
};

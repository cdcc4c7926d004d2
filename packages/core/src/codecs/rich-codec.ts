import { types } from 'node:util';
import { type Payload, PayloadUnsupportedError } from '@holdfast/contract';
import { parse, stringify } from 'devalue';
import { type PayloadCodec, payloadText } from './payload-codec.js';
import { limitable, type SizeBudget } from './size-limit.js';
import { streamProblem } from './streams.js';

/**
 * A codec for values that JSON cannot hold: Date, Temporal values, BigInt, Map, Set, typed arrays, RegExp, URL,
 * `undefined`, NaN, infinities, -0, and repeated or circular references. Functions, symbols, promises and other class
 * instances are rejected with a `PayloadUnsupportedError` that names their path. A Buffer is decoded as a Uint8Array.
 * It cannot read payloads that another codec wrote.
 * @example
 * new Queue('events', { store, codec: richCodec });
 */
export const richCodec: PayloadCodec = {
  encode: limitable((value, path, budget) => {
    try {
      return stringify(value, sizeCounter(budget));
    } catch (error) {
      throw new PayloadUnsupportedError(`${path}${pathIn(error)}`, messageOf(error), { cause: error });
    }
  }),

  decode(payload: Payload): unknown {
    return parse(payloadText(payload));
  },
};

/**
 * A reducer that replaces nothing and only counts. devalue calls it once for each distinct value, before it visits the
 * parts of that value, so shared references and repeated strings count once, as they are written once.
 */
function sizeCounter(budget: SizeBudget): Record<string, (value: unknown) => void> {
  return { size: (value) => budget.spend(ownBytes(value, budget)) };
}

/** A lower bound for the size of a value's own entry. An entry refers to each of its parts by an index and a comma. */
function ownBytes(value: unknown, budget: SizeBudget): number {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value !== 'object' || value === null) return 1;
  if (Array.isArray(value)) return 2 * itemCount(value, budget.bytesMax);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype) {
    if (types.isMap(value)) return 4 * value.size;
    if (types.isSet(value)) return 2 * value.size;
    if (types.isArrayBuffer(value)) return value.byteLength;
    if (types.isRegExp(value)) return value.source.length;
    if (value instanceof URL || value instanceof URLSearchParams) return String(value).length;
    // A view's keys are its indexes, and its buffer has an entry of its own.
    if (ArrayBuffer.isView(value) || types.isDate(value) || types.isBoxedPrimitive(value)) return 10;
    // Class instances are left for devalue to reject.
    if (prototype !== null && Object.getPrototypeOf(prototype) !== null) return 1;
  }
  let bytes = 1;
  for (const key of Object.keys(value)) bytes += key.length + 5;
  return bytes;
}

/** Holes do not count, because they may take no space. Stops counting a dense array at `countMax`. */
function itemCount(items: readonly unknown[], countMax: number): number {
  const end = Math.min(items.length, countMax);
  for (let index = 0; index < end; index++) if (!(index in items)) return Object.keys(items).length;
  return end;
}

/** Errors from devalue carry the path of the offending value. */
function pathIn(error: unknown): string {
  const path: unknown = error instanceof Error && 'path' in error ? error.path : undefined;
  return typeof path === 'string' ? path : '';
}

function messageOf(error: unknown): string {
  const value: unknown = error instanceof Error && 'value' in error ? error.value : undefined;
  const problem = typeof value === 'object' && value !== null ? streamProblem(value) : undefined;
  if (problem !== undefined) return `it ${problem}`;
  return error instanceof Error ? error.message : String(error);
}

import type { PayloadCodec } from '../../codecs/payload-codec.js';
import type { StoredValue } from '../../steps/storage/step-records.js';
import { GAP } from '../storage/stream-records.js';
import { decodeStreamed } from '../storage/value-encoding.js';
import type { StreamUpdate } from './stream-update.js';

/** The values of one update, as they are stored. Readers share a chunk, but each decodes its own values from it. */
export class ValueChunk {
  readonly from: number;
  readonly end: number;
  /** Estimates the memory of the values and their JSON. */
  readonly bytes: number;
  readonly #stored: readonly StoredValue[];
  #json: { readonly codec: PayloadCodec; readonly bytes: Buffer } | undefined;

  constructor(from: number, stored: readonly StoredValue[]) {
    this.from = from;
    this.end = from + stored.length;
    this.bytes = stored.reduce((sum, data) => sum + 2 * data.length + 32, 256);
    this.#stored = stored;
  }

  startingAt(position: number): ValueChunk {
    return new ValueChunk(position, this.#stored.slice(position - this.from));
  }

  decode(codec: PayloadCodec): unknown[] {
    return this.#stored.filter((data) => data !== GAP).map((data) => decodeStreamed(codec, data));
  }

  json(codec: PayloadCodec, toJson: (values: unknown) => string): Buffer {
    if (this.#json?.codec !== codec) this.#json = { codec, bytes: Buffer.from(toJson(this.decode(codec))) };
    return this.#json.bytes;
  }
}

const undecoded = new WeakMap<StreamUpdate, { readonly chunk: ValueChunk; readonly codec: PayloadCodec }>();

/** Returns an update whose values are decoded only if some code reads them before `sendStream` sends it. */
export function withLazyValues(
  fields: Omit<StreamUpdate, 'values'>,
  chunk: ValueChunk,
  codec: PayloadCodec,
): StreamUpdate {
  const update = Object.defineProperty(fields, 'values', LAZY_VALUES) as StreamUpdate;
  undecoded.set(update, { chunk, codec });
  return update;
}

function setValues(this: StreamUpdate, values: unknown[]): void {
  undecoded.delete(this);
  Object.defineProperty(this, 'values', { value: values, writable: true });
}

const LAZY_VALUES: PropertyDescriptor = {
  configurable: true,
  enumerable: true,
  get(this: StreamUpdate) {
    const { chunk, codec } = undecoded.get(this)!;
    setValues.call(this, chunk.decode(codec));
    return this.values;
  },
  set: setValues,
};

/**
 * Returns the JSON of an update's values. Unless they have been read, and so perhaps changed, all responses share it,
 * and the update gives up its values, so that a stalled response holds only the JSON.
 */
export function takeValuesAsJson(update: StreamUpdate, toJson: (values: unknown) => string): Buffer {
  const source = undecoded.get(update);
  if (source === undefined) return Buffer.from(toJson(update.values));
  const json = source.chunk.json(source.codec, toJson);
  setValues.call(update, []);
  return json;
}

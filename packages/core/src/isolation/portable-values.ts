/**
 * Carries the application's values between a worker and an isolate. A structured clone alone would reject URLs and
 * Temporal values, turn a `Buffer` into a `Uint8Array`, and give a prototype to an object that has none.
 */
import { types } from 'node:util';
import { Deserializer, Serializer } from 'node:v8';
import { builtInTypeOf, isOpaque, STORE_LIMITS } from '@holdfast/contract/internal';
import { richCodec } from '../codecs/rich-codec.js';

/** For each kind of object that a clone would change, how to make its stand-in and how to restore it from that. */
const CONVERSIONS = {
  // A small Buffer is a view of a shared pool, all of which would be cloned.
  buffer: {
    standIn: (buffer) => new Uint8Array(buffer as Buffer),
    restore: (bytes) => Buffer.from((bytes as Uint8Array).buffer),
  },
  view: { standIn: (view) => (view as Uint8Array).slice(), restore: (copy) => copy },
  bare: { standIn: () => ({}), restore: () => Object.create(null) },
  opaque: {
    standIn: (value) => Object(richCodec.encode(value, 'value')),
    restore: (text) => richCodec.decode(String(text)) as object,
  },
} satisfies Record<string, Record<'standIn' | 'restore', (object: object) => object>>;

type Kind = keyof typeof CONVERSIONS;

/** Beyond these limits a value may be circular, or reach the same parts by very many paths. */
const PLAIN_LEVELS_MAX = 64;
const PLAIN_OBJECTS_MAX = 1_000_000;

/** A form of a value that a structured clone keeps whole. */
export interface Portable<Value = unknown> {
  readonly value: Value;
  /** The parts of `value` that stand for another object. A clone preserves their identity. */
  readonly standIns?: ReadonlyMap<object, Kind>;
}

/** @param formOf Returns what is copied in the place of an object. */
export function toPortable<Value>(value: Value, formOf?: (object: object) => unknown): Portable<Value> {
  if (isPlainData(value, { objectsLeft: PLAIN_OBJECTS_MAX })) return { value };
  const standIns = new Map<object, Kind>();
  const substitute = (object: object): object | undefined => {
    const kind = kindOf(object);
    if (kind === undefined) return undefined;
    const standIn = CONVERSIONS[kind].standIn(object);
    standIns.set(standIn, kind);
    return standIn;
  };
  return { value: copyWith(value, substitute, formOf), standIns };
}

export function fromPortable<Value>({ value, standIns }: Portable<Value>): Value {
  if (!standIns?.size) return value;
  return copyWith(value, (object) => {
    const kind = standIns.get(object);
    return kind && CONVERSIONS[kind].restore(object);
  });
}

/**
 * Serializes a value. Unlike `v8.serialize`, it keeps a typed array's own `ArrayBuffer`.
 * @throws Error if a part cannot be cloned, such as a function
 */
export function pack(value: unknown, formOf?: (object: object) => unknown): Uint8Array {
  const serializer = new Serializer();
  serializer.writeHeader();
  serializer.writeValue(toPortable(value, formOf));
  return serializer.releaseBuffer();
}

/** Packs a value for the worker's codec, which cannot call `toJSON` or read private fields once the class is gone. */
export function packForCodec(value: unknown): Uint8Array {
  return pack(value, (object) => {
    if (!('toJSON' in object) || typeof object.toJSON !== 'function') return object;
    return types.isDate(object) || kindOf(object) ? object : object.toJSON('');
  });
}

/** @throws RangeError if the value is too deep for this thread's stack */
export function unpack<Value>(bytes: Uint8Array): Value {
  const deserializer = new Deserializer(bytes);
  deserializer.readHeader();
  return fromPortable(deserializer.readValue());
}

/** Recognizes the usual values, which need no copy, in a fraction of the time that a copy takes. */
function isPlainData(value: unknown, budget: { objectsLeft: number }, level = 0): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (level === PLAIN_LEVELS_MAX || budget.objectsLeft-- === 0 || types.isProxy(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== Array.prototype) return prototype === Date.prototype;
  for (const part of Object.values(value)) if (!isPlainData(part, budget, level + 1)) return false;
  return true;
}

function kindOf(object: object): Kind | undefined {
  if (Buffer.isBuffer(object)) return 'buffer';
  if (types.isTypedArray(object) && !hasStorableBuffer(object)) return 'view';
  if (Object.getPrototypeOf(object) === null) return 'bare';
  return isOpaque(object) ? 'opaque' : undefined;
}

/** A view of shared or very large memory, such as WebAssembly's, travels without the rest of that memory. */
function hasStorableBuffer({ buffer }: ArrayBufferView): boolean {
  return !types.isSharedArrayBuffer(buffer) && buffer.byteLength <= STORE_LIMITS.payloadBytesMax;
}

/** Copies the arrays, maps, sets and fields of a value. Shared and circular references stay so. */
function copyWith<Value>(
  value: Value,
  substitute: (object: object) => object | undefined,
  formOf = (object: object): unknown => object,
): Value {
  const copies = new Map<object, object>();
  const create = (object: object): object => substitute(object) ?? emptyLike(object);
  const copyOf = (given: unknown): unknown => {
    const part = typeof given === 'object' && given !== null ? formOf(given) : given;
    return typeof part === 'object' && part !== null ? copies.getOrInsertComputed(part, create) : part;
  };
  const root = copyOf(value);
  // The loop also reaches the objects that it adds.
  for (const [source, copy] of copies) if (copy !== source) fill(copy, source, copyOf);
  return root as Value;
}

/** Returns the object itself if it is not a container. */
function emptyLike(object: object): object {
  switch (builtInTypeOf(object)) {
    case 'Object':
      return {};
    case 'Array':
      return new Array((object as unknown[]).length);
    case 'Map':
      return new Map();
    case 'Set':
      return new Set();
    default:
      return object;
  }
}

function fill(copy: object, source: object, copyOf: (part: unknown) => unknown): void {
  if (copy instanceof Map) for (const [key, item] of source as typeof copy) copy.set(copyOf(key), copyOf(item));
  else if (copy instanceof Set) for (const item of source as typeof copy) copy.add(copyOf(item));
  else if (Array.isArray(copy) || builtInTypeOf(copy) === 'Object') {
    const [from, to] = [source, copy] as [Record<string, unknown>, Record<string, unknown>];
    for (const key of Object.keys(from)) {
      // An assignment to this key would otherwise change the prototype.
      if (key === '__proto__') Object.defineProperty(to, key, { enumerable: true, writable: true, configurable: true });
      to[key] = copyOf(from[key]);
    }
  }
}

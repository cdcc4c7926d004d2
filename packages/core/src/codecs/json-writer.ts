import { types } from 'node:util';
import { PayloadNotJsonError } from '@holdfast/contract';
import { isError } from '../errors/error-cause.js';
import { bareError, withBareFields } from './bare-errors.js';
import { accessor, type JsonCheck, LEVELS_MAX, shortPath } from './json-check.js';
import { streamProblem } from './streams.js';
import { writeBigInt, writeBytes, writeDate } from './typed-strings.js';

/** Matches every string in which `JSON.stringify` escapes something: a quote, backslash, control code or surrogate. */
const MAY_NEED_ESCAPES = /[^ !#-[\]-\ud7ff\ue000-\uffff]/;
/** A value with more distinct keys than this uses them as data, so they are unlikely to repeat. */
const CACHED_LABELS_MAX = 500;
/** A long list is flattened in chunks of about this many characters. */
const CHUNK_LENGTH = 4096;

export interface JsonWriterOptions extends JsonCheck {
  /** Writes `null` for NaN, infinities and invalid dates instead of rejecting them. */
  readonly allowsNonFinite?: boolean;
}

/**
 * Writes a value as `JSON.stringify` does, except that dates, BigInts and bytes become typed strings, errors keep their
 * name and message, and anything that would lose data is rejected.
 * @param root How errors name the value: `payload`, `result`.
 * @throws PayloadNotJsonError, or RangeError if the budget is exceeded
 */
export function writeJson(value: unknown, root: string, options: JsonWriterOptions): string {
  return flattened(new JsonWriter(root, options).write(value) ?? 'null');
}

class JsonWriter {
  readonly #root: string;
  readonly #options: JsonWriterOptions;
  /** The keys that lead to the value being written. */
  readonly #keys: (string | number)[] = [];
  /** The objects that contain the value being written, from the root down. */
  readonly #ancestors: object[] = [];
  /** The text that precedes each key's value. The items of a list usually have the same keys. */
  readonly #labels = new Map<string, string>();

  constructor(root: string, options: JsonWriterOptions) {
    this.#root = root;
    this.#options = options;
  }

  /** Returns `undefined` for `undefined`, which an object omits and an array writes as `null`. */
  write(given: unknown): string | undefined {
    const value = typeof given === 'object' && given !== null ? this.#jsonForm(given) : given;
    switch (typeof value) {
      case 'string':
        this.#options.budget.spend(value.length + 2);
        return quoted(value);
      case 'undefined':
        return undefined;
      case 'number':
        return Number.isFinite(value) ? this.#counted(`${value}`) : this.#nonFinite(`is ${value}`);
      case 'bigint':
        return this.#counted(writeBigInt(value));
      case 'function':
      case 'symbol':
        return this.#reject(`is a ${typeof value}, which JSON cannot hold`);
      case 'object':
        return value === null ? this.#counted('null') : this.#object(value, given as object);
      default:
        return this.#counted(value ? 'true' : 'false');
    }
  }

  #counted(json: string): string {
    this.#options.budget.spend(json.length);
    return json;
  }

  #jsonForm(value: object): unknown {
    if (this.#options.hasBareErrors && isError(value)) return bareError(value);
    if ('toJSON' in value && typeof value.toJSON === 'function') {
      if (types.isDate(value) || types.isUint8Array(value)) return value;
      const source = (this.#options.hasBareErrors ? withBareFields(value) : value) as { toJSON(key: string): unknown };
      return source.toJSON(String(this.#keys.at(-1) ?? ''));
    }
    return !Array.isArray(value) && types.isBoxedPrimitive(value) ? value.valueOf() : value;
  }

  /** @param source The object whose `toJSON` returned `value`, or `value` itself. */
  #object(value: object, source: object): string {
    // Each test for a built-in type is a native call, which arrays and object literals do not need.
    const isLiteral = Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
    if (!isLiteral && types.isDate(value)) {
      return Number.isNaN(value.getTime()) ? this.#nonFinite('is an invalid Date') : this.#counted(writeDate(value));
    }
    if (!isLiteral && types.isUint8Array(value)) {
      this.#options.budget.spend(value.length);
      return writeBytes(value);
    }
    const depth = this.#ancestors.indexOf(source);
    if (depth !== -1) this.#reject(`is a circular reference to ${this.#path(depth)}`);
    if (this.#keys.length === LEVELS_MAX) this.#reject(`is nested ${LEVELS_MAX} levels deep`);
    const problem = isLiteral ? undefined : (streamProblem(value) ?? hiddenDataProblem(value));
    if (problem !== undefined) this.#reject(problem);
    this.#ancestors.push(source);
    const json = Array.isArray(value) ? this.#array(value) : this.#fields(value, source);
    this.#ancestors.pop();
    return json;
  }

  #array(items: readonly unknown[]): string {
    // The brackets and the commas.
    this.#options.budget.spend(items.length + 1);
    let json = '';
    let chunk = '[';
    let index = 0;
    for (const item of items) {
      if (chunk.length > CHUNK_LENGTH) [json, chunk] = [json + flattened(chunk), ''];
      if (index > 0) chunk += ',';
      chunk += this.#writeAt(index++, item) ?? 'null';
    }
    return `${json}${chunk}]`;
  }

  #fields(value: object, source: object): string {
    const fieldsOf = this.#options.hasBareErrors ? bareError : errorFields;
    const fields = (isError(value) ? fieldsOf(value) : value) as Record<string, unknown>;
    this.#options.budget.spend(1);
    let json = '';
    for (const key of Object.keys(fields)) {
      const field = fields[key];
      // On a class instance a function is a bound method, not data.
      const written = typeof field === 'function' && !isPlain(source) ? undefined : this.#writeAt(key, field);
      if (written === undefined) continue;
      this.#options.budget.spend(key.length + 4);
      const label = this.#label(key);
      json = (json === '' ? label.slice(1) : json + label) + written;
    }
    // The only method of an async iterable can have a symbol as its key.
    const problem = json === '' ? streamProblem(value) : undefined;
    return problem === undefined ? `{${json}}` : this.#reject(problem);
  }

  /** Returns `,"key":`. */
  #label(key: string): string {
    let label = this.#labels.get(key);
    if (label === undefined) {
      label = `,${quoted(key)}:`;
      if (this.#labels.size < CACHED_LABELS_MAX) this.#labels.set(key, label);
    }
    return label;
  }

  #writeAt(key: string | number, value: unknown): string | undefined {
    this.#keys.push(key);
    const json = this.write(value);
    this.#keys.pop();
    return json;
  }

  #nonFinite(what: string): string {
    return this.#options.allowsNonFinite ? 'null' : this.#reject(`${what}, which JSON turns into null`);
  }

  #reject(problem: string): never {
    throw new PayloadNotJsonError(this.#path(this.#keys.length), problem);
  }

  #path(depth: number): string {
    const steps = this.#keys.slice(0, depth).map((key) => (typeof key === 'number' ? `[${key}]` : accessor(key)));
    return this.#root + shortPath(steps.join(''));
  }
}

/** Equals `JSON.stringify(text)`, which costs several times as much for a short string. */
function quoted(text: string): string {
  return MAY_NEED_ESCAPES.test(text) ? JSON.stringify(text) : `"${text}"`;
}

/**
 * V8 keeps a concatenated string as a tree of its parts until something reads it. The tree takes many times the memory
 * of the text, and slows every garbage collection that it survives.
 */
function flattened(text: string): string {
  Buffer.byteLength(text);
  return text;
}

/** Says why an object's own fields do not hold its data, if they do not. */
function hiddenDataProblem(value: object): string | undefined {
  if (types.isPromise(value)) return 'is a Promise (is an await missing?)';
  if (types.isMap(value)) return 'is a Map, whose entries JSON drops (pass Object.fromEntries(value) or [...value])';
  if (types.isSet(value)) return 'is a Set, whose items JSON drops (pass [...value])';
  if (ArrayBuffer.isView(value)) {
    return `is a ${className(value)}, which JSON turns into an object (pass an array or a Buffer)`;
  }
  if (Object.keys(value).length > 0 || isPlain(value) || isError(value)) return undefined;
  const isBuiltIn = Object.prototype.toString.call(value) !== '[object Object]';
  if (!isBuiltIn && !hasGetters(value)) return undefined;
  return `is an instance of ${className(value)} with no public fields and no toJSON method, so JSON drops its data`;
}

function className(instance: object): string {
  return instance.constructor?.name || 'a class';
}

/** Also true for an object literal of another realm, such as a Jest sandbox. */
function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function hasGetters(instance: object): boolean {
  for (let object = instance; !isPlain(object); object = Object.getPrototypeOf(object)) {
    const descriptors = Object.values(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(object)));
    if (descriptors.some(({ get }) => get !== undefined)) return true;
  }
  return false;
}

/** The standard properties of an error are not enumerable. */
function errorFields(error: Error): object {
  const { name, message, stack, cause, errors, suppressed, error: later } = error as AggregateError & SuppressedError;
  const ofDisposal = name === 'SuppressedError' && { suppressed, error: later };
  return Object.assign({ name, message, stack, cause, errors }, ofDisposal, error);
}

import { types } from 'node:util';
import { PayloadNotJsonError } from '@holdfast/contract';
import { isError } from '../errors/error-cause.js';
import { accessor, LEVELS_MAX, shortPath } from './json-check.js';
import type { SizeBudget } from './size-limit.js';
import { writeBigInt, writeBytes, writeDate } from './typed-strings.js';

export interface JsonWriterOptions {
  /** Writes `null` for NaN, infinities and invalid dates instead of rejecting them. */
  readonly allowsNonFinite?: boolean;
  readonly budget: SizeBudget;
}

/**
 * Writes a value as `JSON.stringify` does, except that dates, BigInts and bytes become typed strings, errors keep their
 * name and message, and anything that would lose data is rejected.
 * @param root How errors name the value: `payload`, `result`.
 * @throws PayloadNotJsonError, or RangeError if the budget is exceeded
 */
export function writeJson(value: unknown, root: string, options: JsonWriterOptions): string {
  return new JsonWriter(root, options).write(value) ?? 'null';
}

class JsonWriter {
  readonly #root: string;
  readonly #options: JsonWriterOptions;
  /** The keys that lead to the value being written. */
  readonly #keys: (string | number)[] = [];
  /** The objects that contain the value being written, each with the number of keys that lead to it. */
  readonly #ancestors = new Map<object, number>();

  constructor(root: string, options: JsonWriterOptions) {
    this.#root = root;
    this.#options = options;
  }

  /** Returns `undefined` for `undefined`, which an object omits and an array writes as `null`. */
  write(given: unknown): string | undefined {
    const value = this.#jsonForm(given);
    switch (typeof value) {
      case 'string':
        this.#options.budget.spend(value.length + 2);
        return JSON.stringify(value);
      case 'undefined':
        return undefined;
      case 'number':
        return Number.isFinite(value) ? this.#counted(String(value)) : this.#nonFinite(`is ${value}`);
      case 'bigint':
        return this.#counted(writeBigInt(value));
      case 'function':
      case 'symbol':
        return this.#reject(`is a ${typeof value}, which JSON cannot hold`);
      case 'object':
        return value === null ? this.#counted('null') : this.#object(value, given as object);
      default:
        return this.#counted(String(value));
    }
  }

  #counted(json: string): string {
    this.#options.budget.spend(json.length);
    return json;
  }

  #jsonForm(value: unknown): unknown {
    if (typeof value !== 'object' || value === null || types.isDate(value) || types.isUint8Array(value)) return value;
    if ('toJSON' in value && typeof value.toJSON === 'function') return value.toJSON(String(this.#keys.at(-1) ?? ''));
    return types.isBoxedPrimitive(value) ? value.valueOf() : value;
  }

  /** @param source The object whose `toJSON` returned `value`, or `value` itself. */
  #object(value: object, source: object): string {
    if (types.isUint8Array(value)) {
      this.#options.budget.spend(value.length);
      return writeBytes(value);
    }
    if (types.isDate(value)) {
      return Number.isNaN(value.getTime()) ? this.#nonFinite('is an invalid Date') : this.#counted(writeDate(value));
    }
    const ancestor = this.#ancestors.get(source);
    if (ancestor !== undefined) this.#reject(`is a circular reference to ${this.#path(ancestor)}`);
    if (this.#keys.length === LEVELS_MAX) this.#reject(`is nested ${LEVELS_MAX} levels deep`);
    this.#ancestors.set(source, this.#keys.length);
    const json = Array.isArray(value) ? this.#array(value) : this.#fields(value, !isPlain(source));
    this.#ancestors.delete(source);
    return json;
  }

  #array(items: readonly unknown[]): string {
    // The brackets and the commas.
    this.#options.budget.spend(items.length + 1);
    return `[${Array.from(items, (item, index) => this.#writeAt(index, item) ?? 'null').join(',')}]`;
  }

  #fields(value: object, isInstance: boolean): string {
    const problem = hiddenDataProblem(value);
    if (problem !== undefined) this.#reject(problem);
    const members: string[] = [];
    const fields = (isError(value) ? errorFields(value) : value) as Record<string, unknown>;
    this.#options.budget.spend(1);
    for (const key of Object.keys(fields)) {
      const field = fields[key];
      // On a class instance a function is a bound method, not data.
      const json = isInstance && typeof field === 'function' ? undefined : this.#writeAt(key, field);
      if (json === undefined) continue;
      this.#options.budget.spend(key.length + 4);
      members.push(`${JSON.stringify(key)}:${json}`);
    }
    return `{${members.join(',')}}`;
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

/** Says why an object's own fields do not hold its data, if they do not. */
function hiddenDataProblem(value: object): string | undefined {
  if (types.isPromise(value)) return 'is a Promise (is an await missing?)';
  if (types.isMap(value)) return 'is a Map, whose entries JSON drops (pass Object.fromEntries(value) or [...value])';
  if (types.isSet(value)) return 'is a Set, whose items JSON drops (pass [...value])';
  const name = value.constructor?.name || 'a class';
  if (ArrayBuffer.isView(value)) return `is a ${name}, which JSON turns into an object (pass an array or a Buffer)`;
  if (isPlain(value) || isError(value) || Object.keys(value).length > 0) return undefined;
  const isBuiltIn = Object.prototype.toString.call(value) !== '[object Object]';
  if (!isBuiltIn && !hasGetters(value)) return undefined;
  return `is an instance of ${name} with no public fields and no toJSON method, so JSON drops its data`;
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
  const { name, message, stack, cause, errors } = error as AggregateError;
  return Object.assign({ name, message, stack, cause, errors }, error);
}

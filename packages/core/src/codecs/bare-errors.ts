/** Streams and progress reach browsers, and an error's stack, cause and own fields can hold credentials. */
import { types } from 'node:util';
import { isError, readOr } from '../errors/error-cause.js';

type ToJson = (this: object, key: string) => unknown;

interface Parts {
  /** The items of a map or a set, or else the public fields. */
  readonly entries: readonly (readonly [key: unknown, value: unknown])[];
  /** The result of `toJSON`, if it was called. */
  readonly json?: { readonly form: unknown } | undefined;
  /** The objects of which this one is a part. */
  readonly containers: object[];
}

export function bareError({ name, message }: Error): { name: string; message: string } {
  return { name: String(name), message: String(message) };
}

/**
 * Replaces each error in a value with its name and message, for any codec. Only the objects that lead to an error are
 * copied, so a value without one is returned as it is. Shared and circular references stay so.
 */
export function withBareErrors(value: unknown): unknown {
  return replaceErrors(withBareFields(value), true);
}

/**
 * Like `withBareErrors`, but ignores what `toJSON` methods return. It must come before they run, because one that copies
 * an error's fields makes it unrecognizable.
 */
export function withBareFields(value: unknown): unknown {
  return replaceErrors(value, false);
}

function replaceErrors(value: unknown, callsToJson: boolean): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const objects = new Map<object, Parts>();
  const toCopy = new Set<object>();
  const visit = (part: unknown, container?: object): void => {
    if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part) || types.isDate(part)) return;
    const known = objects.get(part);
    const parts = known ?? partsOf(part, callsToJson);
    if (container !== undefined) parts.containers.push(container);
    if (known !== undefined) return;
    objects.set(part, parts);
    if (isError(part)) toCopy.add(part);
    for (const [key, item] of parts.entries) {
      visit(key, part);
      visit(item, part);
    }
    visit(parts.json?.form, part);
  };
  visit(value);
  if (toCopy.size === 0) return value;

  // The loop also reaches the objects that it adds.
  for (const object of toCopy) for (const container of objects.get(object)!.containers) toCopy.add(container);
  const copies = new Map<unknown, object>(toCopy.values().map((object) => [object, emptyCopy(object)]));
  const copyOf = (part: unknown): unknown => copies.get(part) ?? part;
  for (const object of toCopy) if (!isError(object)) fill(copies.get(object)!, object, objects.get(object)!, copyOf);
  return copies.get(value);
}

function partsOf(object: object, callsToJson: boolean): Parts {
  if (isError(object)) return { entries: [], containers: [] };
  const entries = types.isMap(object) || types.isSet(object) ? [...object.entries()] : Object.entries(object);
  const toJson = callsToJson ? toJsonOf(object) : undefined;
  // If it throws, it does so again for a codec that calls it.
  const json = toJson && readOr(undefined, () => ({ form: toJson.call(object, '') }));
  return { entries, json, containers: [] };
}

function toJsonOf(object: object): ToJson | undefined {
  return 'toJSON' in object && typeof object.toJSON === 'function' ? (object.toJSON as ToJson) : undefined;
}

function emptyCopy(object: object): object {
  if (isError(object)) return bareError(object);
  if (Array.isArray(object)) return new Array(object.length);
  if (types.isMap(object)) return new Map();
  return types.isSet(object) ? new Set() : Object.create(Object.getPrototypeOf(object));
}

function fill(copy: object, original: object, { entries, json }: Parts, copyOf: (part: unknown) => unknown): void {
  const define = (key: string, value: unknown, enumerable: boolean): object =>
    Object.defineProperty(copy, key, { value, enumerable, writable: true, configurable: true });
  for (const [key, item] of entries) {
    if (types.isMap(copy)) copy.set(copyOf(key), copyOf(item));
    else if (types.isSet(copy)) copy.add(copyOf(item));
    else define(key as string, copyOf(item), true);
  }
  const toJson = toJsonOf(original);
  if (toJson === undefined) return;
  const formOfCopy = (key: string): unknown => {
    try {
      return json === undefined ? toJson.call(copy, key) : copyOf(json.form);
    } catch {
      // The method needs what the copy lacks, such as a private field.
      return toJson.call(original, key);
    }
  };
  define('toJSON', formOfCopy, false);
}

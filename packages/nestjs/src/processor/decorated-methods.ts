import { type Type } from '@nestjs/common';
import { ENHANCER_KEYS } from '../nest-metadata.js';
import {
  JOB_EVENT_METADATA,
  PROCESS_METADATA,
  PROCESS_OPTIONS_METADATA,
  SCHEDULED_METADATA,
} from './processor-metadata.js';

/*
 * Nest keeps method metadata on the function. A decorator that wraps a method (a transaction, a span) replaces the
 * function, which would hide the handler and its guards. So our decorators also record the function on its class.
 */

const DECORATED_METHODS = 'holdfast:decorated-methods';

/** Lists that every decorator adds to. For all other keys the outermost decorator wins. */
const ADDITIVE_KEYS: readonly unknown[] = [
  PROCESS_METADATA,
  PROCESS_OPTIONS_METADATA,
  JOB_EVENT_METADATA,
  SCHEDULED_METADATA,
  ...ENHANCER_KEYS,
];

type DecoratedMethod = readonly [name: string | symbol, original: object];

/** Adds a value to the list that a method has under `key`. */
export function addMethodMetadata(
  key: string,
  value: unknown,
  target: object,
  name: string | symbol,
  method: object,
): void {
  Reflect.defineMetadata(key, [...(Reflect.getOwnMetadata(key, method) ?? []), value], method);
  Reflect.defineMetadata(DECORATED_METHODS, [...decoratedMethodsOf(target), [name, method]], target);
}

/** Copies the metadata of decorated methods, inherited ones too, to the functions that have replaced them. */
export function restoreMethodMetadata(type: Pick<Type, 'prototype'>): void {
  for (const owner of prototypeChain(type.prototype)) {
    for (const [name, original] of decoratedMethodsOf(owner).toReversed()) {
      const current = methodOf(owner, name);
      if (current !== undefined && current !== original) copyMetadata(original, current);
    }
  }
}

/** The name of a decorated method that cannot be found on instances: static, named by a symbol, or now an accessor. */
export function unreachableMethodOf(type: Type): string | undefined {
  const statics = prototypeChain(type).flatMap(decoratedMethodsOf);
  const others = prototypeChain(type.prototype).flatMap((owner) =>
    decoratedMethodsOf(owner).filter(([name]) => typeof name === 'symbol' || methodOf(owner, name) === undefined),
  );
  return [...statics, ...others][0]?.[0].toString();
}

function copyMetadata(original: object, wrapper: object): void {
  for (const key of Reflect.getOwnMetadataKeys(original)) {
    const inner = Reflect.getOwnMetadata(key, original);
    const outer = Reflect.getOwnMetadata(key, wrapper);
    if (outer === undefined) Reflect.defineMetadata(key, inner, wrapper);
    else if (ADDITIVE_KEYS.includes(key)) Reflect.defineMetadata(key, [...new Set([...inner, ...outer])], wrapper);
  }
}

function decoratedMethodsOf(owner: object): readonly DecoratedMethod[] {
  return Reflect.getOwnMetadata(DECORATED_METHODS, owner) ?? [];
}

function methodOf(owner: object, name: string | symbol): object | undefined {
  const value: unknown = Object.getOwnPropertyDescriptor(owner, name)?.value;
  return typeof value === 'function' ? value : undefined;
}

function prototypeChain(start: object | null): object[] {
  return start === null ? [] : [start, ...prototypeChain(Object.getPrototypeOf(start))];
}

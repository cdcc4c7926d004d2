import 'reflect-metadata';
import { Body, Injectable, type Type, UseFilters, UseGuards, UseInterceptors, UsePipes } from '@nestjs/common';

/* Nest does not export its metadata keys, so they are discovered by applying its decorators to this class. */

class Decorated {
  method(_first: unknown): void {}
}

Injectable()(Decorated);
export const INJECTABLE_KEYS: readonly string[] = Reflect.getOwnMetadataKeys(Decorated);

const GUARDS = keyOf(UseGuards({ canActivate: () => true }));
const INTERCEPTORS = keyOf(UseInterceptors({ intercept: (_, next) => next.handle() }));
const FILTERS = keyOf(UseFilters({ catch: () => undefined }));
const PIPES = keyOf(UsePipes({ transform: (value: unknown) => value }));
export const ENHANCER_KEYS: readonly string[] = [GUARDS, INTERCEPTORS, FILTERS, PIPES];

function keyOf(decorator: ClassDecorator): string {
  class Bare {}
  decorator(Bare);
  return Reflect.getOwnMetadataKeys(Bare)[0];
}

Body()(Decorated.prototype, 'method', 0);
/** The metadata key of a method's decorated parameters, including those from `createParamDecorator`. */
export const PARAMETERS: string = Reflect.getOwnMetadataKeys(Decorated, 'method').find(isAboutParameters)!;
/** Nest's numeric parameter type for `@Body()`. */
export const BODY: number = Number.parseInt(
  Object.keys(Reflect.getOwnMetadata(PARAMETERS, Decorated, 'method'))[0]!,
  10,
);

function isAboutParameters(key: string): boolean {
  return !key.startsWith('design:');
}

/** Which kinds of enhancer apply to a method, directly or through its class. */
export interface Enhancers {
  readonly guards: boolean;
  readonly interceptors: boolean;
  readonly filters: boolean;
  readonly parameters: boolean;
}

export function enhancersOf(type: object, name: string, method: object): Enhancers {
  const isOn = (key: string) => Reflect.hasMetadata(key, method) || Reflect.hasMetadata(key, type);
  return {
    guards: isOn(GUARDS),
    interceptors: isOn(INTERCEPTORS),
    filters: isOn(FILTERS),
    parameters: Reflect.hasMetadata(PARAMETERS, type, name),
  };
}

export function hasPipes(type: object): boolean {
  return Reflect.hasMetadata(PIPES, type);
}

/** The enhancers and parameter pipes of a method that are given as classes, which Nest has to instantiate. */
export function enhancerClassesOf(type: object, name: string, method: object): Type[] {
  const around = ENHANCER_KEYS.flatMap((key) => [Reflect.getMetadata(key, type), Reflect.getMetadata(key, method)]);
  const parameters: Record<string, { readonly pipes?: unknown }> = Reflect.getMetadata(PARAMETERS, type, name) ?? {};
  const before = Object.values(parameters).map(({ pipes }) => pipes);
  return [...around, ...before].flat().filter((enhancer) => typeof enhancer === 'function');
}

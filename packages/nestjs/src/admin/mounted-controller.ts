import { invalidArgument, optionOf } from '@holdfast/contract/internal';
import type { Type } from '@nestjs/common';
import { ENHANCER_KEY_TO_SUBTYPE_MAP, GUARDS_METADATA, METHOD_METADATA } from '@nestjs/common/constants.js';
import { MetadataScanner } from '@nestjs/core';
import { ADMIN_MODULE } from '../option-rules.js';

type RouteDecorator = ClassDecorator | MethodDecorator;

/** The metadata of `@ApiExcludeController()`, which is set directly so that @nestjs/swagger is not a dependency. */
const SWAGGER_EXCLUSION = 'swagger/apiExcludeController';

/**
 * Derives the controller of one mount. Decorators write to the class and to its handler functions, so the subclass has
 * its own handlers, and no other mount sees their metadata.
 */
export function mountedController(base: Type, decorators: readonly RouteDecorator[]): Type {
  const controller = named(base.name, class extends base {});
  const { prototype } = controller;
  const routes = new MetadataScanner()
    .getAllMethodNames(prototype)
    .filter((name) => Reflect.hasMetadata(METHOD_METADATA, prototype[name]));
  for (const name of routes) {
    function handler(this: unknown, ...values: unknown[]): unknown {
      return base.prototype[name].apply(this, values);
    }
    replaceHandler(controller, name, named(name, handler));
  }

  Reflect.defineMetadata(SWAGGER_EXCLUSION, [true], controller);
  // The application's guards come before ours, because `authorize` reads what they add to the request.
  Reflect.defineMetadata(GUARDS_METADATA, [], controller);
  for (const decorator of decorators) decorate(controller, routes, decorator);
  const guards = [controller, base].flatMap((type) => enhancersOf(type, GUARDS_METADATA));
  Reflect.defineMetadata(GUARDS_METADATA, guards, controller);

  for (const name of routes) removeRepeatedEnhancers(controller, prototype[name]);
  return controller;
}

/**
 * Decorates the class and its handlers, because a guard may read either. A decorator that is written for one kind of
 * target may throw on the other, so only a failure on both is an error.
 */
function decorate(controller: Type, routes: readonly string[], decorator: RouteDecorator): void {
  let result: unknown;
  let fitsClass = true;
  try {
    result = (decorator as ClassDecorator)(controller);
  } catch {
    fitsClass = false;
  }
  if (typeof result === 'function' && result !== controller) {
    throw invalidArgument(
      optionOf(ADMIN_MODULE, 'decorators'),
      `contains ${decorator.name || 'a function'}, which returns another function or class`,
      'Call a decorator factory, as in [Public()]. A decorator cannot replace the controller.',
    );
  }
  try {
    for (const name of routes) {
      const descriptor = Object.getOwnPropertyDescriptor(controller.prototype, name)!;
      const replaced = (decorator as MethodDecorator)(controller.prototype, name, descriptor);
      replaceHandler(controller, name, replaced?.value ?? descriptor.value);
    }
  } catch (error) {
    if (!fitsClass) throw error;
  }
}

/** Keeps the metadata of the previous handler, which includes its route and the role that it requires. */
function replaceHandler({ prototype }: Type, name: string, handler: object): void {
  const previous: object = prototype[name];
  for (const key of Reflect.getMetadataKeys(previous)) {
    if (!Reflect.hasMetadata(key, handler)) Reflect.defineMetadata(key, Reflect.getMetadata(key, previous), handler);
  }
  prototype[name] = handler;
}

/** Nest would run a guard, interceptor or pipe twice if both the class and the handler had it. */
function removeRepeatedEnhancers(controller: Type, handler: object): void {
  for (const key of Object.keys(ENHANCER_KEY_TO_SUBTYPE_MAP)) {
    const own = enhancersOf(handler, key).filter((enhancer) => !enhancersOf(controller, key).includes(enhancer));
    if (own.length > 0) Reflect.defineMetadata(key, own, handler);
    else Reflect.deleteMetadata(key, handler);
  }
}

function enhancersOf(target: object, key: string): unknown[] {
  return Reflect.getMetadata(key, target) ?? [];
}

/** Logs, traces and rate limiters identify a route by the names of its class and handler. */
function named<Target extends object>(name: string, target: Target): Target {
  return Object.defineProperty(target, 'name', { value: name });
}

import { InvalidArgumentError } from '@holdfast/contract';
import { type Handler, type Job, type JobContext } from '@holdfast/core';
import { Inject, Injectable } from '@nestjs/common';
import { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { RUNTIME_OVERRIDES, type RuntimeOverrides } from '../connection/connection.js';
import { type Enhancers, enhancerClassesOf, enhancersOf } from '../nest-metadata.js';
import { untilAbandoned } from './aborted-observables.js';
import { creatorInModule, creatorOfOwnEnhancers, enhancedCall } from './enhanced-call.js';
import { JobScope } from './job-scope.js';
import { lastValueOf } from './last-value.js';
import { type Method, type Methods, type ProcessorClass } from './processor-class.js';
import { type ProcessorMethod, placeOf } from './processor-metadata.js';
import { RunningHooks } from './running-hooks.js';

/** Calls a handler method for one attempt. */
type ScopedHandler = (job: Job, context: JobContext, scope: JobScope) => unknown;

export type ScopedHook<Event = unknown> = (event: Event, scope: JobScope) => unknown;

/** Receives the error of a hook, in the hook's async context. */
export type OnHookError = (hook: string, error: unknown, event: unknown) => void;

/** Turns processor methods into handlers and hooks, with only as much wrapping as each method needs. */
@Injectable()
export class ProcessorCalls {
  readonly runningHooks = new RunningHooks();
  readonly #modules: ModulesContainer;
  readonly #withGlobals: ExternalContextCreator;
  readonly #overrides: RuntimeOverrides | undefined;

  constructor(
    modules: ModulesContainer,
    withGlobals: ExternalContextCreator,
    @Inject(RUNTIME_OVERRIDES) overrides?: RuntimeOverrides,
  ) {
    this.#modules = modules;
    this.#withGlobals = withGlobals;
    this.#overrides = overrides;
  }

  /**
   * A singleton's method without enhancers is called directly, with no scope overhead.
   * @param begin creates the scope of an attempt
   * @throws InvalidArgumentError if an enhancer of the method could not be applied
   */
  handler(method: ProcessorMethod, withGlobals: boolean, begin: JobScopeMaker | undefined): Handler {
    const call = this.#scopedHandler(method, withGlobals);
    if (begin !== undefined) return (job, context) => begin(job, context, (scope) => call(job, context, scope));
    if (method.processor.instance !== undefined) return call as Handler;
    return (job, context) => call(job, context, new JobScope(job, context));
  }

  /** Returns a function that calls the hook in the scope of the event's attempt. */
  hook(method: ProcessorMethod, onError: OnHookError): ScopedHook {
    const { processor, name } = method;
    const { instance } = processor;
    return this.watchedHook(placeOf(method), onError, (event, scope) =>
      instance ? instance[name]!(event) : processor.instanceFor(scope).then((created) => created[name]!(event)),
    );
  }

  /** Like `hook`, for any function. A shutdown and the testing module wait for its calls, which never fail. */
  watchedHook<Event>(name: string, onError: OnHookError, hook: ScopedHook<Event>): ScopedHook<Event> {
    return (event, scope) => {
      const call = (): unknown => {
        try {
          const returned = hook(event, scope);
          if (returned === undefined) return undefined;
          // A query of Prisma or Knex is no promise, and runs only when it is awaited.
          const settled = Promise.resolve(returned).catch((error: unknown) => onError(name, error, event));
          return this.runningHooks.watch(settled);
        } catch (error) {
          return onError(name, error, event);
        }
      };
      return scope.run(() => (this.#overrides === undefined ? call() : this.#overrides.runHook(name, call)));
    };
  }

  #scopedHandler({ processor, name, standIn }: ProcessorMethod, withGlobals: boolean): ScopedHandler {
    const { instance, type, id } = processor;
    const methodOf = (created: Methods) => standIn ?? created[name]!;
    const own = enhancersOf(type, name, methodOf(type.prototype));
    const enhancers = withGlobals ? ALL : own;
    const isPlain = !Object.values(enhancers).some(Boolean);
    this.#checkInstantiated(processor, name, methodOf(type.prototype));
    if (withGlobals) this.#checkGlobals();
    const creator = creatorInModule(
      withGlobals ? this.#withGlobals : creatorOfOwnEnhancers(this.#modules),
      processor.moduleKey,
    );
    const plainCall = async (target: Methods, job: Job, context: JobContext): Promise<unknown> =>
      lastValueOf(untilAbandoned(await methodOf(target).call(target, job, context), job, context));
    if (instance !== undefined) {
      if (!isPlain) return enhancedCall(creator, instance, name, methodOf(instance), enhancers, id);
      return (job, context) => plainCall(instance, job, context);
    }
    return async (job, context, scope) => {
      const created = await processor.instanceFor(scope);
      if (isPlain) return plainCall(created, job, context);
      return enhancedCall(
        creator,
        created,
        name,
        methodOf(created),
        enhancers,
        id,
        processor.contextId(scope),
      )(job, context);
    };
  }

  /**
   * Nest instantiates request-scoped global enhancers only for controllers. On a job handler, their constructors would
   * never run.
   */
  #checkGlobals(): void {
    for (const { injectables } of this.#modules.values()) {
      const [, wrapper] = [...injectables].find(([token]) => GLOBAL_ENHANCER.test(String(token))) ?? [];
      if (wrapper === undefined) continue;
      const name = wrapper.metatype?.name ?? String(wrapper.name);
      throw new InvalidArgumentError(
        'globalEnhancers',
        true,
        `false while the global enhancer ${name} is request-scoped or transient`,
        `Give ${name} the default scope, or apply the enhancers that jobs need to the processors, for example with @UseGuards.`,
      );
    }
  }

  /** Nest silently skips an enhancer that it has not instantiated. */
  #checkInstantiated({ type, name: processor, moduleKey }: ProcessorClass, name: string, method: Method): void {
    const created = this.#modules.get(moduleKey)?.injectables;
    const absent = enhancerClassesOf(type, name, method).find((enhancer) => !created?.has(enhancer));
    if (absent === undefined) return;
    throw new InvalidArgumentError(
      `The provider of ${processor}`,
      `${processor} has a custom provider, so Nest does not instantiate ${absent.name}, ` +
        `and ${processor}.${name} would run without it. ` +
        `List ${processor} directly in providers, or pass an instance to the decorator: new ${absent.name}(…).`,
    );
  }
}

/** Runs the handler of an attempt in its scope. */
export type JobScopeMaker = (job: Job, context: JobContext, work: (scope: JobScope) => unknown) => unknown;

/** Matches the tokens of APP_GUARD and similar providers. Nest lists the non-singleton ones in `module.injectables`. */
const GLOBAL_ENHANCER = /^APP_(GUARD|INTERCEPTOR|PIPE|FILTER) /;

const ALL: Enhancers = { guards: true, interceptors: true, filters: true, parameters: true };

import { InvalidArgumentError } from '@holdfast/contract';
import { type Handler, type Job, type JobContext } from '@holdfast/core';
import { Inject, Injectable, Optional } from '@nestjs/common';
import { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { type Enhancers, enhancerClassesOf, enhancersOf } from '../nest-metadata.js';
import { RUNTIME_OVERRIDES, type RuntimeOverrides } from '../runtime-overrides.js';
import { creatorInModule, creatorOfOwnEnhancers, enhancedCall } from './enhanced-call.js';
import { JobScope } from './job-scope.js';
import { lastValueOf } from './last-value.js';
import { type Method, type Methods, type ProcessorClass } from './processor-class.js';
import { type ProcessorMethod } from './processor-metadata.js';
import { RunningHooks } from './running-hooks.js';

/** Calls a handler method for one attempt. */
type ScopedHandler = (job: Job, context: JobContext, scope: JobScope) => unknown;

type ScopedHook = (event: unknown, scope: JobScope) => unknown;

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
    overrides@Inject(RUNTIME_OVERRIDES) surroundings?: RuntimeOverrides,
  ) {
    this.#modules = modules;
    this.#withGlobals = withGlobals;
    this.#overrides = overrides;
  }

  /**
   * `begin` makes the scope of an attempt. A method of a singleton that nothing stands around is called as it is, and
   * pays for no scope.
   * @throws InvalidArgumentError where something ought to stand around the method, but would not.
   */
  handler(method: ProcessorMethod, withGlobals: boolean, begin: JobScopeMaker | undefined): Handler {
    const call = this.#scopedHandler(method, withGlobals);
    if (begin !== undefined) return (job, context) => begin(job, context, (scope) => call(job, context, scope));
    if (method.processor.instance !== undefined) return call as Handler;
    return (job, context) => call(job, context, new JobScope(job, context));
  }

  /** The hook, in the scope of the attempt that it is told of. */
  hook(method: ProcessorMethod): ScopedHook {
    const call = this.#scopedHook(method);
    const overrides = this.#overrides;
    if (overrides === undefined) return call;
    return (event, scope) => overrides.runHook(`${method.processor.name}.${method.name}`, () => call(event, scope));
  }

  #scopedHook({ processor, name }: ProcessorMethod): ScopedHook {
    const { instance } = processor;
    if (instance !== undefined) return (event) => this.runningHooks.watch(instance[name]!(event));
    return (event, scope) => this.runningHooks.watch(processor.instanceFor(scope).then((made) => made[name]!(event)));
  }

  #scopedHandler({ processor, name, standIn }: ProcessorMethod, withGlobals: boolean): ScopedHandler {
    const { instance, type, id } = processor;
    const methodOf = (made: Methods) => standIn ?? made[name]!;
    const own = enhancersOf(type, name, methodOf(type.prototype));
    const enhancers = withGlobals ? ALL : own;
    const isPlain = !Object.values(enhancers).some(Boolean);
    this.#checkMade(processor, name, methodOf(type.prototype));
    if (withGlobals) this.#checkGlobals();
    const creator = creatorInModule(
      withGlobals ? this.#withGlobals : creatorOfOwnEnhancers(this.#modules),
      processor.moduleKey,
    );
    if (instance !== undefined) {
      if (!isPlain) return enhancedCall(creator, instance, name, methodOf(instance), enhancers, id);
      return async (job, context) => lastValueOf(await methodOf(instance).call(instance, job, context));
    }
    return async (job, context, scope) => {
      const made = await processor.instanceFor(scope);
      if (isPlain) return lastValueOf(await methodOf(made).call(made, job, context));
      return enhancedCall(creator, made, name, methodOf(made), enhancers, id, processor.contextId(scope))(job, context);
    };
  }

  /** Nest makes these for requests to controllers alone: around a handler one would stand whose constructor never ran. */
  #checkGlobals(): void {
    for (const { injectables } of this.#modules.values()) {
      const [, wrapper] = [...injectables].find(([token]) => GLOBAL_ENHANCER.test(String(token))) ?? [];
      if (wrapper === undefined) continue;
      const name = wrapper.metatype?.name ?? String(wrapper.name);
      throw new InvalidArgumentError(
        'globalEnhancers',
        true,
        `false beside ${name}, a global enhancer that is made for each request`,
        `Give ${name} the default scope, or put what jobs need of it on the processors with @UseGuards and the like.`,
      );
    }
  }

  /** Nest leaves out a guard of which it has made no instance, without a word. */
  #checkMade({ type, name: processor, moduleKey }: ProcessorClass, name: string, method: Method): void {
    const made = this.#modules.get(moduleKey)?.injectables;
    const absent = enhancerClassesOf(type, name, method).find((enhancer) => !made?.has(enhancer));
    if (absent === undefined) return;
    throw new InvalidArgumentError(
      `the provider of ${processor}`,
      'another than its class',
      `the class itself: here Nest makes no ${absent.name}, and ${processor}.${name} would run without it`,
      `Put ${processor} among the providers as it is, or decorate it with an instance: new ${absent.name}(…).`,
    );
  }
}

/** Runs the handler of an attempt in its scope. */
export type JobScopeMaker = (job: Job, context: JobContext, work: (scope: JobScope) => unknown) => unknown;

/** What Nest calls a provider of APP_GUARD and so on; those that are no singletons are among the injectables of their module. */
const GLOBAL_ENHANCER = /^APP_(GUARD|INTERCEPTOR|PIPE|FILTER) /;

const ALL: Enhancers = { guards: true, interceptors: true, filters: true, parameters: true };

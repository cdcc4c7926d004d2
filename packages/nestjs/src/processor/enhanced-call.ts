import { InvalidArgumentError } from '@holdfast/contract';
import { type Job } from '@holdfast/core';
import { type CallContext, handlerCallOf } from '@holdfast/core/internal';
import { ForbiddenException } from '@nestjs/common';
import {
  ApplicationConfig,
  type ContextId,
  ExternalContextCreator,
  type ModulesContainer,
  NestContainer,
} from '@nestjs/core';
import { BODY, type Enhancers, PARAMETERS } from '../nest-metadata.js';
import { untilAbandoned, withoutAbortedRetries } from './aborted-observables.js';
import { awaitedFilters, type FiltersCreator } from './awaited-filters.js';
import { attemptsOfCall, type Call, HOLDFAST_CONTEXT } from './job-arguments.js';
import { lastValueOf } from './last-value.js';
import { type Method, type Methods } from './processor-class.js';

/** A view of the application's modules without its global guards, interceptors, pipes and filters. */
class OwnEnhancers extends NestContainer {
  readonly #modules: ModulesContainer;

  constructor(modules: ModulesContainer) {
    super(new ApplicationConfig());
    this.#modules = modules;
  }

  override getModules(): ModulesContainer {
    return this.#modules;
  }
}

export function creatorOfOwnEnhancers(modules: ModulesContainer): ExternalContextCreator {
  return ExternalContextCreator.fromContainer(new OwnEnhancers(modules));
}

/** Private fields of `ExternalContextCreator` in Nest 10 to 12. */
interface CreatorParts {
  readonly filtersContextCreator: FiltersCreator;
  readonly guardsConsumer: {
    tryActivate(guards: unknown[], args: Call, instance: object, method: Method, type: string): Promise<boolean>;
  };
  readonly interceptorsConsumer: {
    intercept(
      interceptors: unknown[],
      args: unknown[],
      instance: object,
      method: Method,
      next: () => unknown,
      type: string,
    ): unknown;
  };
  readonly handlerMetadataStorage: { readonly constructor: new () => object };
}

/**
 * Returns a creator that resolves enhancers in the module that provides the processor. Early Nest 11 releases use the
 * first module that has the class as a token, and skip all guards if there is none. An Observable result resolves to
 * its last value.
 */
export function creatorInModule(creator: ExternalContextCreator, moduleKey: string): ExternalContextCreator {
  const own: ExternalContextCreator = Object.create(creator);
  own.getContextModuleKey = () => moduleKey;
  own.transformToResult = async (result) => lastValueOf(result);
  const parts = creator as unknown as CreatorParts; // the fields are private only at compile time
  const intercept: CreatorParts['interceptorsConsumer']['intercept'] = (all, args, instance, method, next, type) => {
    const call = args as Call;
    const handle = (): unknown => innerCall(call, async () => untilAbandoned(await next(), ...call));
    if (all.length === 0) return handle();
    return withoutAbortedRetries(call[1], handle, (guarded) =>
      parts.interceptorsConsumer.intercept(all, args, instance, method, guarded, type),
    );
  };
  const tryActivate: CreatorParts['guardsConsumer']['tryActivate'] = (guards, args, ...rest) =>
    guardEachJob(args, (attempt) => parts.guardsConsumer.tryActivate(guards, attempt, ...rest));
  return Object.assign(own, {
    guardsConsumer: { tryActivate },
    interceptorsConsumer: { intercept },
    filtersContextCreator: awaitedFilters(parts.filtersContextCreator),
    // Nest 11 caches parameter metadata by class name, which is not unique.
    handlerMetadataStorage: new parts.handlerMetadataStorage.constructor(),
  });
}

/** Takes the jobs that a guard rejects out of a chunk. The call goes ahead if any remain. */
async function guardEachJob(call: Call, canActivate: (attempt: Call) => Promise<boolean>): Promise<boolean> {
  const [jobs, context] = call;
  if (!Array.isArray(jobs)) return canActivate(call);
  for (const [job, own] of attemptsOfCall(...call)) {
    try {
      if (!(await canActivate([job, own]))) throw new ForbiddenException('Forbidden resource');
    } catch (error) {
      // Exception filters need a job, so the rejection of the last remaining job fails the whole call.
      if (jobs.length === 1) throw error;
      (context as CallContext).reject(job, error);
    }
  }
  return true;
}

/**
 * Runs `work` inside interceptors or `around`. It rejects with a `Snooze` if a step suspends the job, so that they do
 * not wait forever. For a chunk, it records which jobs have failed before they can change the result.
 */
export function innerCall([jobs, context]: Call, work: () => unknown): unknown {
  if (Array.isArray(jobs)) return (context as CallContext).recordItems(async () => lastValueOf(await work()));
  return handlerCallOf(context)?.run(work) ?? work();
}

const payloads = {
  exchangeKeyForValue(type: number, property: unknown, [job]: [Job]): unknown {
    if (type !== BODY) {
      throw new InvalidArgumentError(
        'A parameter of a job handler',
        'A parameter of a job handler has an HTTP request decorator. ' +
          'Use @Payload, @CurrentJob, @JobContext or a custom parameter decorator.',
      );
    }
    return typeof property === 'string' ? propertyOf(job.payload, property) : job.payload;
  },
};

function propertyOf(payload: unknown, property: string): unknown {
  return typeof payload === 'object' && payload !== null && Object.hasOwn(payload, property)
    ? (payload as Record<string, unknown>)[property]
    : undefined;
}

/** Wraps a method in its guards, interceptors, pipes and filters. `host` is the id of its provider. */
export function enhancedCall(
  creator: ExternalContextCreator,
  instance: Methods,
  name: string,
  method: Method,
  enhancers: Enhancers,
  host: string,
  contextId?: ContextId,
): Method {
  const { guards, interceptors, filters } = enhancers;
  return creator.create(
    instance,
    method,
    name,
    PARAMETERS,
    payloads,
    contextId,
    host,
    { guards, interceptors, filters },
    HOLDFAST_CONTEXT,
  );
}

import { InvalidArgumentError } from '@holdfast/contract';
import { oneOf } from '@holdfast/contract/internal';
import { Injectable, type Type } from '@nestjs/common';
import { MetadataScanner, Reflector } from '@nestjs/core';
import { NoHandlerError, NoProcessorError, ScheduledOptionError } from '../holdfast.errors.js';
import { DEFAULT_CONNECTION, getQueueToken } from '../holdfast.tokens.js';
import { type NestModule } from '../lifecycle/nest-internals.js';
import { hasPipes } from '../nest-metadata.js';
import { type QueueDefinition } from '../queue/define-queue.js';
import { restoreMethodMetadata, unreachableMethodOf } from './decorated-methods.js';
import { checkDecorators, misusesOf } from './decorator-misuse.js';
import { processOptionsOf } from './process-options.js';
import { type Methods, ProcessorClass, type Provider } from './processor-class.js';
import {
  ANY_JOB,
  DEFINITION_METADATA,
  type FoundProcessor,
  type HandlerMethod,
  JOB_EVENT_METADATA,
  type ListenerMethod,
  PROCESS_METADATA,
  PROCESSOR_METADATA,
  type ProcessorMetadata,
  placeOf,
  SCHEDULED_METADATA,
  type ScheduledMethod,
  type ScheduledOptions,
} from './processor-metadata.js';
import { scheduledOptionsOf, settingsOf } from './processor-settings.js';
import { WorkerHost } from './worker-host.js';

/** Finds the processors among the providers of the application. */
@Injectable()
export class ProcessorExplorer {
  readonly #reflector: Reflector;
  readonly #scanner: MetadataScanner;
  /** Classes that have been checked and are not processors. */
  readonly #plain = new Set<unknown>();
  readonly #warnings = new Set<string>();

  constructor(reflector: Reflector, scanner: MetadataScanner) {
    this.#reflector = reflector;
    this.#scanner = scanner;
  }

  /** Describes the misused decorators that have been found so far. */
  get warnings(): ReadonlySet<string> {
    return this.#warnings;
  }

  /**
   * Returns each new processor class once, even if several modules provide it.
   * @throws NoHandlerError if a processor has no usable handler
   * @throws NoProcessorError if a class has handlers but no `@Processor`
   * @throws InvalidArgumentError if a processor is listed as a controller, or a decorator can have no effect
   * @throws any error of a settings factory
   */
  async find(modules: readonly NestModule[], isKnown: (type: Type) => boolean): Promise<FoundProcessor[]> {
    const providers = modules.flatMap((module) => [...module.providers.values()]);
    const controllers = modules.flatMap((module) => [...module.controllers.values()]);
    this.#checkControllers(controllers, providers);
    const found = new Map<unknown, Promise<FoundProcessor>>();
    for (const provider of providers) {
      // Skips aliases. Their target is found in its own module, where its enhancers resolve.
      if (provider.isAlias) continue;
      const type = classOf(provider);
      if (type === undefined || found.has(type) || isKnown(type)) continue;
      const metadata = this.#reflector.get<ProcessorMetadata | undefined>(PROCESSOR_METADATA, type);
      if (metadata === undefined) this.#checkHasNoHandlers(type);
      else found.set(type, this.#describe(new ProcessorClass(provider, type), metadata));
    }
    return Promise.all(found.values());
  }

  /** A class that is listed only as a controller would never receive a job. */
  #checkControllers(controllers: readonly Provider[], providers: readonly Provider[]): void {
    const provided = new Set(providers.map(classOf));
    for (const type of controllers.map(classOf)) {
      if (type === undefined || provided.has(type)) continue;
      if (this.#reflector.get(PROCESSOR_METADATA, type) === undefined) this.#checkHasNoHandlers(type);
      else throw amongControllers(type.name);
    }
  }

  /** @throws NoProcessorError if a class without `@Processor` has handlers or hooks */
  #checkHasNoHandlers(type: Type<Methods>): void {
    const prototype: Methods | undefined = type.prototype;
    if (this.#plain.has(type) || typeof prototype !== 'object') return;
    restoreMethodMetadata(type);
    const methods = this.#scanner.getAllMethodNames(prototype);
    const methodWith = (key: string) => methods.find((name) => Reflect.hasMetadata(key, prototype[name]!));
    const method = methodWith(PROCESS_METADATA) ?? methodWith(JOB_EVENT_METADATA);
    if (method !== undefined) throw new NoProcessorError(type.name, `its method ${method} has @Process or @OnJobEvent`);
    const scheduled = methodWith(SCHEDULED_METADATA);
    if (scheduled !== undefined) throw new NoProcessorError(type.name, `its method ${scheduled} has @Scheduled`);
    if (prototype instanceof WorkerHost) throw new NoProcessorError(type.name, 'it extends WorkerHost');
    const unreachable = unreachableMethodOf(type);
    if (unreachable !== undefined) {
      this.#warnings.add(
        `${type.name}.${unreachable} is never called for a job. Make it an instance method of a class with @Processor.`,
      );
    }
    this.#plain.add(type);
  }

  async #describe(processor: ProcessorClass, metadata: ProcessorMetadata): Promise<FoundProcessor> {
    const place = processor.name;
    const settings = await settingsOf(metadata, place, processor.moduleRef);
    const { queue, connection = DEFAULT_CONNECTION, ...options } = settings;
    checkReachable(processor, queue);
    // Repeated here, because a decorator above @Processor or another module may have wrapped methods since.
    restoreMethodMetadata(processor.type);
    const methods = this.#scanner.getAllMethodNames(processor.type.prototype);
    checkDecorators(processor.type, methods);
    for (const misuse of misusesOf(processor.type, methods)) this.#warnings.add(misuse);
    const handlers = methods.flatMap((name) => this.#handlersOf(processor, name, queue));
    const listeners = methods.flatMap((name) => this.#listenersOf(processor, name));
    const schedules = (await Promise.all(methods.map((name) => this.#schedulesOf(processor, name, handlers)))).flat();
    for (const handler of handlers) checkDefined(handler, metadata, queue, connection);
    if (options.file !== undefined && handlers.length === 0) checkNoPipes(processor, queue);
    const isIsolated = options.isolation !== undefined;
    if (isIsolated || handlers.length + listeners.length > 0)
      return { processor, queue, connection, options, place, handlers, listeners, schedules };
    const problem = "it has no handler. Add @Process('name') to a method, or extend WorkerHost.";
    throw new NoHandlerError(place, queue, problem);
  }

  #handlersOf(processor: ProcessorClass, name: string, queue: string): HandlerMethod[] {
    const method = processor.type.prototype[name];
    const jobs = this.#reflector.get<HandlerMethod['job'][] | undefined>(PROCESS_METADATA, method) ?? [];
    const isHost = name === 'process' && processor.type.prototype instanceof WorkerHost;
    const all: HandlerMethod['job'][] = isHost && !jobs.includes(ANY_JOB) ? [...jobs, ANY_JOB] : jobs;
    return all
      .map((job): HandlerMethod => ({ job, processor, name }))
      .map((handler) => ({ ...handler, ...processOptionsOf(handler, queue) }));
  }

  #listenersOf(processor: ProcessorClass, name: string): ListenerMethod[] {
    const method = processor.type.prototype[name];
    const events = this.#reflector.get<ListenerMethod['event'][] | undefined>(JOB_EVENT_METADATA, method) ?? [];
    return events.map((event) => ({ event, processor, name }));
  }

  /** @throws ScheduledOptionError if a factory fails, or the method has a schedule but is not a handler */
  async #schedulesOf(
    processor: ProcessorClass,
    name: string,
    handlers: readonly HandlerMethod[],
  ): Promise<ScheduledMethod[]> {
    const method = processor.type.prototype[name];
    const all = this.#reflector.get<ScheduledOptions[] | undefined>(SCHEDULED_METADATA, method) ?? [];
    try {
      if (all.length > 0 && !handlers.some((handler) => handler.name === name)) {
        throw new InvalidArgumentError('method', "The method handles no job. Add @Process('name') to it.");
      }
      const enabled = await Promise.all(all.map((given) => scheduledOptionsOf(given, processor.moduleRef)));
      return enabled.flat().map((options) => ({ options, processor, name }));
    } catch (error) {
      throw new ScheduledOptionError(placeOf({ processor, name }), error);
    }
  }
}

/** Checks what the compiler cannot, because it does not relate a method's decorators to those of its class. */
function checkDefined(
  handler: HandlerMethod,
  { definition }: ProcessorMetadata,
  queue: string,
  connection: string,
): void {
  const { processor, name, job } = handler;
  const own: QueueDefinition[] = Reflect.getMetadata(DEFINITION_METADATA, processor.type.prototype[name]) ?? [];
  const foreign = own.find((each) => getQueueToken(each) !== getQueueToken(queue, connection));
  if (foreign !== undefined) {
    const problem = `${placeOf(handler)} handles a job of another queue, "${foreign.name}". Move it to a processor of that queue.`;
    throw new NoHandlerError(processor.name, queue, problem);
  }
  if (definition === undefined || job === ANY_JOB || Object.hasOwn(definition.schemas, job)) return;
  const problem = `${placeOf(handler)} handles "${job}", which is not defined. Use ${oneOf(Object.keys(definition.schemas))}.`;
  throw new NoHandlerError(processor.name, queue, problem);
}

function checkReachable({ type, name }: ProcessorClass, queue: string): void {
  const method = unreachableMethodOf(type);
  if (method === undefined) return;
  const problem =
    `${name}.${method} would never be called: it is static, named by a symbol, or replaced with an accessor by ` +
    'another decorator. Make it an ordinary instance method.';
  throw new NoHandlerError(name, queue, problem);
}

/** Pipes apply to decorated parameters, which handlers in a separate file do not have. */
function checkNoPipes({ type, name }: ProcessorClass, queue: string): void {
  if (!hasPipes(type)) return;
  const problem =
    "its pipes would never run, because its handlers are in a separate file. Validate payloads with the queue's schemas.";
  throw new NoHandlerError(name, queue, problem);
}

function amongControllers(processor: string): InvalidArgumentError {
  return new InvalidArgumentError(
    `The module property that lists the processor ${processor}`,
    `The processor ${processor} is listed under controllers, which do not receive jobs. ` +
      'List it under providers in its module.',
  );
}

/** The class of a provider's value, for any kind of provider. `undefined` if the value has no class. */
function classOf({ instance, metatype }: Provider): Type<Methods> | undefined {
  const type: unknown = instance?.constructor ?? metatype;
  return typeof type === 'function' ? (type as Type<Methods>) : undefined;
}

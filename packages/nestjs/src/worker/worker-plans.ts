import { inspect, isDeepStrictEqual } from 'node:util';
import { invalidValue, inWords, type Listeners, optionOf } from '@holdfast/contract/internal';
import {
  type ChunkOptions,
  type Handler,
  type RetryOnErrorFunction,
  type WorkerEvents,
  type WorkerOptions,
} from '@holdfast/core';
import { discardsAbortedResults } from '@holdfast/core/internal';
import { type Connection } from '../connection/connection.js';
import {
  ConnectionNotFoundError,
  DuplicateHandlerError,
  NoHandlerError,
  QueueNotRegisteredError,
} from '../holdfast.errors.js';
import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import { queueOptions } from '../option-rules.js';
import { type ProcessorClass } from '../processor/processor-class.js';
import {
  ANY_JOB,
  type FoundProcessor,
  type HandlerMethod,
  type ListenerMethod,
  PROCESSOR_OPTION_NAMES,
  type ProcessorOptions,
  placeOf,
} from '../processor/processor-metadata.js';

/** The merged handlers, hooks and options of all processors of one queue. */
export interface QueueWorkerPlan {
  /** The `name` given to `registerQueue`. */
  readonly queue: string;
  /** The name of the queue in the store. */
  readonly queueName: string;
  readonly connection: Connection;
  /** Class names, for messages. */
  readonly places: readonly string[];
  readonly handlers: ReadonlyMap<HandlerMethod['job'], HandlerMethod | Handler>;
  /** The job names whose entries in `handlers` receive chunks. */
  readonly chunks: ReadonlyMap<string, ChunkOptions>;
  /** The processor that sets the `file` option, if any. */
  readonly fileOwner: ProcessorClass | undefined;
  readonly listeners: readonly ListenerMethod[];
  readonly options: ProcessorOptions & Pick<WorkerOptions, 'codec' | 'schemas'>;
  /** Set for a worker from `HoldfastWorkers.create`, whose listeners can change while it runs. */
  readonly dynamic?: {
    readonly listeners: ReadonlySet<DynamicListener>;
    /** Notified when a listener is added. */
    readonly added: Listeners<void>;
  };
}

export interface DynamicListener {
  readonly event: keyof WorkerEvents;
  readonly call: (event: never) => unknown;
}

/**
 * @throws ConnectionNotFoundError, QueueNotRegisteredError, DuplicateHandlerError, NoHandlerError; InvalidArgumentError
 * when two processors of a queue give one option different values.
 */
export function planWorkers(
  processors: readonly FoundProcessor[],
  connections: readonly Connection[],
): QueueWorkerPlan[] {
  const byConnection = new Map(connections.map((connection) => [connection, new Map<string, FoundProcessor[]>()]));
  for (const processor of processors) {
    const byQueue = byConnection.get(connectionOf(processor, connections))!;
    byQueue.set(processor.queue, [...(byQueue.get(processor.queue) ?? []), processor]);
  }
  return [...byConnection].flatMap(([connection, byQueue]) =>
    [...byQueue].map(([queue, all]) => planWorker(queue, connection, all)),
  );
}

/** Whether the plan is for this queue and connection. Without a queue, only the connection is compared, if given. */
export function isPlanOf(plan: QueueWorkerPlan, queue: string | undefined, connection: string | undefined): boolean {
  if (queue === undefined) return connection === undefined || plan.connection.name === connection;
  return plan.queue === queue && plan.connection.name === (connection ?? DEFAULT_CONNECTION);
}

/** The plan reduced to one job name, if a name is given. `undefined` if that name has no handler. */
export function planOfName(plan: QueueWorkerPlan, name: string | undefined): QueueWorkerPlan | undefined {
  if (name === undefined) return plan;
  const limits = Object.entries(plan.options.concurrencyByName ?? {}).filter(([job]) => job === name);
  const options = { ...plan.options, concurrencyByName: Object.fromEntries(limits) };
  const { isolation, file: _, names, ...inProcess } = options;
  const isInFile = isolation !== undefined && (names?.includes(name) ?? !plan.handlers.has(name));
  if (isInFile) return { ...plan, handlers: new Map(), options: { ...options, names: [name] } };
  const method = plan.handlers.get(name) ?? plan.handlers.get(ANY_JOB);
  return method === undefined ? undefined : { ...plan, handlers: new Map([[name, method]]), options: inProcess };
}

/** @throws ConnectionNotFoundError */
export function findConnection(name: string, place: string, all: readonly Connection[]): Connection {
  const connection = all.find((other) => other.name === name);
  if (connection !== undefined) return connection;
  const names = all.map((other) => other.name);
  throw new ConnectionNotFoundError(name, place, names);
}

function connectionOf({ connection: name, queue, place }: FoundProcessor, all: readonly Connection[]): Connection {
  const connection = findConnection(name, place, all);
  if (connection.queues.names.includes(queue)) return connection;
  const named = name === DEFAULT_CONNECTION ? undefined : name;
  throw new QueueNotRegisteredError(queue, place, connection.queues.names, named);
}

function planWorker(queue: string, connection: Connection, processors: readonly FoundProcessor[]): QueueWorkerPlan {
  const handlers = new Map<HandlerMethod['job'], HandlerMethod>();
  for (const handler of processors.flatMap((processor) => processor.handlers)) {
    const other = handlers.get(handler.job);
    if (other !== undefined) {
      const job = handler.job === ANY_JOB ? undefined : handler.job;
      throw new DuplicateHandlerError(queue, job, [placeOf(other), placeOf(handler)]);
    }
    handlers.set(handler.job, handler);
  }
  for (const { options, place } of processors) checkFileNames(queue, options, place, handlers);
  if (handlers.size === 0 && processors.every(({ options }) => options.isolation === undefined)) {
    throw new NoHandlerError(processors[0]!.place, queue, 'no processor of that queue has a handler.');
  }
  const completed = withOneRetryFunction(processors).map((processor) => withOutcomeOptions(processor, connection));
  const options: ProcessorOptions = Object.assign(
    {},
    ...PROCESSOR_OPTION_NAMES.map((option) => oneValueOf(option, completed)),
  );
  const methods = [...handlers.values()];
  const limits = methods.flatMap(({ job, concurrency }) => (concurrency === undefined ? [] : [[job, concurrency]]));
  return {
    queue,
    queueName: connection.queues.queueName(queue),
    connection,
    places: processors.map(({ place }) => place),
    handlers,
    chunks: new Map(methods.flatMap(({ job, chunk }) => (chunk === undefined ? [] : [[String(job), chunk]]))),
    fileOwner: fileOwnerOf(queue, processors),
    listeners: processors.flatMap((processor) => processor.listeners),
    options: { ...options, concurrencyByName: { ...options.concurrencyByName, ...Object.fromEntries(limits) } },
  };
}

/** @throws DuplicateHandlerError if two processors set `file`, because only one's enhancers could apply to it */
function fileOwnerOf(queue: string, processors: readonly FoundProcessor[]): ProcessorClass | undefined {
  const [first, second] = processors.filter(({ options }) => options.file !== undefined);
  if (first === undefined || second === undefined) return first?.processor;
  const places = [`the file of ${first.place}`, `the file of ${second.place}`] as const;
  throw new DuplicateHandlerError(queue, first.options.names?.[0], places);
}

/** @throws DuplicateHandlerError if a method and a file handle the same job name */
function checkFileNames(
  queue: string,
  { names = [] }: ProcessorOptions,
  place: string,
  handlers: ReadonlyMap<HandlerMethod['job'], HandlerMethod>,
) {
  for (const name of names) {
    const method = handlers.get(name);
    if (method !== undefined) throw new DuplicateHandlerError(queue, name, [placeOf(method), `the file of ${place}`]);
  }
}

/** Other omitted options follow the queue's other processors, but these would change a handler's outcomes unnoticed. */
function withOutcomeOptions(processor: FoundProcessor, { options: root }: Connection): FoundProcessor {
  if (!handlesJobs(processor)) return processor;
  const { options } = processor;
  const { retryOnError = true, discardAbortedResults = discardsAbortedResults(root) } = options;
  return { ...processor, options: { ...options, retryOnError, discardAbortedResults } };
}

/** The processors of a queue share a worker, so they get one function that asks the processor of each job. */
function withOneRetryFunction(processors: readonly FoundProcessor[]): readonly FoundProcessor[] {
  const retrying = processors.filter((processor) => handlesJobs(processor) && processor.options.retryOnError !== false);
  if (retrying.length < 2 || retrying.every(({ options }) => typeof options.retryOnError !== 'function'))
    return processors;
  const withMethod = (name: HandlerMethod['job']) =>
    retrying.find(({ handlers }) => handlers.some(({ job }) => job === name));
  const withFile = (name: string) =>
    retrying.find(({ options: { file, names } }) => file !== undefined && (names?.includes(name) ?? true));
  const retryOnError: RetryOnErrorFunction = (error, job) => {
    const own = (withMethod(job.name) ?? withFile(job.name) ?? withMethod(ANY_JOB))?.options.retryOnError;
    return typeof own !== 'function' || own(error, job);
  };
  return processors.map((one) =>
    retrying.includes(one) ? { ...one, options: { ...one.options, retryOnError } } : one,
  );
}

function handlesJobs({ handlers, options }: FoundProcessor): boolean {
  return handlers.length > 0 || options.file !== undefined;
}

function oneValueOf(option: keyof ProcessorOptions, processors: readonly FoundProcessor[]): ProcessorOptions {
  const given = processors.filter(({ options }) => options[option] !== undefined);
  const [first] = given;
  const other = given.find(({ options }) => !isDeepStrictEqual(options[option], first?.options[option]));
  if (first === undefined) return {};
  if (other === undefined) return { [option]: first.options[option] };
  throw invalidValue(
    optionOf(queueOptions(first.queue), option),
    inWords(`${shown(first.options[option])} in ${first.place} and ${shown(other.options[option])} in ${other.place}`),
    'the same in all of its processors',
    'They share one worker.',
  );
}

function shown(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  return value?.constructor === Object ? inspect(value, { breakLength: Number.POSITIVE_INFINITY }) : String(value);
}

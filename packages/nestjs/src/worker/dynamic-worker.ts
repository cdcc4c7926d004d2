import { AsyncLocalStorage } from 'node:async_hooks';
import { checkOptions, optionsOf } from '@holdfast/contract/internal';
import {
  type ChunkOptions,
  type Handler,
  type JobMap,
  type StepContext,
  type WorkerEvent,
  type WorkerEvents,
  type WorkerOptions,
} from '@holdfast/core';
import { type Connection } from '../connection/connection.js';
import { DuplicateHandlerError } from '../holdfast.errors.js';
import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import { type OnConnection } from '../holdfast-options.js';
import { CHECKED_ELSEWHERE, FUNCTION, TEXT } from '../option-rules.js';
import { ANY_JOB, type HandlerMethod, type ProcessorOptions } from '../processor/processor-metadata.js';
import { PROCESSOR_OPTION_RULES } from '../processor/processor-settings.js';
import { findConnection, type QueueWorkerPlan } from './worker-plans.js';

/**
 * The options of `HoldfastWorkers.create`. `codec` and `schemas` default to those in `registerQueue`. For handlers that
 * stream, pass `StreamContext` as `Context`.
 */
export interface DynamicWorkerOptions<Jobs extends object = JobMap, Context = StepContext>
  extends Omit<ProcessorOptions, 'autoStart'>,
    Pick<WorkerOptions<Jobs, Context>, 'handler' | 'handlers' | 'chunks' | 'codec' | 'schemas'>,
    OnConnection {
  /** The `name` given to `registerQueue`, or the name of any queue in the store. */
  readonly queue: string;
}

/** A worker from `HoldfastWorkers.create`. */
export interface DynamicWorker<Jobs extends object = JobMap> {
  /**
   * The maximum number of handler calls at the same time. It can be changed while the worker runs.
   * @throws InvalidArgumentError if the new value is not an integer from 0 to 1,000
   */
  concurrency: number;
  /** Adds an event listener, which runs like an `@OnJobEvent` method. Returns a function that removes it. */
  on<Name extends keyof WorkerEvents>(name: Name, listener: (event: WorkerEvent<Name, Jobs>) => unknown): () => void;
  /**
   * Stops the worker as a shutdown would, and removes it from the application. In one of the worker's own handlers, it
   * resolves immediately, because closing waits for that handler.
   */
  close(): Promise<void>;
}

const PLACE = 'HoldfastWorkers.create';
const { autoStart: _, ...SHARED_RULES } = PROCESSOR_OPTION_RULES;
const RULES = {
  ...SHARED_RULES,
  queue: TEXT,
  handler: FUNCTION,
  handlers: {
    allowed: 'an object of functions',
    accepts: (value: unknown) => typeof value === 'object' && Object.values(value ?? [null]).every(FUNCTION.accepts),
  },
  chunks: {
    allowed: 'an object whose values have a size and a handler',
    accepts: (value: unknown) =>
      typeof value === 'object' && Object.values(value ?? [null]).every((chunk) => FUNCTION.accepts(chunk?.handler)),
  },
  codec: CHECKED_ELSEWHERE,
  schemas: CHECKED_ELSEWHERE,
};

const handlingFor = new AsyncLocalStorage<QueueWorkerPlan['dynamic']>();

export function isCalledByHandlerOf({ dynamic }: QueueWorkerPlan): boolean {
  return handlingFor.getStore() === dynamic;
}

/** @throws InvalidArgumentError, ConnectionNotFoundError, DuplicateHandlerError */
export function planDynamicWorker(
  given: DynamicWorkerOptions,
  connections: readonly Connection[],
  dynamic: NonNullable<QueueWorkerPlan['dynamic']>,
): QueueWorkerPlan {
  checkOptions(optionsOf(PLACE, PLACE), given, RULES);
  const { queue: named, connection: name = DEFAULT_CONNECTION, ...rest } = given;
  const { handler, handlers: byName = {}, chunks: inChunks = {}, ...options } = rest;
  const connection = findConnection(name, PLACE, connections);
  const { queues } = connection;
  const queue = queues.settings(named) ? named : (queues.registeredName(named) ?? named);
  const handlers = new Map<HandlerMethod['job'], Handler>(Object.entries(byName as Record<string, Handler>));
  if (handler !== undefined) handlers.set(ANY_JOB, handler as Handler);
  const chunks = new Map<string, ChunkOptions>();
  for (const [job, entry] of Object.entries(inChunks)) {
    if (handlers.has(job)) throw new DuplicateHandlerError(queue, job, ['handlers', 'chunks']);
    const { handler: call, ...chunk } = entry!;
    handlers.set(job, call as unknown as Handler);
    chunks.set(job, chunk);
  }
  for (const [job, call] of handlers) handlers.set(job, (...args) => handlingFor.run(dynamic, call, ...args));
  const queueName = queues.queueName(queue);
  return {
    queue,
    queueName,
    connection,
    places: [PLACE],
    handlers,
    chunks,
    fileOwner: undefined,
    listeners: [],
    options,
    dynamic,
  };
}

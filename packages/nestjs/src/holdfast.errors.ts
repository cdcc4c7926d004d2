import { HoldfastError } from '@holdfast/contract';
import { connectionToken, getQueueToken } from './holdfast.tokens.js';

/** `forRoot` was called twice for one connection. Remove one call, or give it its own `connection`. */
export class SeveralRootsError extends HoldfastError {
  constructor(roots: number, connection?: string) {
    const which = connection === undefined ? 'without a connection name' : `for the connection "${connection}"`;
    super(
      'SEVERAL_ROOTS',
      'rejected',
      `HoldfastModule.forRoot or forRootAsync was called ${roots} times ${which}. ` +
        'Call it once, in the root module, and import HoldfastModule.registerQueue in other modules. ' +
        "To add a second store, name its connection: forRoot({ connection: 'reports', store }).",
    );
  }
}

/** Two handlers are declared for the same job name in one queue. `methods` lists them. */
export class DuplicateHandlerError extends HoldfastError {
  readonly methods: readonly [string, string];

  constructor(queue: string, job: string | undefined, methods: readonly [string, string]) {
    const which = job === undefined ? 'all other jobs' : `"${job}" jobs`;
    super(
      'DUPLICATE_HANDLER',
      'rejected',
      `${methods[0]} and ${methods[1]} both handle ${which} of the queue "${queue}". A job can have only one handler. Remove one of them.`,
    );
    this.methods = methods;
  }
}

/** A processor names a queue that no module registers. Import `HoldfastModule.registerQueue` for it. */
export class QueueNotRegisteredError extends HoldfastError {
  readonly queue: string;

  constructor(queue: string, processor: string, registered: readonly string[], connection?: string) {
    const known = registered.map((name) => `"${name}"`).join(', ') || 'none';
    const where = connection === undefined ? '' : ` of the connection "${connection}"`;
    super(
      'QUEUE_NOT_REGISTERED',
      'rejected',
      `${processor} processes the queue "${queue}"${where}, which no module registers (registered: ${known}). ` +
        `Import ${getQueueToken(queue, connection)} in its module, or correct the name in @Processor.`,
    );
    this.queue = queue;
  }
}

/** A processor has no handler that could run. Give it a method with `@Process`. */
export class NoHandlerError extends HoldfastError {
  constructor(processor: string, queue: string, problem: string) {
    super('NO_HANDLER', 'rejected', `${processor} is a processor of the queue "${queue}", but ${problem}`);
  }
}

/** A `@Processor` option is invalid. The cause names the option and its allowed values. */
export class ProcessorOptionError extends HoldfastError {
  readonly queue: string;
  readonly processors: readonly string[];

  constructor(queue: string, processors: readonly string[], cause: HoldfastError) {
    const who = processors.join(', ');
    super(
      'INVALID_ARGUMENT',
      'rejected',
      `Cannot create the worker for the queue "${queue}" (processors: ${who}). ${cause.message}`,
      {
        cause,
      },
    );
    this.queue = queue;
    this.processors = processors;
  }
}

/** A `@Scheduled` decorator is invalid. The cause names the option and its allowed values. */
export class ScheduledOptionError extends HoldfastError {
  /** The decorated method, as `Class.method`. */
  readonly method: string;

  constructor(method: string, cause: unknown) {
    const problem = cause instanceof Error ? cause.message : String(cause);
    super('INVALID_ARGUMENT', 'rejected', `Invalid @Scheduled on ${method}: ${problem}`, { cause });
    this.method = method;
  }
}

/** A class has handlers or event hooks, but no `@Processor` decorator. */
export class NoProcessorError extends HoldfastError {
  constructor(provider: string, sign: string) {
    super(
      'NO_HANDLER',
      'rejected',
      `${provider} looks like a processor (${sign}), but it has no @Processor decorator, so it would never receive a job. ` +
        "Add @Processor('queue') to the class.",
    );
  }
}

/** A processor names a connection that no `forRoot` call configures. */
export class ConnectionNotFoundError extends HoldfastError {
  readonly connection: string;

  constructor(connection: string, processor: string, known: readonly string[]) {
    super(
      'CONNECTION_NOT_FOUND',
      'rejected',
      `${processor} uses the connection "${connection}", which is not configured ` +
        `(configured: ${known.map((name) => `"${name}"`).join(', ') || 'none'}). ` +
        `Import ${connectionToken(connection)} in the root module, or correct the name in @Processor.`,
    );
    this.connection = connection;
  }
}

/** Two modules register the same queue with different values for a setting. Set it in only one of them. */
export class QueueConflictError extends HoldfastError {
  readonly queue: string;
  readonly places: readonly [string, string];

  constructor(queue: string, setting: string, places: readonly [string, string]) {
    super(
      'QUEUE_CONFLICT',
      'rejected',
      `The queue "${queue}" is registered with two different values of ${setting}: in ${places[0]} and in ${places[1]}. ` +
        'Use the same settings everywhere, or set them in one module and pass only the name in the others.',
    );
    this.queue = queue;
    this.places = places;
  }
}

/**
 * Two applications in this process use the same log, and one of them does not share it. Await `app.close()` before you
 * start the next.
 *
 * The other application needed the directory before this one had started. Nest does not report failed boots, so
 * Holdfast assumed that this one had failed, and closed its stores.
 */
export class StoreTakenOverError extends HoldfastError {
  readonly directory: string;

  constructor(directory: string) {
    super(
      'STORE_TAKEN_OVER',
      'rejected',
      `Another application in this process took over ${directory} before this one had started. ` +
        'Await app.close() before you start the next one, or share the directory: remove shared: false and lockWaitMs.',
    );
    this.directory = directory;
  }
}

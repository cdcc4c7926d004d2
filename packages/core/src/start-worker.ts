import { hostname } from 'node:os';
import { InvalidArgumentError } from '@holdfast/contract';
import { cutText } from '@holdfast/contract/rules';
import { type IsolationOptions, isolatedHandlers } from './isolation/isolated-handlers.js';
import { LIMITS } from './limits.js';
import type { JobMap } from './queue/producer/job-options.js';
import type { FlowHandlers, Handler } from './queue/worker/handler.js';
import { Worker } from './queue/worker/worker.js';
import type { WorkerOptions } from './queue/worker/worker-options.js';
import { systemClock } from './system-clock.js';

export type StartWorkerOptions<Jobs extends object = JobMap> = Omit<WorkerOptions<Jobs>, 'clock' | 'name' | 'onClose'> &
  Partial<Pick<WorkerOptions<Jobs>, 'clock' | 'name'>> &
  IsolationOptions & {
    /**
     * Wraps the handler that forwards jobs to the thread or process of `file`, for example to add tracing. Called once.
     */
    readonly wrapIsolated?: (handler: Handler) => Handler;
  };

/**
 * Creates a worker without starting it. By default it uses the system clock and is named `host:pid/queue`.
 * @throws InvalidArgumentError if an option is invalid
 */
export function createWorker<Jobs extends object = JobMap>(options: StartWorkerOptions<Jobs>): Worker<Jobs> {
  const { isolation, file, names, wrapIsolated, clock = systemClock, name, ...rest } = options;
  const queues = [options.queue].flat().join('+');
  const resolved = { ...rest, clock, name: name ?? defaultName(queues) };
  const isolated = isolatedHandlers({ isolation, file, names }, resolved.clock, resolved.codec);
  if (isolated === undefined) return new Worker<Jobs>(resolved);
  const { onClose } = isolated;
  const handler = wrapIsolated?.(unlessAborted(isolated.handler)) ?? isolated.handler;
  if (names === undefined && resolved.handler !== undefined) {
    throw new InvalidArgumentError(
      'handler',
      'handler and file are both set. Remove handler, or set names to the jobs that the file handles.',
    );
  }
  const fileHandlers = Object.fromEntries((names ?? []).map((name) => [name, handler]));
  const handlers = { ...resolved.handlers, ...fileHandlers } as FlowHandlers<Jobs>;
  return new Worker<Jobs>({ ...resolved, onClose, handlers, ...(names === undefined ? { handler } : {}) });
}

/**
 * Creates a worker and starts it. Listeners that you add synchronously afterwards miss no events.
 * @throws InvalidArgumentError if an option is invalid
 * @example
 * const worker = startWorker({ store, queue: 'mail', handlers: { send: (job) => sendMail(job.payload) } });
 * process.once('SIGTERM', () => worker.close());
 */
export function startWorker<Jobs extends object = JobMap>(options: StartWorkerOptions<Jobs>): Worker<Jobs> {
  return createWorker(options).start();
}

/**
 * A wrapper may delay the call. This check prevents starting an isolate after the attempt has ended or the worker has
 * closed.
 */
function unlessAborted(handler: Handler): Handler {
  return async (job, context) => {
    context.signal.throwIfAborted();
    return handler(job, context);
  };
}

function defaultName(queues: string): string {
  return cutText(`${hostname()}:${process.pid}/${queues}`, LIMITS.workerNameBytesMax);
}

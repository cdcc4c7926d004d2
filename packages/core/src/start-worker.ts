import { hostname } from 'node:os';
import { InvalidArgumentError } from '@holdfast/contract';
import { cutText } from '@holdfast/contract/rules';
import { type IsolationOptions, isolatedHandlers } from './isolation/isolated-handlers.js';
import { LIMITS } from './limits.js';
import type { JobMap } from './queue/producer/job-options.js';
import type { Handler, Handlers } from './queue/worker/handler.js';
import { Worker } from './queue/worker/worker.js';
import type { WorkerOptions } from './queue/worker/worker-options.js';
import { systemClock } from './system-clock.js';

export type StartWorkerOptions<Jobs extends object = JobMap> = Omit<WorkerOptions<Jobs>, 'clock' | 'name' | 'onClose'> &
  Partial<Pick<WorkerOptions<Jobs>, 'clock' | 'name'>> &
  IsolationOptions & {
    /** Is given what hands a job to the thread or process of `file`, once, and answers the handler that is called in its place. */
    readonly wrapIsolated?: (handler: Handler) => Handler;
  };

/**
 * A worker on real time, named after its host, process and queue unless it is given a name.
 * @throws InvalidArgumentError naming the option.
 */
export function createWorker<Jobs extends object = JobMap>(options: StartWorkerOptions<Jobs>): Worker<Jobs> {
  const { isolation, file, names, wrapIsolated, clock = systemClock, name, ...rest } = options;
  const queues = [options.queue].flat().join('+');
  const whole = { ...rest, clock, name: name ?? defaultName(queues) };
  const isolated = isolatedHandlers({ isolation, file, names }, whole.clock, whole.codec);
  if (isolated === undefined) return new Worker<Jobs>(whole);
  const { onClose } = isolated;
  const handler = wrapIsolated?.(unlessAborted(isolated.handler)) ?? isolated.handler;
  if (names === undefined && whole.handler !== undefined) {
    throw new InvalidArgumentError(
      'handler',
      'given beside a file for all names',
      'absent, or give names for the file',
    );
  }
  const ofFile = Object.fromEntries((names ?? []).map((name) => [name, handler]));
  const handlers = { ...whole.handlers, ...ofFile } as Handlers<Jobs>;
  return new Worker<Jobs>({ ...whole, onClose, handlers, ...(names === undefined ? { handler } : {}) });
}

/** `createWorker`, at work. Add listeners at once: the first job comes a turn later. */
export function startWorker<Jobs extends object = JobMap>(options: StartWorkerOptions<Jobs>): Worker<Jobs> {
  return createWorker(options).start();
}

/** What stands around it may take its time: nothing is started for an attempt that is over, or for a worker that has closed. */
function unlessAborted(handler: Handler): Handler {
  return async (job, context) => {
    context.signal.throwIfAborted();
    return handler(job, context);
  };
}

function defaultName(queues: string): string {
  return cutText(`${hostname()}:${process.pid}/${queues}`, LIMITS.workerNameBytesMax);
}

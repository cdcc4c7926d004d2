import { InvalidArgumentError } from '@holdfast/contract';
import { checkObject } from '@holdfast/contract/internal';
import { type Handler, type Queue, type ScheduleOptions } from '@holdfast/core';
import { ScheduledOptionError } from '../holdfast.errors.js';
import {
  ANY_JOB,
  type FoundProcessor,
  type ProcessorMethod,
  placeOf,
  type ScheduledMethod,
} from '../processor/processor-metadata.js';
import { isPlanOf, planOfName, type QueueWorkerPlan } from '../worker/worker-plans.js';

/** One `@Scheduled` decorator, with its key and job name resolved. */
export interface SchedulePlan {
  readonly worker: QueueWorkerPlan;
  readonly method: ScheduledMethod;
  readonly queue: Queue;
  readonly key: string;
  readonly options: ScheduleOptions;
}

/** @throws ScheduledOptionError if a method would not receive its schedule's jobs, or two schedules share a key */
export function planSchedules(
  processors: readonly FoundProcessor[],
  workers: readonly QueueWorkerPlan[],
): SchedulePlan[] {
  const plans: SchedulePlan[] = [];
  for (const { queue, connection, schedules } of processors) {
    const worker = workers.find((plan) => isPlanOf(plan, queue, connection))!;
    for (const method of schedules) {
      try {
        plans.push(planSchedule(method, worker, plans));
      } catch (error) {
        throw new ScheduledOptionError(placeOf(method), error);
      }
    }
  }
  return plans;
}

/** Validates the options, the payload and the store. Writes nothing. @throws ScheduledOptionError */
export async function checkSchedule({ method, queue, key, options }: SchedulePlan): Promise<void> {
  try {
    await queue.draftSchedule(key, options);
  } catch (error) {
    throw new ScheduledOptionError(placeOf(method), error);
  }
}

function planSchedule(
  method: ScheduledMethod,
  worker: QueueWorkerPlan,
  earlier: readonly SchedulePlan[],
): SchedulePlan {
  checkObject('options', method.options);
  const name = jobNameOf(method, worker);
  const { key = name, ...options } = method.options;
  const other = earlier.find((plan) => plan.worker === worker && plan.key === key);
  if (other !== undefined) {
    const hint = `${placeOf(other.method)} already has a schedule with this key. Set a different one.`;
    throw new InvalidArgumentError('key', key, `unique within the queue "${worker.queue}"`, hint);
  }
  const { queue } = worker.connection.queues.byStoreName().get(worker.queueName)!;
  return { worker, method, queue, key, options: { ...options, name } };
}

function jobNameOf(method: ScheduledMethod, worker: QueueWorkerPlan): string {
  const isMethod = (handler: ProcessorMethod | Handler | undefined) =>
    typeof handler === 'object' && handler.processor === method.processor && handler.name === method.name;
  const jobs = [...worker.handlers].filter(([, handler]) => isMethod(handler)).map(([job]) => job);
  const [only] = jobs.length === 1 && jobs[0] !== ANY_JOB ? jobs : [];
  const name = method.options.name ?? only ?? method.options.key;
  const handler = typeof name === 'string' ? planOfName(worker, name)?.handlers.get(name) : undefined;
  if (typeof name === 'string' && isMethod(handler)) return name;
  const handled = jobs.map((job) => (job === ANY_JOB ? 'any without a handler of its own' : `"${job}"`)).join(' or ');
  throw new InvalidArgumentError('name', name, `a job name that the method handles: ${handled}`);
}

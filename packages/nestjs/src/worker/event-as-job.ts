import { warnOnce, watchedType } from '@holdfast/core/internal';
import { type ScopedHook } from '../processor/processor-calls.js';
import { type QueueWorkerPlan } from './worker-plans.js';

/** The properties of a job, here or in BullMQ, that a hook may look for in its event. */
const JOB_PROPERTIES: ReadonlySet<PropertyKey> = new Set([
  ...['id', 'name', 'queue', 'payload', 'attempt'],
  ...['data', 'opts', 'attemptsMade', 'returnvalue', 'failedReason'],
]);

/**
 * Makes a hook warn if it takes its event for a job, which is what BullMQ passes. The hooks of an event share one
 * object, so the warning names the event instead of the method.
 */
export function warnIfTakenForJob(plan: QueueWorkerPlan, eventName: string, hook: ScopedHook): ScopedHook {
  const hookOf = `An @OnJobEvent('${eventName}') hook of the queue ${JSON.stringify(plan.queueName)}`;
  const { prototype } = watchedType(JOB_PROPERTIES, (_, property) => {
    const problem = `${hookOf} reads ${String(property)} from its argument, which is an event and not a job.`;
    warnOnce(plan.connection.store, 'events as jobs', `${problem} Destructure it, as in ({ job }).`, hookOf);
  });
  return (event, scope) => hook(Object.setPrototypeOf(event, prototype), scope);
}

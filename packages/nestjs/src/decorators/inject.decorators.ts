import { Inject } from '@nestjs/common';
import { getFlowsToken, getQueueToken, getStoreToken, HOLDFAST_JOB } from '../holdfast.tokens.js';
import { isQueueDefinition, type QueueDefinition } from '../queue/define-queue.js';

/**
 * Injects a `Queue`, by name or by definition. The module must import `HoldfastModule.registerQueue` for it.
 * @example
 * ```ts
 * constructor(@InjectQueue('mail') private readonly mail: Queue) {}
 * ```
 */
export function InjectQueue(queue: QueueDefinition): PropertyDecorator & ParameterDecorator;
export function InjectQueue(name: string, connection?: string): PropertyDecorator & ParameterDecorator;
export function InjectQueue(
  queue: string | QueueDefinition,
  connection?: string,
): PropertyDecorator & ParameterDecorator {
  return Inject(isQueueDefinition(queue) ? getQueueToken(queue) : getQueueToken(queue, connection));
}

/**
 * Injects the `Flows` of the default connection, or of a named one. It needs no registration.
 * @example
 * ```ts
 * constructor(@InjectFlows() private readonly flows: Flows) {}
 * ```
 */
export function InjectFlows(connection?: string): PropertyDecorator & ParameterDecorator {
  return Inject(getFlowsToken(connection));
}

/**
 * Injects the `JobStore` of the default connection, or of a named one.
 * @example
 * ```ts
 * constructor(@InjectStore() private readonly store: JobStore) {}
 * ```
 */
export function InjectStore(connection?: string): PropertyDecorator & ParameterDecorator {
  return Inject(getStoreToken(connection));
}

/**
 * Injects the current `Job` into a processor or one of its dependencies. This makes the class request-scoped: each
 * attempt gets its own instance, shared by the handler and the event hooks. In a hook for a job whose handler never
 * ran, the job has no payload. For a handler of chunks, it injects `undefined`.
 * @example
 * ```ts
 * constructor(@InjectJob() private readonly job: Job) {}
 * ```
 */
export function InjectJob(): PropertyDecorator & ParameterDecorator {
  return Inject(HOLDFAST_JOB);
}

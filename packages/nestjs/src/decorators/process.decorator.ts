import { addMethodMetadata } from '../processor/decorated-methods.js';
import { ANY_JOB, PROCESS_METADATA } from '../processor/processor-metadata.js';

/**
 * Marks a method as the handler for jobs with this name. Without a name, it handles all jobs that no other method does.
 * Can be applied more than once. Jobs that have no handler stay in the queue.
 *
 * The method receives `(job, context)`, unless it uses `@Payload()`, `@CurrentJob()` or `@JobContext()`.
 */
export function Process(name?: string) {
  // Generic because `TypedPropertyDescriptor` is invariant in the method's type.
  return <Method extends (...args: never[]) => unknown>(
    target: object,
    key: string | symbol,
    descriptor: TypedPropertyDescriptor<Method>,
  ): void => {
    addMethodMetadata(PROCESS_METADATA, name ?? ANY_JOB, target, key, descriptor.value!);
  };
}

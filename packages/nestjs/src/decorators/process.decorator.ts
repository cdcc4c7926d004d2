import { addMethodMetadata } from '../processor/decorated-methods.js';
import {
  ANY_JOB,
  DEFINITION_METADATA,
  PROCESS_METADATA,
  PROCESS_OPTIONS_METADATA,
} from '../processor/processor-metadata.js';
import { isQueueDefinition, type QueueDefinition } from '../queue/define-queue.js';
import { type JobOf, type NameOf, type ProgressContext, type TypeOf } from '../queue/defined-types.js';

/** A `Job` also fits a payload type such as `{ id: string }`, so the parameter must mention `payload`. */
type TakesJob<Method> = Method extends (first: infer First, ...rest: never[]) => unknown
  ? keyof First extends never
    ? unknown
    : 'payload' extends keyof First
      ? unknown
      : "A handler's first parameter is the job, not its payload"
  : never;

/**
 * Marks a method as the handler of a defined job. The compiler checks the name, `(job, context)` and the result.
 * @example
 * ```ts
 * @Process(Mail, 'send')
 * send({ payload }: JobOf<typeof Mail, 'send'>) {}
 * ```
 */
export function Process<Definition extends QueueDefinition, Name extends NameOf<Definition>>(
  queue: Definition,
  name: Name,
): <
  Method extends (
    job: JobOf<Definition, Name>,
    context: ProgressContext<TypeOf<Definition, Name, 'progress'>>,
  ) => TypeOf<Definition, Name, 'result'> | Promise<TypeOf<Definition, Name, 'result'>>,
>(
  target: object,
  key: string | symbol,
  descriptor: { value?: Method } & TakesJob<Method>,
) => void;
/**
 * Marks a method as the handler for jobs with this name. Without a name, it handles all jobs that no other method does.
 * Can be applied more than once. Jobs that have no handler stay in the queue.
 *
 * The method receives `(job, context)`, unless it uses `@Payload()`, `@CurrentJob()` or `@JobContext()`.
 */
export function Process(
  name?: string,
): <Method extends (...args: never[]) => unknown>(
  target: object,
  key: string | symbol,
  descriptor: TypedPropertyDescriptor<Method>,
) => void;
export function Process(first?: string | QueueDefinition, ...rest: unknown[]) {
  return (target: object, key: string | symbol, { value }: PropertyDescriptor): void => {
    const isDefined = isQueueDefinition(first);
    const [name, options] = isDefined ? rest : [first, ...rest];
    if (isDefined) addMethodMetadata(DEFINITION_METADATA, first, target, key, value);
    addMethodMetadata(PROCESS_METADATA, name ?? ANY_JOB, target, key, value);
    // Recorded only so that the boot can warn about them.
    if (options !== undefined) addMethodMetadata(PROCESS_OPTIONS_METADATA, options, target, key, value);
  };
}

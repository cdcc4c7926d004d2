import { type ChunkContext, type ChunkOptions, type ChunkResults, type StreamContext } from '@holdfast/core';
import { addMethodMetadata } from '../processor/decorated-methods.js';
import {
  ANY_JOB,
  DEFINITION_METADATA,
  PROCESS_METADATA,
  PROCESS_OPTIONS_METADATA,
  type ProcessOptions,
} from '../processor/processor-metadata.js';
import { isQueueDefinition, type QueueDefinition } from '../queue/define-queue.js';
import { type JobOf, type NameOf, type ProgressContext, type StreamedBy, type TypeOf } from '../queue/defined-types.js';

/** A `Job` also fits a payload type such as `{ id: string }`, so the parameter must mention `payload`. */
type TakesJob<Method> = Method extends (first: infer First, ...rest: never[]) => unknown
  ? keyof First extends never
    ? unknown
    : 'payload' extends keyof First
      ? unknown
      : "A handler's first parameter is the job, not its payload"
  : never;

type ForChunks = ProcessOptions & { readonly chunk: ChunkOptions };
type ForSingleJobs = Omit<ProcessOptions, 'chunk'> & { readonly chunk?: undefined };

type ChunkDecorator<Job, Result> = <
  Method extends (jobs: Job[], context: ChunkContext) => ChunkResults<Result> | Promise<ChunkResults<Result>>,
>(
  target: object,
  key: string | symbol,
  descriptor: { value?: Method },
) => void;

/**
 * Marks a method as the handler of chunks of a defined job. The compiler checks the name, the jobs and the results.
 * @example
 * ```ts
 * @Process(Search, 'index', { chunk: { size: 100 } })
 * index(jobs: JobOf<typeof Search, 'index'>[]) {}
 * ```
 */
export function Process<Definition extends QueueDefinition, Name extends NameOf<Definition>>(
  queue: Definition,
  name: Name,
  options: ForChunks,
): ChunkDecorator<JobOf<Definition, Name>, TypeOf<Definition, Name, 'result'>>;
/**
 * Marks a method as the handler of chunks of jobs with this name. It receives `(jobs, context)`.
 * @example
 * ```ts
 * @Process('index', { chunk: { size: 100, waitMs: 50 } })
 * index(jobs: Job<Page>[]) {}
 * ```
 */
export function Process(name: string, options: ForChunks): ChunkDecorator<never, unknown>;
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
  options?: ForSingleJobs,
): <
  Method extends (
    job: JobOf<Definition, Name>,
    context: ProgressContext<TypeOf<Definition, Name, 'progress'>> &
      Pick<StreamContext<StreamedBy<Definition, Name>>, 'stream'>,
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
 *
 * It can return a value, a promise or an Observable, whose last value is the job's result. When an abort ends the
 * attempt, Holdfast unsubscribes and the remaining operators do not run, so acquire and release a resource inside one
 * `async` function.
 */
export function Process(
  ...args: [name?: string] | [name: string, options?: ForSingleJobs]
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
    const job = name ?? ANY_JOB;
    addMethodMetadata(PROCESS_METADATA, job, target, key, value);
    if (options !== undefined) addMethodMetadata(PROCESS_OPTIONS_METADATA, { job, options }, target, key, value);
  };
}

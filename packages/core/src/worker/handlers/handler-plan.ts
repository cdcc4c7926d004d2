import { InvalidArgumentError } from '@holdfast/contract';
import {
  checkInteger,
  checkObject,
  checkOptions,
  checkText,
  STORE_LIMITS,
  type Subject,
  WARN_OF_OTHERS,
} from '@holdfast/contract/internal';
import type { JobName } from '../../job-options/job-options.js';
import type {
  ChunkHandler,
  ChunkHandlers,
  ChunkOptions,
  Job,
  StepContext,
  StreamContext,
  StreamHandler,
} from './handler.js';

/** The options of a worker that say which handler runs each job name, and how. */
export interface HandlerOptions<Jobs extends object, Context = StepContext> {
  /** Maps job names to handlers. See docs/reference/handlers.md. */
  readonly handlers?: { readonly [Name in JobName<Jobs>]?: (job: Job<Jobs[Name]>, context: Context) => unknown };
  /**
   * Maps job names to `{ size, waitMs, handler }`, for handlers that receive many jobs in one call. See
   * docs/guides/workers.md#chunks.
   */
  readonly chunks?: ChunkHandlers<Jobs>;
  /**
   * Handles the jobs whose names are not in `handlers` or `chunks`. Without it, this worker leaves those jobs in the
   * queue.
   */
  readonly handler?: (job: Job<never>, context: Context) => unknown;
  /**
   * Maps job names to the number of their handler calls that can run at once. These calls count toward `concurrency`.
   *
   * Each name must have a handler. In NestJS, `concurrency` in `@Process` overrides the number for that name.
   *
   * Jobs can then start out of order. The next job in the queue decides which name gets the free slots, and later jobs
   * with that name may fill them ahead of earlier jobs with other names.
   * @range 1 to 1,000 each
   */
  readonly concurrencyByName?: { readonly [Name in JobName<Jobs>]?: number };
}

export interface ChunkPlan extends Required<ChunkOptions> {
  readonly handler: ChunkHandler;
}

export interface HandlerPlan {
  /** `undefined` means all names. */
  readonly names: readonly string[] | undefined;
  readonly handlerOf: (name: string) => StreamHandler;
  readonly chunks: ReadonlyMap<string, ChunkPlan>;
  readonly concurrencyByName: ReadonlyMap<string, number>;
}

/** @throws InvalidArgumentError if an option is invalid */
export function planHandlers<Jobs extends object>(
  options: HandlerOptions<Jobs, StreamContext> & { readonly steps?: unknown },
): HandlerPlan {
  const byName = new Map(Object.entries(options.handlers ?? {}) as [string, StreamHandler][]);
  for (const [name, handler] of byName) {
    checkText('a key of handlers', name, STORE_LIMITS.jobNameBytesMax);
    checkHandler(`handlers.${name}`, handler);
  }
  const fallback = options.handler as StreamHandler | undefined;
  if (fallback !== undefined) checkHandler('handler', fallback);
  const chunks = mapByName('chunks', options.chunks, (option, chunk: ChunkPlan, name) => {
    if (byName.has(name)) {
      throw new InvalidArgumentError(
        option,
        `${option} is set, but handlers or file also handles that name. Remove one.`,
      );
    }
    checkObject(option, chunk);
    const { handler, ...settings } = chunk;
    checkHandler(`${option}.handler`, handler);
    return { ...checkedChunk(option, settings), handler };
  });
  if (byName.size === 0 && fallback === undefined) {
    if (chunks.size === 0) {
      throw new InvalidArgumentError('handlers', 'handlers is empty. Add a handler, or set the handler option.');
    }
    if (options.steps) {
      throw new InvalidArgumentError('steps', 'A handler of chunks cannot use steps. Remove the steps option.');
    }
  }
  const names = fallback === undefined ? Object.freeze([...byName.keys(), ...chunks.keys()]) : undefined;
  const concurrencyByName = mapByName('concurrencyByName', options.concurrencyByName, (option, limit: number, name) => {
    if (names?.includes(name) !== false) return checkedConcurrency(limit, option);
    throw new InvalidArgumentError(option, `${option} is set, but that job name has no handler. Check its spelling.`);
  });
  return {
    names,
    handlerOf: (name) => byName.get(name) ?? fallback ?? unknownJobName,
    chunks,
    concurrencyByName,
  };
}

/**
 * Lists the settings that are valid but probably mistakes.
 * @param maxAttempts the queue's default
 */
export function planWarnings(
  plan: HandlerPlan & { readonly concurrency: number; readonly retryOnError: unknown },
  queue: string,
  maxAttempts: number | null | undefined,
): string[] {
  const noRetries = plan.retryOnError === false ? 'retryOnError: false' : maxAttempts === 1 && 'maxAttempts: 1';
  const warnings: string[] = [];
  for (const [name, { size }] of plan.chunks) {
    if (!noRetries || size === 1) continue;
    warnings.push(
      `Jobs of ${queue}/${name} run in chunks with ${noRetries}, so one bad job that makes the handler throw makes ` +
        `up to ${size} jobs dead. Allow retries, or return an Error in the position of the bad job.`,
    );
  }
  for (const [name, limit] of plan.concurrencyByName) {
    if (limit <= plan.concurrency) continue;
    warnings.push(
      `The concurrency of ${queue}/${name} is ${limit}, but its worker runs at most ${plan.concurrency} calls at ` +
        `once. Raise the concurrency of the processor or worker to ${limit} or more.`,
    );
  }
  return warnings;
}

/** @throws InvalidArgumentError */
export function checkedConcurrency(concurrency: number, option: Subject = 'concurrency'): number {
  checkInteger(option, concurrency, 1, STORE_LIMITS.claimJobsMax);
  return concurrency;
}

/** A change at run time also accepts 0, which as an option is more likely an unset variable. */
export function checkedNewConcurrency(concurrency: number): number {
  checkInteger('concurrency', concurrency, 0, STORE_LIMITS.claimJobsMax);
  return concurrency;
}

/** Applies the default. @throws InvalidArgumentError */
export function checkedChunk(option: string, chunk: ChunkOptions): Required<ChunkOptions> {
  checkObject(option, chunk);
  checkOptions(option, chunk, ['size', 'waitMs'], WARN_OF_OTHERS);
  const { size, waitMs = 50 } = chunk;
  checkInteger(`${option}.size`, size, 1, STORE_LIMITS.claimJobsMax);
  checkInteger(`${option}.waitMs`, waitMs, 0, STORE_LIMITS.leaseMsMax);
  return { size, waitMs };
}

function mapByName<Given, Checked>(
  option: string,
  given: object = {},
  check: (option: string, value: Given, name: string) => Checked,
): Map<string, Checked> {
  checkObject(option, given);
  const entries = Object.entries(given).filter(([, value]) => value !== undefined);
  for (const [name] of entries) checkText(`a key of ${option}`, name, STORE_LIMITS.jobNameBytesMax);
  return new Map(entries.map(([name, value]) => [name, check(`${option}.${name}`, value, name)]));
}

/** Fails early, because the worker would otherwise claim the handler's jobs and fail them until they are dead. */
function checkHandler(option: string, handler: unknown): void {
  if (typeof handler === 'function') return;
  const hint = 'Check that it is exported, and that there is no circular import.';
  throw new InvalidArgumentError(option, handler, 'a function', hint);
}

/** Fails the attempt if a store returns a job name that the worker did not ask for. */
function unknownJobName(job: { readonly name: string }): never {
  throw new InvalidArgumentError('job name', job.name, 'one that this worker handles');
}

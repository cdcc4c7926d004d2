import { HoldfastError } from '@holdfast/contract';
import { checkedChunk, checkedConcurrency } from '@holdfast/core/internal';
import { NoHandlerError } from '../holdfast.errors.js';
import { enhancersOf } from '../nest-metadata.js';
import {
  ANY_JOB,
  type HandlerMethod,
  PROCESS_OPTIONS_METADATA,
  type ProcessOptions,
  type ProcessOptionsMetadata,
  placeOf,
} from './processor-metadata.js';

/**
 * Returns the options that `@Process` gives a job name.
 * @param warn receives the options that are ignored. They do not fail the boot, because earlier releases ignored all.
 * @throws NoHandlerError if the method cannot handle chunks
 */
export function processOptionsOf(handler: HandlerMethod, queue: string, warn: (text: string) => void): ProcessOptions {
  const { processor, name, job } = handler;
  const method = processor.type.prototype[name];
  const all: ProcessOptionsMetadata[] = Reflect.getMetadata(PROCESS_OPTIONS_METADATA, method) ?? [];
  const given = all.find((each) => each.job === job)?.options ?? {};
  const ignore = (what: string, advice: string): ProcessOptions => {
    warn(`${placeOf(handler)} passes ${what} to @Process, where it is ignored. ${advice}`);
    return {};
  };
  if (typeof given !== 'object') return ignore(String(given), 'Pass an object, such as { concurrency: 2 }.');
  const { chunk, concurrency, ...others } = given;
  for (const option of Object.keys(others))
    ignore(option, 'Set options other than chunk and concurrency in @Processor.');

  const problem = all.some(({ options }) => options?.chunk !== undefined) && chunkProblem(handler, chunk);
  if (problem) throw new NoHandlerError(processor.name, queue, `${placeOf(handler)}: ${problem}`);
  const options = { ...(chunk && { chunk }) };
  if (concurrency === undefined) return options;
  const invalid = job === ANY_JOB ? 'It needs a job name.' : messageOf(() => checkedConcurrency(concurrency));
  return { ...options, ...(invalid === undefined ? { concurrency } : ignore('concurrency', invalid)) };
}

function chunkProblem({ processor, name, job }: HandlerMethod, chunk: ProcessOptions['chunk']): string | undefined {
  if (chunk === undefined) return 'it would receive both chunks and single jobs. Use a method for each.';
  if (job === ANY_JOB) return "a chunk has jobs of one name. Write @Process('name', { chunk }).";
  if (enhancersOf(processor.type, name, processor.type.prototype[name]).parameters) {
    return 'parameter decorators describe a single job. Declare the parameters (jobs, context) instead.';
  }
  return messageOf(() => checkedChunk('chunk', chunk));
}

function messageOf(check: () => unknown): string | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    if (error instanceof HoldfastError) return error.message;
    throw error;
  }
}

import { HoldfastError } from '@holdfast/contract';
import { checkOptions, invalidArgument, optionOf, optionsFor } from '@holdfast/contract/internal';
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
 * @throws InvalidArgumentError if an option is invalid
 * @throws NoHandlerError if the method cannot handle chunks
 */
export function processOptionsOf(handler: HandlerMethod, queue: string): ProcessOptions {
  const { processor, name, job } = handler;
  const method = processor.type.prototype[name];
  const all: ProcessOptionsMetadata[] = Reflect.getMetadata(PROCESS_OPTIONS_METADATA, method) ?? [];
  const given = all.find((each) => each.job === job)?.options ?? {};
  const subject = optionsFor(`@Process on ${placeOf(handler)}`);
  checkOptions(subject, given, ['chunk', 'concurrency']);
  const { chunk, concurrency } = given;

  const problem = all.some(({ options }) => options?.chunk !== undefined) && chunkProblem(handler, chunk);
  if (problem) throw new NoHandlerError(processor.name, queue, `${placeOf(handler)}: ${problem}`);
  const options = { ...(chunk && { chunk }) };
  if (concurrency === undefined) return options;
  const option = optionOf(subject, 'concurrency');
  if (job === ANY_JOB) throw invalidArgument(option, 'needs a job name', 'Name the job, or set it in @Processor.');
  return { ...options, concurrency: checkedConcurrency(concurrency, option) };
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

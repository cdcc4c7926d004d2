import { UnrecoverableError } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/internal';
import { isError } from '../../errors/error-cause.js';
import { generatorError, isGenerator } from '../../errors/handler-errors.js';

/** The result of each job of a chunk, in order. A job that has failed has a rejected promise. Empty without results. */
export type ChunkItems = readonly Promise<unknown>[];

/** Stands in for the result of a job when a wrapper has changed the shape of the chunk's results. */
export const WRAPPED = Symbol('wrapped result');

/** Returns `undefined` if the value is not a valid result for that many jobs. */
export function itemsOf(returned: unknown, count: number): ChunkItems | undefined {
  if (returned === undefined || returned === null) return [];
  if (!Array.isArray(returned) || returned.length !== count) return undefined;
  const items = Array.from(returned.every(isSettled) ? returned.map(settledValue) : returned, resultOf);
  // A result may be awaited late or never, and its failure must not become an unhandled rejection.
  for (const item of items) item.catch(() => {});
  return items;
}

/**
 * Wrappers can change the results of jobs, but a job that failed in the handler stays failed.
 * @param returned what the outermost wrapper returned
 * @param own what the handler returned, if it has wrappers and that was valid
 * @throws UnrecoverableError if the outcomes are unknown
 */
export function finalItems(returned: unknown, own: ChunkItems | undefined, count: number): ChunkItems {
  const items = itemsOf(returned, count);
  // The handler's own results are never stored, because a wrapper may be there to remove secrets from them.
  const lost = (result: unknown): unknown => (result === undefined ? undefined : WRAPPED);
  if (own?.length) return own.map((item, index) => item.then(items ? () => items[index] : lost));
  if (own !== undefined || items !== undefined) return items ?? [];
  if (isGenerator(returned)) throw generatorError();
  const given = Array.isArray(returned) ? `an array of length ${returned.length}` : describedValue(returned);
  // A retry would only repeat the work.
  throw new UnrecoverableError(
    `The handler of a chunk of size ${count}, or an interceptor or filter around it, returned ${given}. ` +
      'Return nothing, or an array with a result or an Error for each job. The work may have been done.',
  );
}

async function resultOf(item: unknown): Promise<unknown> {
  const result = await item;
  if (isError(result)) throw result;
  return result;
}

/** Whether the item comes from `Promise.allSettled`. A failure would otherwise be stored as the result of its job. */
function isSettled(item: unknown): item is PromiseSettledResult<unknown> {
  const { status } = Object(item);
  const field = status === 'fulfilled' ? 'value' : status === 'rejected' && 'reason';
  return field !== false && Object.keys(item as object).join() === `status,${field}`;
}

function settledValue(item: PromiseSettledResult<unknown>): unknown {
  return item.status === 'fulfilled' ? item.value : Promise.reject(item.reason);
}

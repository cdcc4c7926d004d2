import { Readable } from 'node:stream';

/** Leaves database connections for the application. */
const CONCURRENT_READS = 8;

/** Makes a read for each item, a few at a time, and yields the results in order. */
export function readAhead<Item, Result>(
  items: AsyncIterable<Item> | Iterable<Item>,
  read: (item: Item) => Promise<Result>,
): AsyncIterable<Result> {
  return Readable.from(items).map(read, { concurrency: CONCURRENT_READS });
}

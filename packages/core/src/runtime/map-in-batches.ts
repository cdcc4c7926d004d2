/** Few enough to leave most of a database pool to the workers, and to bound the payloads held in memory. */
const CONCURRENT_READS = 4;

/** Maps a list with a function that may read one whole job for each item. */
export async function mapInBatches<Item, Result>(
  items: readonly Item[],
  read: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let from = 0; from < items.length; from += CONCURRENT_READS) {
    results.push(...(await Promise.all(items.slice(from, from + CONCURRENT_READS).map((item) => read(item)))));
  }
  return results;
}

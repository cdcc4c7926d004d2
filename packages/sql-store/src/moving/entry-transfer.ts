import type { MovedEntry } from '@holdfast/contract/moving';
import { entryOf, newVersion } from '../rows/entry-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import type { TableReader, TableWriter } from './movable-rows.js';

const BATCH_ENTRIES = 1000;
const BATCH_BYTES = 4 * 1024 * 1024;
/** Namespaces are never empty. */
const BEFORE_ALL_ENTRIES = { namespace: '', entry_key: '' };

/** Reads all entries in batches. The sizes are read first, so that large values make a batch shorter. */
export async function* exportEntries(rows: TableReader, jobIds: JobIds): AsyncGenerator<MovedEntry[]> {
  for (let after = BEFORE_ALL_ENTRIES; ;) {
    let [count, bytes] = [0, 0];
    for (const { value_size } of await rows.entrySizes(after, BATCH_ENTRIES)) {
      if (bytes >= BATCH_BYTES) break;
      count++;
      bytes += value_size;
    }
    if (count === 0) return;
    const batch = await rows.entries(after, count);
    yield batch.map((row) => {
      const { version: _, ...entry } = entryOf(row, jobIds);
      return { namespace: row.namespace, ...entry };
    });
    after = batch.at(-1)!;
  }
}

export async function importEntries(
  batches: AsyncIterable<readonly MovedEntry[]>,
  tables: TableWriter,
  jobIds: JobIds,
): Promise<void> {
  const version = newVersion();
  for await (const entries of batches) {
    const rows = entries.map(({ namespace, key, value, dueAtMs, jobIds: ids }) => ({
      namespace,
      entry_key: key,
      value,
      value_size: Buffer.byteLength(value),
      version,
      due_at_ms: dueAtMs ?? null,
      job_numbers: ids.map((id) => jobIds.number(id)).join(','),
    }));
    await tables.insert('entry', rows);
  }
}

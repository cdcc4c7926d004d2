import type { LogRecord, RecordSource } from '../../log/log-record.js';
import { isBatchRecord } from './collect-history.js';

/** The largest records are acks with results, at 1 to 2 MiB. */
const CACHE_BYTES_MAX = 8 * 1024 * 1024;

/** Caches recently read records that cover several jobs, because compaction and searches read them for each job. */
export class RecordCache {
  readonly #log: RecordSource;
  readonly #records = new Map<number, LogRecord>();
  #bytes = 0;

  constructor(log: RecordSource) {
    this.#log = log;
  }

  /**
   * I/O errors propagate.
   * @throws LogCorruptError
   */
  readRecord(location: number): LogRecord {
    const known = this.#records.get(location);
    if (known !== undefined) return known;
    const record = this.#log.readRecord(location);
    if (!isBatchRecord(record.kind)) return record;
    if (this.#bytes >= CACHE_BYTES_MAX) this.clear();
    this.#records.set(location, record);
    this.#bytes += record.buffer.length;
    return record;
  }

  clear(): void {
    this.#records.clear();
    this.#bytes = 0;
  }
}

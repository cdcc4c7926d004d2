import type {
  ExportedJob,
  JobCounts,
  MovedEntry,
  MovedKey,
  MovedQueue,
  MovedRequest,
  MovedUsage,
  StoreContents,
} from '@holdfast/contract/moving';
import { exportedJobReader } from '../../engine/history/exported-job-reader.js';
import { formatId, storeTag } from '../../identity.js';
import type { RecordSource } from '../../log/log-record.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE, stateName } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type EnqueueResult, OUTCOMES } from '../../state/records/enqueue-result.js';
import { decodeEntry } from '../../state/records/entry-record.js';
import { countJobs } from '../job-tables.js';
import { toExportedJob } from './exported-job.js';

const BATCH_ITEMS = 500;
const BATCH_BYTES = 4 * 1024 * 1024;
const SCAN_BATCH = 500;

/** The log's counters: the floors in its segment headers, advanced by its records. */
interface LogReach {
  readonly storeId: Uint8Array;
  readonly nextToken: number;
  readonly nextEnd: number;
  readonly nextNumber: number;
}

interface ReplayedLog {
  readonly table: JobTable;
  readonly log: RecordSource;
  readonly reach: LogReach;
  readonly nowMs: number;
}

/** The contents of a replayed log. Jobs are read from disk on demand. */
export class LogJobs implements StoreContents {
  readonly identity: StoreContents['identity'];
  readonly #table: JobTable;
  readonly #log: RecordSource;
  readonly #nowMs: number;
  readonly #tag: string;

  constructor({ table, log, reach: { storeId, ...reach }, nowMs }: ReplayedLog) {
    this.#table = table;
    this.#log = log;
    this.#nowMs = nowMs;
    this.#tag = storeTag(storeId);
    this.identity = { ...reach, storeId: Buffer.from(storeId).toString('hex'), rankFloorMs: table.ranks.floorMs };
  }

  /** The directory's lock rules out any change. */
  async requireUnchanged(): Promise<void> {}

  async counts(): Promise<JobCounts> {
    return new Map(countJobs(this.#table).queues.map(({ queue, counts }) => [queue, counts]));
  }

  async queues(): Promise<MovedQueue[]> {
    return [...this.#table.shapes.queues()].map(({ name, pause }) => {
      if (pause === undefined) return { name };
      const { sinceMs, untilMs, actor, reason } = pause;
      const why = reason === '' ? {} : { reason };
      return { name, pause: { sinceMs, ...(untilMs === 0 ? {} : { untilMs }), actor, ...why } };
    });
  }

  jobs(): AsyncGenerator<ExportedJob[]> {
    const read = exportedJobReader(this.#table, this.#log);
    return inBatches(this.#slots(), (slot) => {
      const contents = read(slot);
      return [toExportedJob(contents, this.#table.keys.takes(slot)), contents.enqueue.length];
    });
  }

  async *keys(): AsyncGenerator<MovedKey[]> {
    const { ids, keys } = this.#table;
    for (const windows of keys.in(Number.POSITIVE_INFINITY, this.#nowMs, SCAN_BATCH)) {
      // A job that holds its key is exported with it.
      const detached = windows.filter(({ id }) => ids.find(id) === NONE || !keys.takes(ids.find(id)));
      if (detached.length > 0) yield detached.map(({ id, ...window }) => ({ ...window, number: id }));
    }
  }

  /** Includes the expired requests that are still in the log, because only the application knows its age limit. */
  async *requests(): AsyncGenerator<MovedRequest[]> {
    let batch: MovedRequest[] = [];
    let jobs = 0;
    for (const { id, fingerprint, atMs, answer: result } of this.#table.requests.all(this.#log)) {
      const answers = this.#answers(result);
      batch.push({ id, fingerprint, atMs, answers });
      jobs += answers.length;
      if (jobs < BATCH_ITEMS) continue;
      yield batch;
      batch = [];
      jobs = 0;
    }
    if (batch.length > 0) yield batch;
  }

  entries(): AsyncGenerator<MovedEntry[]> {
    const { entries } = this.#table;
    return inBatches(entries.slots(), (slot) => {
      const record = this.#log.readRecord(entries.rows.location[slot]!, entries.rows.recordBytes[slot]);
      const { namespace, key, value, dueAtMs, jobIds } = decodeEntry(record);
      const due = dueAtMs === undefined ? {} : { dueAtMs };
      const ids = jobIds.map((id) => formatId(this.#tag, id));
      return [{ namespace, key, value, ...due, jobIds: ids }, record.recordBytes];
    });
  }

  limitUsage(): AsyncGenerator<MovedUsage[]> {
    return inBatches(this.#table.usage.exported(), (usage) => [usage, 8 * usage.starts.length]);
  }

  /** The slots of all jobs, in id order. */
  #slots(): Uint32Array {
    const { columns } = this.#table;
    const slots: number[] = [];
    for (let slot = 0; slot < columns.slotsEnd; slot++) if (columns.state[slot]! < STATE.hidden) slots.push(slot);
    return Uint32Array.from(slots).sort((one, other) => columns.id[one]! - columns.id[other]!);
  }

  #answers({ firstId, scheduled, each }: EnqueueResult): MovedRequest['answers'] {
    if (each === undefined) {
      return Array.from(scheduled, (waits, index) => ({
        id: formatId(this.#tag, firstId + index),
        state: waits === 1 ? 'scheduled' : 'ready',
        outcome: 'created',
      }));
    }
    return Array.from(each.ids, (id, index) => ({
      id: formatId(this.#tag, id),
      state: stateName(each.states[index]!),
      outcome: OUTCOMES[each.outcomes[index]!]!,
    }));
  }
}

/** Reads the item for each source, and yields batches that are limited in count and size. */
async function* inBatches<Source, Item>(
  sources: Iterable<Source>,
  read: (source: Source) => [item: Item, bytes: number],
): AsyncGenerator<Item[]> {
  let batch: Item[] = [];
  let batchBytes = 0;
  for (const source of sources) {
    const [item, bytes] = read(source);
    batch.push(item);
    batchBytes += bytes;
    if (batch.length < BATCH_ITEMS && batchBytes < BATCH_BYTES) continue;
    yield batch;
    batch = [];
    batchBytes = 0;
  }
  if (batch.length > 0) yield batch;
}

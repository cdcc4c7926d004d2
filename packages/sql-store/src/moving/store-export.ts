import type { Enqueued, JobState } from '@holdfast/contract';
import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import type {
  ExportedJob,
  JobCounts,
  MovedEntry,
  MovedKey,
  MovedQueue,
  MovedRequest,
  MovedUsage,
  StoreContents,
  StoreIdentity,
} from '@holdfast/contract/moving';
import { pauseOf } from '../queries/store-reader.js';
import { byNumber } from '../rows/by-number.js';
import { JobIds } from '../rows/job-ids.js';
import type { PauseRow } from '../rows/queue-rows.js';
import { withCorrection } from './correction-transfer.js';
import { exportEntries } from './entry-transfer.js';
import { toExportedJob } from './job-export.js';
import { exportLimitUsage } from './limit-transfer.js';
import type { NumberedRow, TableReader } from './movable-rows.js';

const BATCH_JOBS = 500;
const BATCH_BYTES = 4 * 1024 * 1024;
const BATCH_KEYS = 1000;
const BATCH_REQUESTS = 100;
/** Queue ids start at 1. */
const BEFORE_ALL_KEYS = { queue_id: 0, key: '' };
const BEFORE_ALL_REQUESTS = { at_ms: -1, id: '' };

/** Reads the full contents of a store in batches. */
export class StoreExport implements StoreContents {
  readonly identity: StoreIdentity;
  readonly requireUnchanged: () => Promise<void>;
  readonly #rows: TableReader;
  readonly #location: string;

  constructor(rows: TableReader, identity: StoreIdentity, location: string, requireUnchanged: () => Promise<void>) {
    this.#rows = rows;
    this.#location = location;
    this.identity = identity;
    this.requireUnchanged = requireUnchanged;
  }

  async counts(): Promise<JobCounts> {
    const counts = new Map<string, Record<JobState, number>>();
    for (const { queue, state, count } of await this.#rows.counts()) {
      const states = counts.get(queue) ?? { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 };
      counts.set(queue, { ...states, [state]: count });
    }
    return counts;
  }

  async queues(): Promise<MovedQueue[]> {
    const rows = await this.#rows.queues();
    return rows.map((row) =>
      typeof row.paused_since_ms === 'number'
        ? { name: row.name, pause: pauseOf(row as PauseRow) }
        : { name: row.name },
    );
  }

  async *jobs(): AsyncGenerator<ExportedJob[]> {
    for (let after = 0; ;) {
      const sizes = await this.#rows.sizes(after, BATCH_JOBS);
      const [first, last] = rangeOf(sizes);
      if (first === undefined || last === undefined) return;
      yield await this.#jobsBetween(first, last);
      after = last;
    }
  }

  async *keys(): AsyncGenerator<MovedKey[]> {
    for (let after = BEFORE_ALL_KEYS; ;) {
      const rows = await this.#rows.windows(after, BATCH_KEYS);
      const last = rows.at(-1);
      if (last === undefined) return;
      // Retention can leave the row of a key that ended with its job.
      const open = rows.filter(({ until_ms }) => until_ms < UNTIL_DELETED_MS);
      yield open.map(({ queue, key, number, until_ms }) => ({
        queue,
        key,
        number: Math.abs(number),
        untilMs: until_ms,
      }));
      after = last;
    }
  }

  /** Includes requests of any age, because only the application knows how long it keeps them. */
  async *requests(): AsyncGenerator<MovedRequest[]> {
    for (let after = BEFORE_ALL_REQUESTS; ;) {
      const page = await this.#rows.requests(after.at_ms, after.id, BATCH_REQUESTS);
      const last = page.at(-1);
      if (last === undefined) return;
      after = last;
      const ids = page.map(({ id }) => id);
      const rows = new Map((await this.#rows.requestsOf(ids)).map((row) => [row.id, row]));
      yield ids.flatMap((id) => {
        const row = rows.get(id);
        if (row === undefined) return [];
        const { fingerprint, at_ms, answer } = row;
        return [{ id, fingerprint, atMs: at_ms, answers: JSON.parse(answer) as Enqueued[] }];
      });
    }
  }

  entries(): AsyncGenerator<MovedEntry[]> {
    return exportEntries(this.#rows, new JobIds(this.identity.storeId, this.#location));
  }

  limitUsage(): AsyncGenerator<MovedUsage[]> {
    return exportLimitUsage(this.#rows);
  }

  async #jobsBetween(first: number, last: number): Promise<ExportedJob[]> {
    const jobs = await this.#rows.jobs(first, last);
    const attempts = byNumber(await this.#rows.attempts(first, last));
    const notes = byNumber(await this.#rows.notes(first, last));
    const actions = byNumber(await this.#rows.acts(first, last));
    const corrections = byNumber(await this.#rows.corrections(first, last));
    return jobs.map((job) => {
      const { number } = job;
      const exported = toExportedJob(
        job,
        attempts.get(number) ?? [],
        notes.get(number) ?? [],
        actions.get(number) ?? [],
      );
      return withCorrection(exported, corrections.get(number));
    });
  }
}

/** The range of jobs that fits into one batch. It always includes the first job. */
function rangeOf(sizes: readonly (NumberedRow & { readonly payload_size: number })[]) {
  let bytes = 0;
  let last = sizes[0]?.number;
  for (const { number, payload_size } of sizes) {
    bytes += payload_size;
    if (bytes > BATCH_BYTES) break;
    last = number;
  }
  return [sizes[0]?.number, last] as const;
}

import { CursorInvalidError, type Enqueued, type JobDetail, type JobId, type JobStore } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { enqueueInternal } from './enqueue-internal.js';
import type { CreatedRecord, ListedRecord, Records, StoredRecord } from './records.js';

/** A record's job becomes ready this long before it expires. No worker claims it. */
const READY_BEFORE_EXPIRY_MS = 60_000;

export interface JobRecordsOptions<Value> {
  readonly queue: string;
  readonly retentionMs: number;
  /** The name of the record's job, by which records can be listed. */
  readonly nameOf: (value: Value) => string;
}

interface JobPage {
  readonly ids: readonly JobId[];
  /** The cursor that reads this page. It is empty for the first page. */
  readonly cursor: string;
}

/**
 * Keeps each record as a delayed job of an internal queue, with its key as the dedupe key. This is the format of the
 * first release.
 */
export class JobRecords<Value> implements Records<Value> {
  readonly #store: JobStore;
  readonly #options: JobRecordsOptions<Value>;

  constructor(store: JobStore, options: JobRecordsOptions<Value>) {
    this.#store = store;
    this.#options = options;
  }

  async get(id: string): Promise<Value | undefined> {
    const job = await this.#store.job(id);
    return job?.queue === this.#options.queue ? contents<Value>(job) : undefined;
  }

  /**
   * Finds a record by its key without writing. Jobs cannot be listed by dedupe key, so this examines only the newest
   * page of records with this name. That is enough to recognize a request that is being retried.
   */
  async findRecent(key: string, name?: string): Promise<StoredRecord<Value> | undefined> {
    const { value: page } = await this.#pages(STORE_LIMITS.pageRowsMax, '', name).next();
    const job = (await this.#jobs(page?.ids ?? [])).find(({ dedupeKey }) => dedupeKey === key);
    return job === undefined ? undefined : { id: job.id, value: contents(job) };
  }

  async create(key: string, value: Value): Promise<CreatedRecord<Value>> {
    const { id, outcome } = await this.#write(key, value, 'keep');
    const existing = outcome === 'duplicate' ? await this.get(id) : undefined;
    return { id, value: existing ?? value, isNew: existing === undefined };
  }

  async put(key: string, value: Value): Promise<void> {
    await this.#write(key, value, 'replace');
  }

  /** A position is a job's id and the cursor of its page, because a store has no cursor for a single row. */
  async *newestFirst(batch: number, after?: string): AsyncGenerator<ListedRecord<Value>> {
    let [lastId, start] = after === undefined ? ['', ''] : parsePosition(after);
    for await (const { ids, cursor } of this.#pages(Math.min(batch, STORE_LIMITS.pageRowsMax), start)) {
      // New records may have moved the last one to a later page.
      if (lastId !== '' && !ids.includes(lastId)) continue;
      const jobs = await this.#jobs(ids.slice(ids.indexOf(lastId) + 1));
      lastId = '';
      for (const job of jobs) yield { id: job.id, value: contents(job), position: `${job.id} ${cursor}` };
    }
  }

  /** The ids of the records with this name, or of all records, newest first. */
  async ids(name?: string): Promise<JobId[]> {
    const ids: JobId[] = [];
    for await (const page of this.#pages(STORE_LIMITS.pageRowsMax, '', name)) ids.push(...page.ids);
    return ids;
  }

  async trim(count: number): Promise<number> {
    const [queue] = await this.#store.queues([this.#options.queue]);
    const stored = queue?.counts.scheduled ?? 0;
    if (stored <= count) return stored;
    const old = (await this.ids()).slice(count);
    while (old.length > 0) {
      const ids = old.splice(-STORE_LIMITS.pageRowsMax);
      await this.#store.remove({ ids }, { actor: 'holdfast', reason: 'too old' });
    }
    return count;
  }

  async *#pages(limit: number, start: string, name?: string): AsyncGenerator<JobPage, undefined> {
    const filter = { queue: this.#options.queue, state: 'scheduled', ...(name === undefined ? {} : { name }) } as const;
    for (let cursor: string | undefined = start; cursor !== undefined;) {
      const { rows, next } = await this.#store.browse(filter, cursor === '' ? { limit } : { limit, cursor });
      if (rows.length > 0) yield { ids: rows.map(({ id }) => id), cursor };
      cursor = next;
    }
  }

  async #jobs(ids: readonly JobId[]): Promise<JobDetail[]> {
    return (await Promise.all(ids.map((id) => this.#store.job(id)))).filter((job) => job !== undefined);
  }

  async #write(key: string, value: Value, onConflict: 'keep' | 'replace'): Promise<Enqueued> {
    const { queue, retentionMs, nameOf } = this.#options;
    const [written] = await enqueueInternal(this.#store, {
      queue,
      name: nameOf(value),
      payload: JSON.stringify(value),
      delayMs: retentionMs - READY_BEFORE_EXPIRY_MS,
      expiresInMs: retentionMs,
      dedupe: { key, onConflict },
    });
    if (written === undefined) throw new Error('The store accepted a job but returned no id.');
    return written;
  }
}

function parsePosition(position: string): [id: string, cursor: string] {
  const space = position.indexOf(' ');
  if (space < 0) throw new CursorInvalidError();
  return [position.slice(0, space), position.slice(space + 1)];
}

function contents<Value>({ payload }: JobDetail): Value {
  return JSON.parse(String(payload)) as Value;
}

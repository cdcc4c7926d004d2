import { createHash, randomUUID } from 'node:crypto';
import type { ActionOrigin, Entry, JobStore, NewJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';
import { type ConvertedJob, errorOf } from './convert-job.js';
import { FAILED_JOB_OPTIONS, failJobs, recoverFailedJobs } from './failed-jobs.js';
import type { SourceQueue } from './source-queue.js';

const NAMESPACE = 'holdfast.bullmq-import';
const RECEIPT: NewJob = { queue: NAMESPACE, name: 'receipt', payload: 'null' };

interface JournalRecord {
  readonly digests: readonly string[];
  /** Present until the outcome of the batch is recorded. Without `queue`, it went to the source's name. */
  readonly pending?: { readonly requestId: string; readonly failed: boolean; readonly queue?: string };
  /** Marks that the queue's pause, or its absence, has been imported. */
  readonly pauseImported?: true;
}

export function keyHeldText(holder: string): string {
  return `job ${holder} already has its id as dedupe key`;
}

/**
 * Stores each job of one source queue once. Numbered entries record the digests of each batch permanently.
 *
 * A commit cannot carry dedupe keys, so a batch takes three writes: a pending entry, the enqueue, and the final entry.
 * The enqueue includes a receipt job whose dedupe key lasts ten years. After a crash, that key shows whether the batch
 * was stored, even if its jobs and its request id are long gone.
 */
export class ImportJournal {
  readonly digests = new Set<string>();
  pauseImported = false;
  readonly #store: JobStore;
  readonly #queue: string;
  readonly #prefix: string;
  readonly #by: ActionOrigin;
  #length = 0;

  constructor(store: JobStore, source: SourceQueue, by: ActionOrigin) {
    this.#store = store;
    this.#queue = source.name;
    this.#prefix = `${createHash('sha256').update(source.key).digest('base64url')}/`;
    this.#by = by;
  }

  /** @param recover whether to write the outcome of an interrupted batch */
  async load(recover: boolean): Promise<void> {
    for (let more = true; more;) {
      const query = { namespace: NAMESPACE, prefix: this.#prefix, after: this.#key(this.#length), limit: 100 };
      const page = await this.#store.entries(query);
      for (const entry of page.entries) {
        const record: JournalRecord = JSON.parse(entry.value);
        const digests = recover ? await this.#recover(entry, record) : await this.#stored(record);
        for (const digest of digests) this.digests.add(digest);
        this.pauseImported ||= record.pauseImported === true;
        this.#length++;
      }
      more = page.more;
    }
  }

  async markPauseImported(): Promise<void> {
    await this.#write(this.#key(++this.#length), null, { digests: [], pauseImported: true });
  }

  /** @returns for each job, why it was not stored, or `undefined` if it was */
  async store(batch: readonly ConvertedJob[], failed: boolean): Promise<(string | undefined)[]> {
    const requestId = randomUUID();
    const key = this.#key(++this.#length);
    const digests = batch.map(({ digest }) => digest);
    const version = await this.#write(key, null, {
      digests,
      pending: { requestId, failed, queue: batch[0]!.job.queue },
    });

    const jobs = batch.map(({ job }) => (failed ? { ...job, ...FAILED_JOB_OPTIONS } : job));
    const receipt = { ...RECEIPT, dedupe: { key: requestId, windowMs: STORE_LIMITS.delayMsMax } };
    const results = (await this.#enqueue([...jobs, receipt], requestId))?.slice(0, -1);
    if (results === undefined) throw this.#conflict();

    const errors = results.flatMap(({ id, outcome }, index) =>
      failed && outcome === 'created' ? [[id, errorOf(batch[index]!.source)] as const] : [],
    );
    await failJobs(this.#store, Object.fromEntries(errors), this.#by);
    const problems = results.map(({ id, outcome }) => (outcome === 'created' ? undefined : keyHeldText(id)));
    await this.#finish(
      key,
      version,
      digests.filter((_, index) => problems[index] === undefined),
    );
    return problems;
  }

  async #stored({ digests, pending }: JournalRecord): Promise<readonly string[]> {
    return pending === undefined || (await this.#store.keyHolder(RECEIPT.queue, pending.requestId)) ? digests : [];
  }

  async #recover(entry: Entry, record: JournalRecord): Promise<readonly string[]> {
    if (record.pending === undefined) return record.digests;
    // The batch may still be in flight. A new version blocks its final entry, and using its request id its enqueue.
    const version = await this.#write(entry.key, entry.version, record);
    await this.#enqueue([RECEIPT], record.pending.requestId);
    let digests = await this.#stored(record);
    const { failed, queue = this.#queue } = record.pending;
    if (failed) digests = await recoverFailedJobs(this.#store, queue, digests, this.#by);
    await this.#finish(entry.key, version, digests);
    return digests;
  }

  /** @returns `undefined` if other jobs have used the request id */
  #enqueue(jobs: readonly NewJob[], requestId: string) {
    return this.#store.enqueue(jobs, { requestId }).catch((error) => {
      if (error.code !== 'REQUEST_MISMATCH') throw error;
      return undefined;
    });
  }

  async #finish(key: string, version: string, digests: readonly string[]): Promise<void> {
    await this.#store.remove({ all: { queue: RECEIPT.queue, state: 'ready' } }, this.#by);
    await this.#write(key, version, { digests });
  }

  async #write(key: string, ifVersion: string | null, record: JournalRecord): Promise<string> {
    const writes = [{ namespace: NAMESPACE, key, ifVersion, value: JSON.stringify(record) }];
    const result = await this.#store.commit({ writes });
    if (result.outcome === 'conflict') throw this.#conflict();
    return result.written[0]!.version!;
  }

  #key(number: number): string {
    return this.#prefix + String(number).padStart(10, '0');
  }

  #conflict(): CommandError {
    const message = `Another import is writing to the queue "${this.#queue}".`;
    return new CommandError(EXIT.unreadable, message, 'Run the command again when that import has ended.');
  }
}

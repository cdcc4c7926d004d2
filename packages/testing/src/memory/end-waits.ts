import { type JobEnd, type JobId, StoreClosedError, type StoreEventData } from '@holdfast/contract';
import { EndWaiters, endOfJob } from '@holdfast/contract/rules';
import type { JobTable } from './jobs/job-table.js';
import type { MemoryJob } from './jobs/memory-job.js';

/** The pending `waitForEnd` calls. */
export class EndWaits {
  readonly #book: JobTable;
  readonly #waiters = new EndWaiters<JobId>();
  /** Awaited jobs that changed in this step. The reference outlives their deletion by retention. */
  readonly #changed = new Map<JobId, MemoryJob | undefined>();

  constructor(book: JobTable) {
    this.#book = book;
  }

  wait(queue: string, id: JobId, signal: AbortSignal | undefined): JobEnd | Promise<JobEnd> {
    return endOf(queue, this.#book.find(id)) ?? this.#waiters.add(id, queue, signal);
  }

  /** Call before the job is changed. */
  notice(event: StoreEventData): void {
    if (!('id' in event) || !this.#waiters.has(event.id)) return;
    this.#changed.set(event.id, event.kind === 'removed' ? undefined : this.#book.find(event.id));
  }

  /** Call after the changes of a step. */
  resolve(): void {
    for (const [id, job] of this.#changed) this.#waiters.resolve(id, (queue) => endOf(queue, job));
    this.#changed.clear();
  }

  close(): void {
    this.#waiters.reject(this.#waiters.keys(), new StoreClosedError());
  }
}

function endOf(queue: string, job: MemoryJob | undefined): JobEnd | undefined {
  return structuredClone(endOfJob(queue, job && { ...job, queue: job.shape.queue }));
}

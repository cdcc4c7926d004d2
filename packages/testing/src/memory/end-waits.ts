import { type JobEnd, type JobId, StoreClosedError, type StoreEventData } from '@holdfast/contract';
import { EndWaiters, endOfJob } from '@holdfast/contract/rules';
import type { JobTable } from './jobs/job-table.js';
import type { MemoryJob } from './jobs/memory-job.js';

/** The pending `waitForEnd` calls. */
export class EndWaits {
  readonly #table: JobTable;
  readonly #waiters = new EndWaiters<JobId>();
  /** Awaited jobs that changed in this step. The reference outlives their deletion by retention. */
  readonly #changed = new Map<JobId, MemoryJob | undefined>();

  constructor(table: JobTable) {
    this.#table = table;
  }

  wait(queue: string, id: JobId, signal: AbortSignal | undefined): JobEnd | Promise<JobEnd> {
    return endOf(queue, this.#table.find(id)) ?? this.#waiters.add(id, queue, signal);
  }

  /** Call before the job is changed. */
  notice(event: StoreEventData): void {
    if (!('id' in event) || !this.#waiters.has(event.id)) return;
    this.#changed.set(event.id, event.kind === 'removed' ? undefined : this.#table.find(event.id));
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
  if (job === undefined) return endOfJob(queue, job);
  const attemptLog = job.failure === undefined ? job.attemptLog : [{ error: job.failure }];
  return structuredClone(endOfJob(queue, { ...job, queue: job.shape.queue, attemptLog }));
}

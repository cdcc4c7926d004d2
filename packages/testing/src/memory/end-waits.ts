import { type Clock, type JobEnd, type JobId, StoreClosedError, type StoreEventData } from '@holdfast/contract';
import { RecentEnds } from '@holdfast/contract/internal';
import { EndWaiters, endOfJob, MISSING } from '@holdfast/contract/rules';
import type { JobTable } from './jobs/job-table.js';
import type { MemoryJob } from './jobs/memory-job.js';

const ENDINGS: readonly StoreEventData['kind'][] = ['completed', 'dead', 'cancelled', 'removed'];

/** The pending `waitForEnd` calls. */
export class EndWaits {
  readonly #table: JobTable;
  readonly #waiters = new EndWaiters<JobId>();
  readonly #recent: RecentEnds<JobId>;
  /** Jobs that ended in this step, or changed while awaited. The reference outlives their deletion by retention. */
  readonly #changed = new Map<JobId, MemoryJob | undefined>();

  constructor(table: JobTable, clock: Clock) {
    this.#recent = new RecentEnds(clock);
    this.#table = table;
  }

  wait(queue: string, id: JobId, signal: AbortSignal | undefined): JobEnd | Promise<JobEnd> {
    const job = this.#table.find(id);
    if (job === undefined) return structuredClone(this.#recent.find(id, queue) ?? MISSING);
    return endOf(queue, job) ?? this.#waiters.add(id, queue, signal);
  }

  /** Call before the job is changed. */
  notice(event: StoreEventData): void {
    if (!('id' in event) || !(ENDINGS.includes(event.kind) || this.#waiters.has(event.id))) return;
    this.#changed.set(event.id, event.kind === 'removed' ? undefined : this.#table.find(event.id));
  }

  /** Call after the changes of a step. */
  resolve(): void {
    for (const [id, job] of this.#changed) {
      this.#waiters.resolve(id, (queue) => endOf(queue, job));
      const queue = job?.shape.queue ?? '';
      this.#recent.record(id, queue, endOf(queue, job) ?? MISSING);
    }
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

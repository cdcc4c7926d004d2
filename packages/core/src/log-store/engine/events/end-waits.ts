import type { Clock, HoldfastError, JobEnd, JobError } from '@holdfast/contract';
import { completedEnd, endOfJob, type JobOutcome, MISSING, RecentEnds } from '@holdfast/contract/internal';
import { parseId } from '../../identity.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Call, Commits } from '../commit/commits.js';
import type { Cancellable, Done, EngineAck, EngineEndWait } from '../engine-calls.js';

export interface EndWaitParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly clock: Clock;
  readonly storeTag: string;
}

class EndWaitCall implements Call {
  readonly queue: string;
  /** Kept here because a cancelled job may be deleted before its history can be read. */
  lastError: JobError | undefined;
  /** Stays `undefined` if the call is cancelled. */
  end: JobEnd | undefined;
  readonly #done: Done<JobEnd>;

  constructor(queue: string, done: Done<JobEnd>) {
    this.queue = queue;
    this.#done = done;
  }

  finish(error: HoldfastError | undefined): void {
    this.#done(error, error === undefined ? this.end : undefined);
  }
}

/**
 * Calls that wait for a job to end. Retention can delete a job in the step that ends it, so whatever ends a job
 * reports that here first, while the job is still in the table. The response is sent after the record is written.
 */
export class EndWaits {
  readonly recent: RecentEnds<number>;
  readonly #parts: EndWaitParts;
  readonly #calls = new Map<number, Set<EndWaitCall>>();

  constructor(parts: EndWaitParts) {
    this.#parts = parts;
    this.recent = new RecentEnds(parts.clock);
  }

  /** @param job The job's current state; `undefined` if it does not exist. */
  wait({ queue, id }: EngineEndWait, job: JobOutcome | undefined, done: Done<JobEnd>): Cancellable | undefined {
    const { commits, storeTag } = this.#parts;
    const call = new EndWaitCall(queue, done);
    const number = parseId(storeTag, id) ?? Number.NaN;
    call.end = job === undefined ? (this.recent.find(number, queue) ?? MISSING) : endOfJob(queue, job);
    if (call.end !== undefined) {
      commits.completeWhenWritten(call);
      return undefined;
    }
    call.lastError = job?.attemptLog.at(-1)?.error;
    const calls = this.#calls.getOrInsertComputed(number, () => new Set());
    calls.add(call);
    return {
      cancel: () => {
        if (this.#calls.get(number) !== calls || !calls.delete(call)) return;
        if (calls.size === 0) this.#calls.delete(number);
        commits.completeWhenWritten(call);
      },
    };
  }

  completed(slot: number, { result, resultLost }: EngineAck): void {
    // Bytes are copied, because a view would keep the whole message in memory.
    this.#end(slot, completedEnd(typeof result === 'object' ? new Uint8Array(result) : result, resultLost));
  }

  attemptFailed(slot: number, error: JobError): void {
    for (const call of this.#calls.get(this.#parts.table.columns.id[slot]!) ?? []) call.lastError = error;
  }

  failed(slot: number, state: 'dead' | 'cancelled', lastError?: JobError): void {
    this.#end(slot, lastError === undefined ? { state } : { state, lastError });
  }

  removed(slot: number): void {
    this.#end(slot, MISSING);
  }

  takeAll(): Call[] {
    const calls = [...this.#calls.values()].flatMap((ofJob) => [...ofJob]);
    this.#calls.clear();
    return calls;
  }

  #end(slot: number, end: JobEnd): void {
    const { table, commits } = this.#parts;
    const id = table.columns.id[slot]!;
    const { queue } = table.shapeOf(slot);
    this.recent.record(id, queue, end);
    const calls = this.#calls.get(id);
    if (calls === undefined) return;
    this.#calls.delete(id);
    for (const call of calls) {
      const { lastError } = call;
      if (call.queue !== queue) call.end = MISSING;
      else call.end = end.state === 'cancelled' && lastError !== undefined ? { lastError, ...end } : end;
      commits.completeWhenWritten(call);
    }
  }
}

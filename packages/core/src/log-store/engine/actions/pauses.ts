import type { Clock, HoldfastError, QueuePause } from '@holdfast/contract';
import type { JobTable } from '../../state/jobs/job-table.js';
import { actionBytes } from '../../state/records/action-records.js';
import {
  encodePause,
  encodeResume,
  type Pause,
  pauseBodyBytes,
  resumeBodyBytes,
} from '../../state/records/pause-records.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits, DurableCall } from '../commit/commits.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { Applied, Done, EnginePause } from '../engine-calls.js';
import type { Events } from '../events/events.js';

export interface PauseParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
  readonly events: Events;
  readonly clock: Clock;
}

class QueueCall<Result> implements DurableCall {
  seq = 0;
  readonly bytes = 0;
  readonly #result: Result;
  readonly #done: Done<Result>;

  constructor(result: Result, done: Done<Result>) {
    this.#result = result;
    this.#done = done;
  }

  durable(): void {}

  finish(error: HoldfastError | undefined): void {
    this.#done(error, error === undefined ? this.#result : undefined);
  }
}

/** Pauses and resumes queues. */
export class Pauses {
  readonly #parts: PauseParts;

  constructor(parts: PauseParts) {
    this.#parts = parts;
  }

  pause({ queue, forMs, by }: EnginePause, done: Done<QueuePause>, applied?: Applied<QueuePause>): void {
    this.endDue();
    const { table, commits, events, clock } = this.#parts;
    const atMs = clock.now();
    const sinceMs = table.shapes.queue(queue)?.pause?.sinceMs ?? atMs;
    const untilMs = forMs === undefined ? 0 : atMs + Math.ceil(forMs);
    const name = Buffer.from(queue, 'utf8');
    const action = actionBytes(by.actor, by.reason);
    const bodyBytes = pauseBodyBytes(name, action);
    if (this.#rejects(bodyBytes, done)) return;
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.pause, bodyBytes);
    const { location, recordBytes } = record;
    encodePause(record, { atMs, sinceMs, untilMs }, name, action);
    const pause = { sinceMs, untilMs, actor: by.actor, reason: by.reason ?? '', location, recordBytes };
    table.pauses.pause(queue, pause);
    if (events.isOn) events.record({ kind: 'paused', queue, actor: by.actor });
    applied?.(toQueuePause(pause));
    commits.completeWhenAllDurable(new QueueCall(toQueuePause(pause), done));
  }

  resume({ queue, by }: Omit<EnginePause, 'forMs'>, done: Done<boolean>, applied?: Applied<boolean>): void {
    this.endDue();
    const { table, commits, events, clock } = this.#parts;
    const name = Buffer.from(queue, 'utf8');
    const action = actionBytes(by.actor, by.reason);
    const bodyBytes = resumeBodyBytes(name, action);
    if (table.shapes.queue(queue)?.pause !== undefined && this.#rejects(bodyBytes, done)) return;
    const resumed = table.pauses.resume(queue);
    if (resumed !== undefined) {
      commits.ensureFits(bodyBytes);
      encodeResume(commits.reserve(RECORD.resume, bodyBytes), clock.now(), name, action);
      table.waiting.wake(resumed);
      if (events.isOn) events.record({ kind: 'resumed', queue, actor: by.actor });
    }
    applied?.(resumed !== undefined);
    commits.completeWhenAllDurable(new QueueCall(resumed !== undefined, done));
  }

  /** Ends the timed pauses that are over, and wakes the claims waiting on those queues. */
  endDue(): void {
    const { table, clock } = this.#parts;
    if (table.pauses.nextEndMs === Number.POSITIVE_INFINITY) return;
    for (const queue of table.pauses.endDue(clock.now())) table.waiting.wake(queue);
  }

  /** Rejects the call and returns true if the disk has no space for its record. */
  #rejects<Result>(bodyBytes: number, done: Done<Result>): boolean {
    const { commits, diskBudget } = this.#parts;
    if (bodyBytes <= diskBudget.bytesFor('upkeep')) return false;
    const rejection = diskBudget.rejection();
    commits.completeWhenWritten({ finish: (failure) => done(failure ?? rejection, undefined) });
    return true;
  }
}

/** Converts a pause to its public form. */
export function toQueuePause({ sinceMs, untilMs, actor, reason }: Pause): QueuePause {
  return { sinceMs, ...(untilMs > 0 ? { untilMs } : {}), actor, ...(reason === '' ? {} : { reason }) };
}

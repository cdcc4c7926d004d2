import type { Clock, JobStore } from '@holdfast/contract';
import { type Cancellation, cancellationOf } from '@holdfast/contract/internal';
import { endsWithin } from '../../runtime/delays.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { EventJob, WorkerEmitter } from '../worker-events.js';

/** If the store takes longer to say who cancelled a running job, its event is emitted without that. */
const READ_MS = 1000;

export interface CancelParts {
  readonly store: JobStore;
  readonly clock: Clock;
  readonly events: WorkerEmitter;
  /** The `dead` listeners that are still running, and the events yet to be emitted. A closing worker waits for them. */
  readonly pendingReports: Set<Promise<unknown>>;
}

/** @param listeners See `Emitter.emit`. */
export function emitCancellation(
  events: WorkerEmitter,
  job: EventJob,
  { by, ...why }: Cancellation,
  outsideHandler: boolean,
  listeners?: Promise<unknown>[],
): void {
  if (by === 'expiry') events.emit('expired', { job, outsideHandler: true }, listeners);
  else events.emit('cancelled', { job, by, ...why, ...(outsideHandler && { outsideHandler }) }, listeners);
}

/** A store only says that the lease was cancelled, so this reads the cause from the job. */
export function emitCancelledLease(run: RunningJob, { store, clock, events, pendingReports }: CancelParts): void {
  let cancellation: Cancellation = { by: 'operator' };
  const read = async (): Promise<void> => {
    const job = await store.job(run.leased.id);
    cancellation = (job && cancellationOf(job)) ?? cancellation;
  };
  const emitted = endsWithin(clock, READ_MS, read()).then(() => {
    pendingReports.delete(emitted);
    emitCancellation(events, run.eventJob, cancellation, !run.wasHandlerCalled);
  });
  pendingReports.add(emitted);
}

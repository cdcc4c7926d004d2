// Released names that have a plainer replacement.

export type {
  /** @deprecated Use `OutboxRejections`. */
  OutboxRejections as Refusals,
} from './outbox/outbox.js';
export {
  /** @deprecated Use `OutboxRowRejectedError`. */
  OutboxRowRejectedError as OutboxRowRefusedError,
} from './outbox/outbox-errors.js';
export type {
  /** @deprecated Use `WorkerActivity`. */
  WorkerActivity as WorkerStep,
} from './worker/worker-events.js';

import { describedValue } from './described-value.js';
import { HoldfastError } from './errors.js';
import type { ActionOrigin } from './job-selection.js';

/** The queue has no schedule with this key. If it was removed recently, `removed` says by whom. */
export class ScheduleNotFoundError extends HoldfastError {
  readonly queue: string;
  readonly key: string;
  /** Present if the schedule was removed in the last 30 days. */
  readonly removed: (ActionOrigin & { readonly atMs: number }) | undefined;

  constructor(queue: string, key: string, removed?: ActionOrigin & { readonly atMs: number }) {
    const reason = removed?.reason === undefined ? '' : ` (${describedValue(removed.reason)})`;
    const hint =
      removed === undefined
        ? 'Check the key, or define the schedule first.'
        : `${describedValue(removed.actor)} removed it at ${new Date(removed.atMs).toISOString()}${reason}.`;
    super(
      'SCHEDULE_NOT_FOUND',
      'rejected',
      `The queue ${describedValue(queue)} has no schedule ${describedValue(key)}. ${hint}`,
    );
    this.queue = queue;
    this.key = key;
    this.removed = removed;
  }
}

/**
 * A running process declares the schedule, so a call cannot redefine or remove it. Pause it, or change its `@Scheduled`
 * and deploy.
 */
export class ScheduleDeclaredError extends HoldfastError {
  readonly queue: string;
  readonly key: string;

  constructor(queue: string, key: string) {
    super(
      'SCHEDULE_DECLARED',
      'rejected',
      `The schedule ${describedValue(key)} of the queue ${describedValue(queue)} is declared by a running process, ` +
        'so a call cannot redefine or remove it. Pause it, or change its declaration (@Scheduled) and deploy.',
    );
    this.queue = queue;
    this.key = key;
  }
}

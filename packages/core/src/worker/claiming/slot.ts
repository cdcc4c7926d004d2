import type { Awaited } from '@holdfast/contract/internal';
import type { Caller } from '../../runtime/current-caller.js';

/** Implemented by WaitingHandlers. */
export interface SlotWaits {
  begin(slot: Slot, store: object, awaited: Awaited): (() => void) | undefined;
  /** Looks for a deadlock without waiting for the next periodic check. */
  checkNow(): void;
}

/** One unit of a worker's concurrency: the handler call for a job or for a chunk. */
export class Slot implements Caller {
  /** The job name, if the worker counts it separately. */
  readonly name: string | undefined;
  /** Whether it was taken beyond the concurrency, to resolve a deadlock. It counts like any other while it is held. */
  readonly isSpare: boolean;
  /** Whether the call has yet to start. */
  isWaiting = true;
  /** The number of runs that keep the slot from being used again. */
  holders = 0;
  /** The number of runs whose outcomes are not stored yet. */
  unsettled = 0;
  /** Set only while the slot is taken, because a socket or timer that the handler created can outlive the worker. */
  waits: SlotWaits | undefined;

  constructor(name: string | undefined, isSpare = false) {
    this.name = name;
    this.isSpare = isSpare;
  }

  beginWait(store: object, awaited: Awaited): (() => void) | undefined {
    return this.waits?.begin(this, store, awaited);
  }
}

/** One unit of a worker's concurrency: the handler call for a job or for a chunk. */
export class Slot {
  /** The job name, if the worker counts it separately. */
  readonly name: string | undefined;
  /** Whether the call has yet to start. */
  isWaiting = true;
  /** The number of runs that keep the slot from being used again. */
  holders = 0;
  /** The number of runs whose outcomes are not stored yet. */
  unsettled = 0;

  constructor(name: string | undefined) {
    this.name = name;
  }
}

import type { FlowContext, Job, StepContext, Worker } from '@holdfast/core';
import type { ModelJob, Status } from './model.js';
import type { Process } from './process.js';
import type { Call } from './store-calls.js';

export interface Operation {
  /** How often it is chosen, relative to the others. Each run varies the weights. */
  readonly weight: number;
  /** Runs between two store calls. Use `process.spawn` for work that should interleave with other work. */
  run(process: Process): unknown;
}

/** The operations and invariants that a feature adds to the randomized test. Any hook fails the run by throwing. */
export interface Feature {
  readonly operations?: readonly Operation[];
  /** Runs before the processes start. */
  setUp?(): Promise<unknown>;
  /** A process is about to start its worker. */
  onWorker?(worker: Worker): void;
  /** A store call has returned, and the model reflects it. */
  onCall?(call: Call): void;
  /** A job was created or replaced. */
  onStored?(job: ModelJob, call: Call): void;
  onStatus?(job: ModelJob, previous: Status): void;
  /** Retention has deleted a finished job. */
  onEvicted?(job: ModelJob): void;
  /** A handler is called with one job or a chunk. */
  onHandlerCall?(jobs: readonly Job[], process: Process): void;
  /** Runs at the start of the job's handler. */
  onHandler?(job: ModelJob, context: FlowContext): unknown;
  /** May replace the rest of the handler. Its errors fail the attempt, and only a failed assertion fails the run. */
  handle?(context: StepContext, process: Process): Promise<void> | undefined;
  /** Runs when the background work of all processes that are not frozen has caught up. */
  checkIdle?(): unknown;
  /** Does what an operator would do to let all jobs end. Runs repeatedly once the faults have stopped. */
  recover?(process: Process): Promise<unknown>;
  /** Runs when all jobs have ended. */
  checkDrained?(): unknown;
  /** Runs when every retention period has passed after that. */
  checkEmpty?(): unknown;
}

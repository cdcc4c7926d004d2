import { type Clock, type JobStore } from '@holdfast/contract';
import { type Connection } from './connection/connection.js';

/** Injection token of the `RuntimeOverrides`. Only `HoldfastTestingModule` provides it. */
export const RUNTIME_OVERRIDES = 'HoldfastTestingModule';

/** The points at which `HoldfastTestingModule` replaces the clock and the stores, and takes control of the workers. */
export interface RuntimeOverrides {
  /** The clock of workers and stores. */
  readonly clock: Clock;
  /** Opens a replacement for the connection's configured store, which is never opened. */
  openStore(connection: string): Promise<JobStore>;
  /** Called once for each connection, before any of its queues is created. */
  meet(connection: Connection): void;
  /** Wraps the store that is passed to workers. */
  storeForWorkers(store: JobStore): JobStore;
  /** Calls an event hook of a processor and returns its result. */
  runHook(name: string, hook: () => unknown): unknown;
  /** Called after workers have started, so that jobs enqueued earlier can be processed. */
  afterWorkersStart(): Promise<void>;
  /** Waits for a worker to close, which may need the clock to advance. */
  awaitWorkerClose(closing: Promise<void>): Promise<void>;
}

import type { ThreadRenewal } from '@holdfast/contract/internal';
import type { Port } from '../../protocol/port.js';

/** A handle to a running engine, on its own thread or (in tests) on the current one. */
export interface EngineProcess {
  /** The first message is `opened` or `rejected`. */
  readonly port: Port;
  /** Resolves with a description of the exit, once the engine has stopped and released its resources. Never rejects. */
  readonly gone: Promise<string>;
  /** Present while the engine is in another process. The owner of a log keeps its leases without a thread. */
  readonly threadRenewal?: ThreadRenewal | undefined;
  /** Stops the engine immediately. */
  kill(): void;
  /** Sets whether the engine keeps the application's process alive. Initially it does. */
  hold(alive: boolean): void;
}

export type StartEngine = () => EngineProcess;

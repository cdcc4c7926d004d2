import { HoldfastError, StoreLockedError } from '@holdfast/contract';
import { ConfigError } from './demo-config.js';
import { WorkerStartError } from './worker-processes/worker-processes.js';

/** Errors that the user can fix are printed as a message. Unexpected ones include the stack trace. */
export function explain(error: unknown): string {
  if (error instanceof StoreLockedError) return `${error.message} Set DEMO_DATA to use another directory.`;
  if (error instanceof HoldfastError || error instanceof ConfigError || error instanceof WorkerStartError) {
    return error.message;
  }
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

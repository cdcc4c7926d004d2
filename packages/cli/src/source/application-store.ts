import { type JobStore, StoreFailedError, type StoreHealth, StoreOpenError } from '@holdfast/contract';
import { connectToLogStore, type LogStore } from '@holdfast/core';
import { unlessFailed } from '@holdfast/core/internal';
import { findLiveOwner } from '@holdfast/core/internal/log-tools';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';

const CONNECT_TIMEOUT_MS = 5000;
const OWNER_ADVICE = 'If that process is starting, try again. If it is stuck, kill it.';

/** No process can enqueue or run a job while the owner of a shared log does not respond. */
class UnresponsiveOwnerError extends CommandError {
  constructor(directory: string, cause: unknown) {
    const pid = findLiveOwner(directory)?.pid;
    const owner = pid === undefined ? `The process that owns ${directory}` : `Process ${pid} owns ${directory}, but`;
    const message = `${owner} did not respond within ${CONNECT_TIMEOUT_MS / 1000} seconds.`;
    super(EXIT.unreadable, message, `Nothing was changed. ${OWNER_ADVICE}`, { cause });
  }
}

/**
 * Connects to the processes that share a directory, and never owns the log.
 * @returns `undefined` if no process shares it
 * @throws CommandError if its owner does not respond; StoreOpenError if this user may not connect
 */
export async function connectToApplication(directory: string): Promise<LogStore | undefined> {
  try {
    return await connectToLogStore({ directory, openTimeoutMs: CONNECT_TIMEOUT_MS });
  } catch (cause) {
    // The store's advice to raise the option is of no use on the command line.
    if (!(cause instanceof StoreOpenError && cause.reason === 'timeout')) throw cause;
    throw new UnresponsiveOwnerError(directory, cause);
  }
}

/** Why the store has failed, if that is what an error of `connectToApplication` shows. */
export function failureOf(error: unknown): string | undefined {
  return error instanceof UnresponsiveOwnerError ? `${error.message} ${OWNER_ADVICE}` : undefined;
}

/** The files of a log are readable even if its owner has failed, which a view of them must still report. */
export function healthOf(view: JobStore, failure: string | undefined): StoreHealth {
  return { ...view.health(), ...(failure !== undefined && { status: 'failed', detail: failure }) };
}

/**
 * Runs a check, which must not wait for an owner that stops responding after the command has connected.
 * @throws CommandError
 */
export async function unlessOwnerFails<Result>(store: JobStore, check: () => Promise<Result>): Promise<Result> {
  try {
    return await unlessFailed(store, check);
  } catch (cause) {
    if (!(cause instanceof StoreFailedError && store.capabilities.kind === 'log')) throw cause;
    throw new CommandError(EXIT.unreadable, cause.message, 'The check was not completed.', { cause });
  }
}

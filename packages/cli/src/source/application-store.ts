import { StoreOpenError } from '@holdfast/contract';
import { connectToLogStore, type LogStore } from '@holdfast/core';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';

const CONNECT_TIMEOUT_MS = 5000;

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
    const message = `The process that owns ${directory} did not respond within ${CONNECT_TIMEOUT_MS / 1000} seconds.`;
    const nextStep = 'Nothing was changed. If that process is starting, try again. If it is stuck, kill it.';
    throw new CommandError(EXIT.unreadable, message, nextStep, { cause });
  }
}

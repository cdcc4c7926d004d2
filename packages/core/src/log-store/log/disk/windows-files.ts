import { codeOf } from './system-error.js';

/** The error codes that Windows uses when another handle has the file open. */
const IN_USE = ['EPERM', 'EACCES', 'EBUSY'];
/** About two seconds in total. */
const RETRY_PAUSES_MS = [1, 2, 5, 10, 20, 50, 100, 200, 400, 600, 600];

export function isInUse(error: unknown): boolean {
  return IN_USE.includes(codeOf(error));
}

/** The directory cannot be opened for writing (the root of a drive), or its file system cannot flush one. */
export function cannotFlushDirectory(error: unknown): boolean {
  return isInUse(error) || ['EISDIR', 'EINVAL', 'ENOTSUP'].includes(codeOf(error));
}

/**
 * Virus scanners, indexers and readers of the log hold files open for a moment, and Windows cannot replace a file
 * meanwhile. Blocks the thread between tries.
 */
export function retryWhileInUse(path: string, operation: () => void, sleep: (ms: number) => void = block): void {
  for (let tries = 0; ; tries++) {
    try {
      operation();
      return;
    } catch (error) {
      if (!isInUse(error)) throw error;
      const pauseMs = RETRY_PAUSES_MS[tries];
      if (pauseMs === undefined) throw inUseError(path, error);
      sleep(pauseMs);
    }
  }
}

function inUseError(path: string, cause: unknown): Error {
  const message =
    `${codeOf(cause)}: could not rename a file to ${path}. Another program has one of the two files open, or access ` +
    'is denied. Close that program, or exclude the directory from virus scanning and file synchronization';
  return Object.assign(new Error(message, { cause }), { code: 'EBUSY' });
}

function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

import { type Stats, statSync } from 'node:fs';
import { inspectLock, LogSnapshot, NodeFileSystem } from '@holdfast/core/log';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';

/**
 * Opens the log in a directory for reading. Takes no lock and writes nothing.
 * @throws CommandError if the path does not contain a log
 */
export function openSource(directory: string): LogSnapshot {
  requireDirectory(directory);
  const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
  if (snapshot.segmentNames.length > 0) return snapshot;
  throw new CommandError(
    EXIT.unreadable,
    `${directory} contains no log: it has no file with a name such as 0000000001.segment.`,
    'Give the directory that the store was opened with.',
  );
}

function requireDirectory(directory: string): void {
  const found = statOf(directory);
  if (found === undefined) {
    throw new CommandError(
      EXIT.unreadable,
      `${directory} does not exist.`,
      'Check the path. It must be the directory that the store was opened with.',
    );
  }
  if (found.isDirectory()) return;
  throw new CommandError(
    EXIT.unreadable,
    `${directory} is not a directory.`,
    'Give the directory that contains the segments, not a segment file.',
  );
}

/** @returns `undefined` if the path does not exist @throws any other system error, such as EACCES */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw error;
  }
}

/**
 * The process that has a directory open. `likely` means that the lock cannot be inspected on this system, but the
 * process id recorded in it is alive.
 */
export interface LiveOwner {
  readonly certainty: 'sure' | 'likely';
  readonly pid: number | undefined;
}

export function findLiveOwner(directory: string): LiveOwner | undefined {
  const { held, holderPid: pid } = inspectLock(directory);
  if (held === 'yes') return { certainty: 'sure', pid };
  if (held === 'unknown' && pid !== undefined && isAlive(pid)) return { certainty: 'likely', pid };
  return undefined;
}

export function ownerText({ certainty, pid }: LiveOwner): string {
  const process = pid === undefined ? 'another process' : `process ${pid}`;
  return certainty === 'sure' ? `${process} has it open` : `${process} seems to have it open`;
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}

import { inspect } from 'node:util';
import {
  BackupError,
  type HoldfastErrorCode,
  LogCorruptError,
  LogVersionError,
  type StoreFailedError,
  StoreLockedError,
  type StoreSealedError,
} from '@holdfast/contract';
import { didYouMean } from '@holdfast/contract/internal';
import type { MoveInterruptedError, MoveRejectedError } from '@holdfast/contract/moving';
import { isDiskFull, LogPathError, SegmentNumbersError } from '@holdfast/core/internal/log-tools';
import { InternalQueueError, MisspelledQueueError, OperatorError } from '@holdfast/core/internal/operator';
import { EXIT, type ExitCode } from './exit-code.js';

/** An error that ends a command, with its exit code and advice on what to do next. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly exitCode: ExitCode;
  readonly nextStep: string;

  constructor(exitCode: ExitCode, message: string, nextStep: string, options?: { cause?: unknown }) {
    super(message, options);
    this.exitCode = exitCode;
    this.nextStep = nextStep;
  }

  /** The lines of the stack trace. Empty unless this is an internal error. */
  get trace(): string[] {
    return this.exitCode === EXIT.internalError ? inspect(this.cause).split('\n') : [];
  }
}

const NEXT_STEPS: Readonly<Record<string, string>> = {
  ENOENT: 'Check the path. If the store is running, it may have just removed the file: try again.',
  EACCES: 'Run the command as the user that owns the log.',
  EPERM: 'Run the command as the user that owns the log.',
  EIO: 'The disk has unreadable blocks. Copy the directory with a disk recovery tool, then repair the copy.',
  EMFILE: 'Raise the open file limit (ulimit -n). Each segment needs one file descriptor.',
  EBUSY: 'Close the program that has the file open, then try again.',
  EROFS: 'Choose a target on a writable disk.',
  EEXIST: 'Another process is creating the same path. Choose another target.',
  ELOOP: 'A segment must not be a symbolic link. Copy the directory so that it contains the files themselves.',
  EFTYPE: 'A segment must be a regular file. Move anything else with a segment name out of the directory.',
};

const BACKUP_EXIT_CODES: Partial<Record<HoldfastErrorCode, ExitCode>> = {
  BACKUP_DAMAGED: EXIT.damaged,
  BACKUP_CONFLICT: EXIT.rejected,
};

const FREE_SPACE = 'Free some disk space or raise the disk quota, or choose a target on another disk.';
const ANOTHER_PORT = 'Choose another port, or leave --port out.';

/** Wraps an unexpected error, keeping its stack trace for a bug report. */
export function internalError(thrown: unknown): CommandError {
  const nextStep =
    'This is a bug in Holdfast and does not mean that the log is damaged. Please report it with the lines above.';
  return new CommandError(EXIT.internalError, 'internal error.', nextStep, { cause: thrown });
}

/**
 * Maps an expected store, log or system error to a CommandError. Returns `undefined` for anything else, which is a bug.
 */
export function toCommandError(thrown: unknown): CommandError | undefined {
  if (thrown instanceof CommandError) return thrown;
  if (thrown instanceof OperatorError) return rejectedAction(thrown);
  return logError(thrown) ?? storeError(thrown) ?? omittedPackage(thrown) ?? systemError(thrown);
}

function logError(thrown: unknown): CommandError | undefined {
  const cause = { cause: thrown };
  if (thrown instanceof BackupError) {
    return new CommandError(
      BACKUP_EXIT_CODES[thrown.code] ?? EXIT.unreadable,
      thrown.message,
      'No log was opened.',
      cause,
    );
  }
  if (thrown instanceof LogPathError) {
    const exitCode = thrown.role === 'source' ? EXIT.unreadable : EXIT.rejected;
    return new CommandError(exitCode, thrown.message, thrown.nextStep, cause);
  }
  if (thrown instanceof LogCorruptError) {
    const message = `${thrown.file} is damaged at byte ${thrown.offset}: ${thrown.problem}.`;
    return new CommandError(EXIT.damaged, message, 'To see what can be recovered, run: holdfast repair --help', cause);
  }
  if (thrown instanceof LogVersionError) {
    const message = `${thrown.file} cannot be read: ${thrown.problem}.`;
    return new CommandError(EXIT.unknownFormat, message, 'Use the version of holdfast that wrote the log.', cause);
  }
  if (thrown instanceof StoreLockedError) {
    // The error's own message is meant for applications, and suggests sharing the directory.
    const holder = thrown.holderPid === undefined ? 'another process' : `process ${thrown.holderPid}`;
    const message = `${thrown.directory} is in use by ${holder}, and this command needs exclusive access.`;
    const nextStep = 'Stop every process that uses the directory, then try again.';
    return new CommandError(EXIT.rejected, message, nextStep, cause);
  }
  if (thrown instanceof SegmentNumbersError) {
    return new CommandError(
      EXIT.rejected,
      `The log cannot be extended: ${thrown.message}`,
      'Nothing was changed.',
      cause,
    );
  }
  return undefined;
}

function storeError(thrown: unknown): CommandError | undefined {
  const cause = { cause: thrown };
  if (hasCode<MoveRejectedError>(thrown, 'MOVE_REFUSED')) {
    return new CommandError(EXIT.rejected, `${thrown.location} ${thrown.problem}.`, thrown.nextStep, cause);
  }
  if (hasCode<StoreSealedError>(thrown, 'STORE_SEALED')) {
    return new CommandError(EXIT.rejected, thrown.problem, thrown.message.slice(thrown.problem.length + 1), cause);
  }
  if (hasCode<MoveInterruptedError>(thrown, 'MOVE_INTERRUPTED')) {
    return new CommandError(EXIT.unreadable, thrown.message, thrown.nextStep, cause);
  }
  if (hasCode(thrown, 'INVALID_ARGUMENT') || isNoUrl(thrown)) {
    return new CommandError(EXIT.usage, thrown.message, 'See holdfast <command> --help.', cause);
  }
  if (hasCode(thrown, 'SCHEDULE_NOT_FOUND') || hasCode(thrown, 'SCHEDULE_DECLARED')) {
    const nextStep = 'Nothing was changed. List the schedules with: holdfast schedules <store>';
    return new CommandError(EXIT.rejected, thrown.message, nextStep, cause);
  }
  if (hasCode(thrown, 'FLOW_NOT_FOUND')) {
    return new CommandError(EXIT.rejected, thrown.message, 'List the flows with: holdfast flows <store>', cause);
  }
  if (hasCode(thrown, 'FLOW_RUNNING')) {
    return new CommandError(EXIT.rejected, thrown.message, 'See holdfast cancel-flow --help.', cause);
  }
  if (hasCode(thrown, 'COMPACTION_FAILED'))
    return new CommandError(EXIT.unreadable, thrown.message, 'No job was lost.', cause);
  if (isWrongAddress(thrown)) return new CommandError(EXIT.unreadable, thrown.message, CHECK_ADDRESS, cause);
  if (hasCode(thrown, 'STORE_FAILED') && isOfDisk(thrown.cause)) return toCommandError(thrown.cause);
  if (hasCode(thrown, 'STORE_FAILED') || hasCode(thrown, 'STORE_FULL')) {
    const nextStep = 'Run the command again. Completed work was kept, and incomplete work was rolled back.';
    return new CommandError(EXIT.unreadable, thrown.message, nextStep, cause);
  }
  if (hasCode(thrown, 'STORE_OPEN_FAILED'))
    return new CommandError(EXIT.unreadable, thrown.message, 'Nothing was changed.', cause);
  return undefined;
}

/** A rejection handler for a write that is not safe to repeat. Gives `nextStep` if it may have been applied. */
export function adviseIfUncertain(nextStep: string): (thrown: unknown) => never {
  return (thrown) => {
    if (!hasCode<StoreFailedError>(thrown, 'STORE_FAILED') || thrown.outcome !== 'unknown') throw thrown;
    throw new CommandError(EXIT.unreadable, thrown.message, nextStep, { cause: thrown });
  };
}

function rejectedAction(cause: OperatorError): CommandError {
  if (cause instanceof MisspelledQueueError) {
    const message = `There is no queue "${cause.queue}". ${didYouMean(cause.queue, cause.similar)}`;
    const nextStep =
      'Nothing was changed. To create a queue with this name, use pause, enqueue or import with --new-queue.';
    return new CommandError(EXIT.usage, message, nextStep, { cause });
  }
  if (cause.code === 'GROUP_MISSPELLED') {
    return new CommandError(EXIT.usage, cause.message, 'Nothing was changed. For a new group, add --new-group.', {
      cause,
    });
  }
  if (cause instanceof InternalQueueError) {
    const message = `The queue "${cause.queue}" is reserved for Holdfast.`;
    return new CommandError(EXIT.usage, message, 'Nothing was changed.', { cause });
  }
  const exitCode = cause.code === 'INVALID_REQUEST' && cause.field === 'queue' ? EXIT.usage : EXIT.rejected;
  const message = cause.message.replace(/ Nothing was changed\.$/, '');
  return new CommandError(exitCode, message, 'Nothing was changed.', { cause });
}

/** An application can be installed without the SQL stores and the gateway, which commands load on demand. */
function omittedPackage(thrown: unknown): CommandError | undefined {
  const name = thrown instanceof Error && /^Cannot find package '(@holdfast\/[^']+)'/.exec(thrown.message)?.[1];
  if (!name) return undefined;
  const message = `This command needs ${name}, which is not installed.`;
  const nextStep = 'In a clone of Holdfast, run: npm run install-into -- <application folder> --omit none';
  return new CommandError(EXIT.rejected, message, nextStep, { cause: thrown });
}

function systemError(thrown: unknown): CommandError | undefined {
  if (!(thrown instanceof Error)) return undefined;
  const cause = { cause: thrown };
  const code = 'code' in thrown ? String(thrown.code) : '';
  if (isDiskFull(thrown)) {
    // Node has no message for an exceeded quota.
    const message = code === 'ENOSPC' ? thrown.message : 'EDQUOT: disk quota exceeded';
    return new CommandError(EXIT.unreadable, message, FREE_SPACE, cause);
  }
  // Only operating system codes such as ENOENT are expected. Node's own codes (ERR_…) indicate a bug.
  if (!/^E[A-Z0-9]+$/.test(code) && !('syscall' in thrown)) return undefined;
  const nextStep = isOfPort(thrown) ? ANOTHER_PORT : (NEXT_STEPS[code] ?? 'Nothing was changed.');
  return new CommandError(EXIT.unreadable, thrown.message, nextStep, cause);
}

/** Compares codes instead of using instanceof, because a store package may load its own copy of the error classes. */
export function hasCode<Known extends Error>(thrown: unknown, code: HoldfastErrorCode): thrown is Known {
  return thrown instanceof Error && 'code' in thrown && thrown.code === code;
}

/**
 * Whether a store failure was caused by the disk. The store's own message is meant for applications, so the cause is
 * shown.
 */
function isOfDisk(cause: unknown): cause is Error {
  return (
    cause instanceof Error && 'code' in cause && (isDiskFull(cause) || ['EIO', 'EROFS'].includes(String(cause.code)))
  );
}

/** Whether the port is in use or privileged. */
function isOfPort(error: Error): boolean {
  return 'syscall' in error && error.syscall === 'listen';
}

function isNoUrl(thrown: unknown): thrown is Error {
  return thrown instanceof TypeError && 'code' in thrown && thrown.code === 'ERR_INVALID_URL';
}

const CHECK_ADDRESS = 'Check the URL, or create the database.';
/**
 * Driver codes for a refused connection, an unknown host, an unknown database, a failed login and missing TLS
 * (PostgreSQL and MySQL).
 */
const WRONG_ADDRESS =
  /^(?:ECONNREFUSED|ENOTFOUND|EAI_AGAIN|3D000|28\w{3}|ER_BAD_DB_ERROR|ER_(?:DB)?ACCESS_DENIED(?:_NO_PASSWORD)?_ERROR|ER_SECURE_TRANSPORT_REQUIRED)$/;

/** Whether the database URL is wrong, so that a retry cannot help. */
function isWrongAddress(thrown: unknown): thrown is Error {
  if (!hasCode(thrown, 'STORE_FAILED') && !hasCode(thrown, 'STORE_OPEN_FAILED')) return false;
  const { cause } = thrown;
  return cause instanceof Error && 'code' in cause && WRONG_ADDRESS.test(String(cause.code));
}

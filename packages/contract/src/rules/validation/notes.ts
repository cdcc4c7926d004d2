import { inWords } from '../../described-value.js';
import { InvalidArgumentError } from '../../errors.js';
import type { LogLine } from '../../job.js';
import type { RunMeta } from '../../job-meta.js';
import type { NoteItem } from '../../job-store.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { cutText } from '../truncate.js';
import { checkInteger, checkTextOrEmpty } from './calls.js';
import { invalidArgument } from './subject.js';
import { jsonObjectProblem } from './text.js';

/** A validated progress and log update for an attempt. */
export interface CheckedNote {
  /** `undefined` leaves the progress unchanged. */
  readonly progress: string | undefined;
  /** Limited to what one job may retain. */
  readonly lines: readonly LogLine[];
  /** The number of lines that belong to this update but were dropped from `lines`. */
  readonly droppedLines: number;
  /** Absent if the job's stays unchanged. */
  readonly runMeta?: RunMeta;
}

/** The count of dropped lines saturates at this value. */
const DROPPED_MAX = 0xffff_ffff;
/** Far more than steps or a stream can take, and little enough that the whole size of a job fits in 31 bits. */
const ENTRY_BYTES_MAX = 2 ** 29;

/**
 * Returns a validated copy. Long lines are truncated rather than rejected, because logging must not fail a job.
 * @throws InvalidArgumentError
 */
export function checkedNote(index: number, item: NoteItem): CheckedNote {
  const { progress, lines = [], droppedLines = 0, runMeta } = item;
  const argument = `note[${index}]`;
  if (progress !== undefined) checkProgress(`${argument}.progress`, progress);
  if (!Array.isArray(lines)) throw new InvalidArgumentError(`${argument}.lines`, lines, 'an array of lines');
  checkInteger(`${argument}.droppedLines`, droppedLines, 0, DROPPED_MAX);
  const last = lines.slice(-LIMITS.logLinesMax).map((line, at) => checkedLine(`${argument}.lines[${at}]`, line));
  const kept = new LineAllowance().take(last);
  const dropped = droppedLines + lines.length - kept.length;
  const note = { progress, lines: kept, droppedLines: Math.min(dropped, DROPPED_MAX) };
  return runMeta === undefined ? note : { ...note, runMeta: checkedRunMeta(`${argument}.runMeta`, runMeta) };
}

function checkedRunMeta(argument: string, runMeta: RunMeta): RunMeta {
  const problem = jsonObjectProblem(runMeta, LIMITS.runMetaBytesMax);
  if (problem !== undefined) throw invalidArgument(argument, problem);
  const copy: RunMeta = JSON.parse(JSON.stringify(runMeta));
  if (copy.attemptLimit !== undefined && copy.attemptLimit?.maxAttempts !== null)
    checkInteger(`${argument}.attemptLimit.maxAttempts`, copy.attemptLimit?.maxAttempts, 1, LIMITS.maxAttemptsMax);
  for (const key of ['stepBytes', 'streamBytes'] as const)
    if (copy[key] !== undefined) checkInteger(`${argument}.${key}`, copy[key], 0, ENTRY_BYTES_MAX);
  return copy;
}

/** The budget of log lines and bytes for one job. Lines are taken from newest to oldest, until one does not fit. */
export class LineAllowance {
  #lines: number = LIMITS.logLinesMax;
  #bytes: number = LIMITS.logBytesMax;

  get isUsedUp(): boolean {
    return this.#lines === 0;
  }

  /** Returns the newest lines that fit in the remaining budget. */
  take(lines: readonly LogLine[]): readonly LogLine[] {
    let from = lines.length;
    while (from > 0 && this.#fits(lines[from - 1]!)) from--;
    return from === 0 ? lines : lines.slice(from);
  }

  #fits({ text }: LogLine): boolean {
    if (this.#lines === 0) return false;
    this.#bytes -= Buffer.byteLength(text);
    this.#lines = this.#bytes < 0 ? 0 : this.#lines - 1;
    return this.#bytes >= 0;
  }
}

function checkProgress(argument: string, progress: string): void {
  checkTextOrEmpty(argument, progress, LIMITS.progressBytesMax);
  try {
    JSON.parse(progress);
  } catch {
    throw new InvalidArgumentError(argument, inWords('malformed JSON'), 'a JSON string');
  }
}

function checkedLine(argument: string, line: LogLine): LogLine {
  const { atMs, text } = line ?? {};
  if (typeof text !== 'string') throw new InvalidArgumentError(`${argument}.text`, text, 'a string');
  if (!(typeof atMs === 'number' && atMs >= 0 && atMs <= LIMITS.runAtMsMax)) {
    throw new InvalidArgumentError(`${argument}.atMs`, atMs, 'a time in epoch milliseconds');
  }
  return { atMs: Math.floor(atMs), text: cutText(text, LIMITS.logLineBytesMax) };
}

import { existsSync, readdirSync, rmdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LogCorruptError } from '@holdfast/contract';
import { MoveRejectedError, occupiedTarget } from '@holdfast/contract/moving';
import { readUpTo } from '../../log/disk/read-up-to.js';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES } from '../../log/format/segment-header.js';
import { parseSegmentName } from '../../log/format/segment-name.js';
import { LOCK_NAME } from '../../log/locking/directory-lock.js';
import { NodeFileSystem } from '../../log/node-file-system.js';
import { requireLastingTarget } from '../target/lasting-target.js';
import type { TargetPlace } from '../target/log-target.js';

export const MOVE_REPORT = 'move-report.json';
/** Differs from the name that `repair` uses, so that a move never deletes what a repair left behind. */
const UNFINISHED = 'unfinished-move';

/** `leftover` means that the directory contains only files from an interrupted move. */
export type TargetState = 'empty' | 'leftover' | 'log' | 'other';

/** Classifies the contents of a target directory, ignoring its lock file. Changes nothing. */
export function targetState(directory: string): TargetState {
  if (!existsSync(directory)) return 'empty';
  if (!statSync(directory).isDirectory()) return 'other';
  const names = readdirSync(directory).filter((name) => name !== LOCK_NAME);
  if (names.length === 0) return 'empty';
  const isWritten = names.some(isSegment);
  if (!names.includes(UNFINISHED)) return isWritten ? 'log' : 'other';
  // The first segment is moved out of the folder last, so a folder without segments means that the log is complete.
  if (!readdirSync(join(directory, UNFINISHED)).some(isSegment) && isWritten) return 'log';
  return names.every(isOfMove) && areOfOneLog(directory) ? 'leftover' : 'other';
}

/** The target of a move into a directory. Files left by an interrupted move may be deleted. */
export function movePlace(directory: string): TargetPlace {
  const requireFree = () => {
    requireLastingTarget(directory);
    const state = targetState(directory);
    if (state === 'empty' || state === 'leftover') return;
    if (state === 'log') throw occupiedTarget(directory, 'choose a directory that is empty or does not exist');
    throw new MoveRejectedError(directory, 'is not empty', 'Choose a directory that is empty or does not exist.');
  };
  return { directory, unfinished: UNFINISHED, requireFree };
}

/** Removes the empty working folder of a move that was interrupted just before its last step. */
export function removeEmptyLeftover(directory: string): void {
  const rest = join(directory, UNFINISHED);
  if (existsSync(rest) && readdirSync(rest).length === 0) rmdirSync(rest);
}

function isSegment(name: string): boolean {
  return parseSegmentName(name) !== undefined;
}

function isOfMove(name: string): boolean {
  return name === UNFINISHED || name === MOVE_REPORT || isSegment(name);
}

/** An application may have created its own store next to the files of an interrupted move. */
function areOfOneLog(directory: string): boolean {
  const above = storesIn(directory);
  return above.length === 0 || new Set([...above, ...storesIn(join(directory, UNFINISHED))]).size === 1;
}

function storesIn(directory: string): string[] {
  return readdirSync(directory)
    .filter(isSegment)
    .map((name) => storeOf(join(directory, name)));
}

/** The segment's store id. For an invalid header, returns the path, which matches no other segment. */
function storeOf(segment: string): string {
  const file = new NodeFileSystem().open(segment, 'read');
  try {
    const { storeId } = decodeSegmentHeader(readUpTo(file, 0, SEGMENT_HEADER_BYTES), segment);
    return Buffer.from(storeId).toString('hex');
  } catch (error) {
    if (error instanceof LogCorruptError) return segment;
    throw error;
  } finally {
    file.close();
  }
}

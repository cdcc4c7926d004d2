/**
 * The seal that `holdfast move` leaves in its source, which is unrelated to the SEAL frame that ends a segment.
 *
 * It is a feature bit of an empty last segment, so that earlier releases do not write to the log either, and so that
 * removing the seal removes the bit. A file beside the segments says where and when the store was moved.
 */
import { join } from 'node:path';
import type { MoveSeal } from '@holdfast/contract/moving';
import type { FileSystem } from './disk/file-system.js';
import { readUpTo } from './disk/read-up-to.js';
import { isMoved, MOVED_FEATURE, type SegmentHeader } from './format/segment-header.js';
import { isTemporaryName, TEMPORARY_SUFFIX } from './format/segment-name.js';
import { findSegments } from './recovery/segment-chain.js';
import { createFileAtomically, createSegment, writeFully } from './writing/segment-writer.js';

const DETAILS_NAME = 'moved-to.json';

/** @throws LogCorruptError, LogVersionError */
export function readMoveSeal(fileSystem: FileSystem, directory: string): Partial<MoveSeal> | undefined {
  return movedHeader(fileSystem, directory) && readMoveDetails(fileSystem, directory);
}

/** Returns no fields if the file is missing, as in a snapshot, or damaged. The log is sealed nevertheless. */
export function readMoveDetails(fileSystem: FileSystem, directory: string): Partial<MoveSeal> {
  try {
    const file = fileSystem.open(join(directory, DETAILS_NAME), 'read');
    try {
      const { target, atMs } = JSON.parse(Buffer.from(readUpTo(file, 0, file.size())).toString());
      return typeof target === 'string' && typeof atMs === 'number' ? { target, atMs } : {};
    } finally {
      file.close();
    }
  } catch {
    return {};
  }
}

/**
 * Needs the directory's lock.
 * @param next the header of an empty segment that follows the log
 */
export function writeMoveSeal(fileSystem: FileSystem, directory: string, next: SegmentHeader, seal: MoveSeal): void {
  if (isMoved(next)) return;
  removeLeftovers(fileSystem, directory);
  const details = Buffer.from(`${JSON.stringify(seal, null, 2)}\n`);
  const path = join(directory, DETAILS_NAME);
  createFileAtomically(fileSystem, directory, path, (file) => writeFully(file, details, 0)).close();
  const readOnlyFeatures = next.readOnlyFeatures | MOVED_FEATURE;
  createSegment(fileSystem, directory, { ...next, readOnlyFeatures }).file.close();
}

/**
 * Needs the directory's lock.
 * @returns whether the log was sealed
 */
export function removeMoveSeal(fileSystem: FileSystem, directory: string): boolean {
  const header = movedHeader(fileSystem, directory);
  if (header !== undefined) {
    removeLeftovers(fileSystem, directory);
    const readOnlyFeatures = header.readOnlyFeatures & ~MOVED_FEATURE;
    createSegment(fileSystem, directory, { ...header, readOnlyFeatures }).file.close();
  }
  removeFiles(fileSystem, directory, (name) => name === DETAILS_NAME);
  return header !== undefined;
}

function movedHeader(fileSystem: FileSystem, directory: string): SegmentHeader | undefined {
  const header = findSegments(fileSystem, directory).live.at(-1)?.header;
  return header !== undefined && isMoved(header) ? header : undefined;
}

/** The temporary file of a killed process would keep a new one of that name from being created. */
function removeLeftovers(fileSystem: FileSystem, directory: string): void {
  removeFiles(fileSystem, directory, (name) => isTemporaryName(name) || name === DETAILS_NAME + TEMPORARY_SUFFIX);
}

function removeFiles(fileSystem: FileSystem, directory: string, matches: (name: string) => boolean): void {
  for (const { name, isFile } of fileSystem.list(directory)) {
    if (isFile && matches(name)) fileSystem.remove(join(directory, name));
  }
}

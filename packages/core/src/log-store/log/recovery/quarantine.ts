import { join } from 'node:path';
import type { FileSystem, LogFile } from '../disk/file-system.js';
import type { TornTail } from '../log-record.js';
import { createFileAtomically, writeFully } from '../writing/segment-writer.js';
import type { ReadSegment } from './segment-chain.js';

const FOLDER = 'quarantine';
const CHUNK_BYTES = 1024 * 1024;

/**
 * Saves the bytes after the last valid frame for manual inspection before they are truncated. The file name includes
 * the epoch, so repeating an interrupted recovery never overwrites an earlier copy.
 * @returns `undefined` if there are no such bytes
 */
export function quarantineTail(
  tail: ReadSegment,
  target: { readonly fileSystem: FileSystem; readonly directory: string; readonly epoch: number },
): TornTail | undefined {
  const bytes = tail.dataEnd - tail.end;
  if (bytes === 0) return undefined;
  const folder = join(target.directory, FOLDER);
  target.fileSystem.createDirectory(folder);
  const keptAs = join(folder, `${tail.name}-from-${tail.end}-epoch-${target.epoch}`);
  const source = target.fileSystem.open(tail.file, 'read');
  try {
    createFileAtomically(target.fileSystem, target.directory, keptAs, (kept) => copyFrom(source, tail, kept)).close();
  } finally {
    source.close();
  }
  return { file: tail.file, offset: tail.end, bytes, keptAs };
}

function copyFrom(source: LogFile, { end: start, dataEnd }: ReadSegment, target: LogFile): void {
  const chunk = new Uint8Array(Math.min(CHUNK_BYTES, dataEnd - start));
  let done = 0;
  while (start + done < dataEnd) {
    const count = source.read(chunk.subarray(0, dataEnd - start - done), start + done);
    if (count === 0) return;
    writeFully(target, chunk.subarray(0, count), done);
    done += count;
  }
}

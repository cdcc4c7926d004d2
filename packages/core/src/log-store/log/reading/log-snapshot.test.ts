import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { FileSystem, LogFile } from '../disk/file-system.js';
import { readUpTo } from '../disk/read-up-to.js';
import { segmentName } from '../format/segment-name.js';
import { NodeFileSystem } from '../node-file-system.js';
import { LogSnapshot } from './log-snapshot.js';

let directory: string;
const path = (number: number) => join(directory, segmentName(number));
const write = (number: number, text: string) => writeFileSync(path(number), text);

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'holdfast-snapshot-'));
  write(1, 'one');
  write(2, 'two');
});

afterEach(() => rmSync(directory, { recursive: true }));

/** A file system that runs a callback once, right after the given call of `method`. */
function interrupted(method: 'list' | 'open', happen: () => void, call = 1): Pick<FileSystem, 'list' | 'open'> {
  const system = new NodeFileSystem();
  let calls = 0;
  const after = <Result>(called: string, result: Result): Result => {
    if (called === method && ++calls === call) happen();
    return result;
  };
  return {
    list: (of) => after('list', system.list(of)),
    open: (file, mode) => after('open', system.open(file, mode)),
  };
}

function textsOf(snapshot: LogSnapshot): string[] {
  return snapshot.segmentNames.map((name) => {
    const file = snapshot.open(join(directory, name), 'read');
    return Buffer.from(readUpTo(file, 0, 100)).toString();
  });
}

describe('changes while a snapshot is being taken', () => {
  it.each(['list', 'open'] as const)(
    'includes both the SEAL and the new segment of a rotation (after %s)',
    (method) => {
      const rotate = () => {
        write(3, 'three');
        writeFileSync(path(2), 'SEAL', { flag: 'a' });
      };
      const snapshot = LogSnapshot.take(interrupted(method, rotate), directory);
      // A snapshot never contains a SEAL without the following segment.
      expect(textsOf(snapshot)).toEqual(['one', 'twoSEAL', 'three']);
      snapshot.close();
    },
  );

  it('omits a first segment that is removed', () => {
    const snapshot = LogSnapshot.take(
      interrupted('list', () => rmSync(path(1))),
      directory,
    );
    expect(textsOf(snapshot)).toEqual(['two']);
    snapshot.close();
  });

  it('stays consistent when recovery replaces a segment with its copy', () => {
    write(3, '');
    const replace = () => {
      write(9, 'two copied');
      renameSync(path(9), path(2));
      write(3, 'three');
    };
    const snapshot = LogSnapshot.take(interrupted('open', replace, 2), directory);
    // A snapshot never combines the replaced file with data written after the replacement.
    expect(textsOf(snapshot)).toEqual(['one', 'two', '']);
    snapshot.close();
  });
});

describe('changes after a snapshot was taken', () => {
  it('ignores appended bytes, new files and removed files', () => {
    const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
    writeFileSync(path(2), ' and more', { flag: 'a' });
    write(3, 'three');
    rmSync(path(1));
    expect(textsOf(snapshot)).toEqual(['one', 'two']);
    expect(snapshot.bytes).toBe(6);
    expect(snapshot.open(path(2), 'read').size()).toBe(3);
    snapshot.close();
  });

  it('keeps dataEnd within size when a file grows while it is measured', () => {
    const system = new NodeFileSystem();
    const appending: Pick<FileSystem, 'list' | 'open'> = {
      list: (of) => system.list(of),
      open: (file, mode) => {
        const opened = system.open(file, mode);
        const after = <Result>(result: Result): Result => {
          writeFileSync(file, ' more', { flag: 'a' });
          return result;
        };
        return Object.assign(Object.create(opened) as LogFile, {
          size: () => after(opened.size()),
          dataEnd: () => after(opened.dataEnd()),
          read: (into: Uint8Array, position: number) => opened.read(into, position),
          close: () => opened.close(),
        });
      },
    };
    const snapshot = LogSnapshot.take(appending, directory);
    const file = snapshot.open(path(2), 'read');
    expect(file.dataEnd()).toBeLessThanOrEqual(file.size());
    snapshot.close();
  });

  it('ignores data written over preallocated zeros', () => {
    writeFileSync(path(2), `two${'\0'.repeat(5000)}`);
    const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
    writeFileSync(path(2), `two and more${'\0'.repeat(4991)}`);
    expect(snapshot.open(path(2), 'read').dataEnd()).toBe(3);
    snapshot.close();
  });
});

it('rejects every write operation', () => {
  const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
  const file = snapshot.open(path(1), 'read');
  const writes = [
    () => snapshot.open(path(1), 'write'),
    () => snapshot.remove(),
    () => snapshot.lock(),
    () => file.write(new Uint8Array(1), 0),
    () => file.sync(),
  ];
  for (const attempt of writes) expect(attempt).toThrow('read-only');
  snapshot.close();
});

it('lists a directory that is named like a segment, and fails only when it is opened', () => {
  mkdirSync(path(3));
  const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
  expect(snapshot.segmentNames).toHaveLength(3);
  expect(() => snapshot.open(path(3), 'read')).toThrow('must be a regular file');
  snapshot.close();
});

describe('fingerprint', () => {
  const fingerprint = () => {
    const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
    snapshot.close();
    return snapshot.fingerprint;
  };

  it('changes only when the log changes', () => {
    const before = fingerprint();
    expect(fingerprint()).toBe(before);
    writeFileSync(path(2), '!', { flag: 'a' });
    const longer = fingerprint();
    expect(longer).not.toBe(before);
    renameSync(path(2), path(3));
    expect(fingerprint()).not.toBe(longer);
  });

  it('changes when preallocated zeros are overwritten', () => {
    writeFileSync(path(2), `two${'\0'.repeat(5000)}`);
    const before = fingerprint();
    writeFileSync(path(2), `two!${'\0'.repeat(4999)}`);
    expect(fingerprint()).not.toBe(before);
  });
});

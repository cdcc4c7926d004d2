import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { scratchDirectory } from '../../../../test/log-store/thread/scratch-directory.js';
import { NodeFileSystem } from '../../log/node-file-system.js';
import { LogTarget, type TargetPlace } from '../target/log-target.js';
import { movePlace, targetState } from './move-target.js';

const ORIGIN = {
  storeId: new Uint8Array(16).fill(7),
  segmentNumber: 2,
  epoch: 1,
  firstSeq: 1,
  idFloor: 1,
  rankFloorMs: 0,
  features: 0,
};
const NOW_MS = 1_790_000_000_000;

/** Fails the nth rename into the target directory. */
class FailingDisk extends NodeFileSystem {
  readonly #directory: string;
  #left: number;

  constructor(directory: string, renames: number) {
    super();
    this.#directory = directory;
    this.#left = renames;
  }

  override rename(from: string, to: string): void {
    if (dirname(to) === this.#directory && --this.#left === 0) throw Object.assign(new Error('EIO'), { code: 'EIO' });
    super.rename(from, to);
  }
}

function segmentsOf(directory: string): string[] {
  return readdirSync(directory)
    .filter((name) => name.endsWith('.segment'))
    .map((name) => join(directory, name));
}

function begin(place: TargetPlace, disk?: NodeFileSystem): LogTarget {
  return LogTarget.begin(place, ORIGIN, () => NOW_MS, disk);
}

function place(target: LogTarget): void {
  target.log.close();
  target.place('move-report.json', '{}');
}

describe('the target directory of a move', () => {
  it('stays locked until the log is in place, even after the log is closed', async () => {
    const directory = join(scratchDirectory(), 'to');
    const target = begin(movePlace(directory));
    expect(() => begin(movePlace(directory))).toThrow('is in use by process');
    target.log.close();
    expect(() => begin(movePlace(directory))).toThrow('is in use by process');
    await expect(openLogStore({ directory })).rejects.toMatchObject({ code: 'STORE_LOCKED' });
    expect(segmentsOf(target.unfinished)).toHaveLength(1);
    target.place('move-report.json', '{}');
    expect(readdirSync(directory).sort()).toEqual(['0000000002.segment', 'lock', 'move-report.json']);
    expect(() => begin(movePlace(directory))).toThrow('is not empty');
    await (await openLogStore({ directory })).close();
  });

  it('is checked again after the lock is taken', () => {
    const directory = join(scratchDirectory(), 'to');
    let asked = 0;
    const { requireFree, ...rest } = movePlace(directory);
    const late = {
      ...rest,
      requireFree: () => {
        requireFree();
        // Another run completes between the two checks.
        if (++asked === 1) place(begin(movePlace(directory)));
      },
    };
    expect(() => begin(late)).toThrow('is not empty');
    expect(targetState(directory)).toBe('log');
  });

  it.for([1, 2] as const)('is left empty when rename %s fails', (renames) => {
    const directory = join(scratchDirectory(), 'to');
    const target = begin(movePlace(directory), new FailingDisk(directory, renames));
    expect(() => place(target)).toThrow('EIO');
    target.discard();
    expect(readdirSync(directory)).toEqual([]);
    place(begin(movePlace(directory)));
    expect(targetState(directory)).toBe('log');
  });

  it('counts as a leftover only if it contains nothing but files of an interrupted move', async () => {
    const directory = join(scratchDirectory(), 'to');
    const unfinished = join(directory, 'unfinished-move');
    const other = join(scratchDirectory(), 'other');
    place(begin(movePlace(directory)));
    cpSync(directory, other, { recursive: true });
    mkdirSync(unfinished);
    for (const segment of segmentsOf(directory)) renameSync(segment, join(unfinished, basename(segment)));
    expect(targetState(directory)).toBe('leftover');
    cpSync(join(other, '0000000002.segment'), join(directory, '0000000003.segment'));
    expect(targetState(directory)).toBe('leftover');
    writeFileSync(join(directory, 'note.txt'), 'mine');
    expect(targetState(directory)).toBe('other');
  });

  it('is rejected if an application created a store next to an interrupted move', async () => {
    const directory = join(scratchDirectory(), 'to');
    const unfinished = join(directory, 'unfinished-move');
    place(begin(movePlace(directory)));
    mkdirSync(unfinished);
    for (const segment of segmentsOf(directory)) renameSync(segment, join(unfinished, basename(segment)));
    await (await openLogStore({ directory })).close();
    expect(segmentsOf(directory)).toHaveLength(1);
    expect(() => begin(movePlace(directory))).toThrow('is not empty');
    expect(segmentsOf(directory)).toHaveLength(1);
  });

  it('is rejected if it contains an interrupted repair', () => {
    const directory = join(scratchDirectory(), 'to');
    const repair = { directory, unfinished: 'unfinished', requireFree: () => {} };
    begin(repair).log.close();
    expect(targetState(directory)).toBe('other');
    expect(() => begin(movePlace(directory))).toThrow('is not empty');
    expect(existsSync(join(directory, 'unfinished'))).toBe(true);
  });
});

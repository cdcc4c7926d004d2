import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { openLogStore } from '@holdfast/core';
import { crc32c } from '@holdfast/core/internal/log';
import { describe, expect, it } from 'vitest';
import { linesOf, start } from './harness/child.js';
import { cutEnd, flipByte, holdfast, scratchDirectory, segmentsOf, stateOf } from './harness/cli.js';
import { makeJobLog } from './harness/job-log.js';

const SEGMENT_HEADER_BYTES = 256;
const GOLDEN = fileURLToPath(new URL('golden/jobs-v1', import.meta.url));

describe('a valid log', () => {
  it('is clean after a clean close, with jobs counted by state and queue', async () => {
    const { directory } = await makeJobLog('closed');
    const before = stateOf(directory);
    const { code, out, err } = await holdfast(['verify', directory]);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out).toContain('Clean: all data is valid, and the store was closed cleanly.');
    // Closing the store released the leases.
    expect(out).toMatch(/Jobs: 387 ready, 10 completed, 5 dead\n {2}mail: 387 ready/);
    expect(stateOf(directory)).toEqual(before);
  });

  it('is valid after its process was killed, with the leased jobs counted', async () => {
    const { directory } = await makeJobLog('killed');
    const { code, out } = await holdfast(['verify', directory, '--json']);
    const report = JSON.parse(out) as Record<string, unknown>;
    expect(code).toBe(0);
    expect(report).toMatchObject({
      owner: null,
      verdict: { kind: 'unclosed' },
      jobs: { ready: 372, leased: 15, completed: 10, dead: 5 },
    });
  });
});

describe('an incomplete final write', () => {
  it('is reported with its position, and exits with 0', async () => {
    const { directory } = await makeJobLog('killed');
    const last = segmentsOf(directory).at(-1) ?? '';
    cutEnd(last, 20);
    const { code, out } = await holdfast(['verify', directory]);
    expect(code).toBe(0);
    expect(out).toContain(`Incomplete write: ${basename(last)}, byte`);
    expect(out).toContain('a frame is cut off');
    expect(out).toContain('never acknowledged, unless the disk damaged them afterwards.');
    expect(out).toContain('Opening the store will move these bytes to quarantine/.');
  });
});

describe('a damaged log', () => {
  it('is reported with segment and offset, and exits with 1', async () => {
    const { directory } = await makeJobLog('closed');
    const [first = ''] = segmentsOf(directory);
    flipByte(first, 20_000);
    const before = stateOf(directory);
    const { code, out } = await holdfast(['verify', directory]);
    expect(code).toBe(1);
    const [, offset] =
      /Damaged: 0000000001\.segment, byte (\d+): records do not match their checksum\./.exec(out) ?? [];
    expect(Number(offset)).toBeLessThanOrEqual(20_000);
    expect(Number(offset)).toBeGreaterThan(15_000);
    expect(out).toContain('holdfast repair ');
    expect(stateOf(directory)).toEqual(before);
  });

  it('is detected when a segment is missing', async () => {
    const { directory } = await makeJobLog('closed');
    const kept = scratchDirectory();
    for (const path of segmentsOf(directory).slice(1)) copyFileSync(path, join(kept, basename(path)));
    const { code, out } = await holdfast(['verify', kept]);
    expect(code).toBe(1);
    expect(out).toContain('Damaged: 0000000001.segment, byte 0: this segment is missing.');
  });

  it('is detected when a record fails its checksum although its frame passes', async () => {
    const directory = scratchDirectory();
    const path = join(directory, '0000000003.segment');
    const bytes = readFileSync(join(GOLDEN, '0000000003.segment'));
    const frame = bytes.subarray(SEGMENT_HEADER_BYTES);
    frame[68]! ^= 1;
    frame.writeUInt32LE(crc32c(frame, 64, 64 + frame.readUInt32LE(8)), 48);
    frame.writeUInt32LE(crc32c(frame, 0, 60), 60);
    writeFileSync(path, asOnlySegment(bytes));
    const { code, out } = await holdfast(['verify', directory]);
    expect(code).toBe(1);
    expect(out).toContain('0000000003.segment, byte 320: a record does not match its own checksum.');
  });
});

describe('a path that is not a log', () => {
  it.each([
    ['an empty directory', (directory: string) => directory, 'contains no log'],
    ['a missing directory', (directory: string) => join(directory, 'none'), 'does not exist'],
    ['a file', fileIn, 'is not a directory'],
    ['a link to itself', linkToItselfIn, 'ELOOP'],
    ['a directory with other files', (directory: string) => join(fileIn(directory), '..'), 'contains no log'],
  ])('%s cannot be read', async (_, make, problem) => {
    const path = make(scratchDirectory());
    for (const command of ['verify', 'dump']) {
      const { code, out, err } = await holdfast([command, path]);
      expect({ code, out }).toEqual({ code: 3, out: '' });
      expect(err).toMatch(new RegExp(`^holdfast: .*${problem}.*\\n.+\\n$`));
    }
  });

  it.each(['a folder', 'a link'])("%s with a segment's name cannot be read", async (what) => {
    const directory = scratchDirectory();
    const path = join(directory, '0000000001.segment');
    if (what === 'a folder') mkdirSync(path);
    else symlinkSync(join(GOLDEN, '0000000001.segment'), path);
    const { code, err } = await holdfast(['verify', directory]);
    expect(code).toBe(3);
    expect(err).toContain('a segment must be a regular file');
  });

  it("an unrelated file with a segment's name is reported as damaged", async () => {
    const directory = scratchDirectory();
    writeFileSync(join(directory, '0000000001.segment'), 'notes '.repeat(100));
    const { code, out } = await holdfast(['verify', directory]);
    expect(code).toBe(1);
    expect(out).toContain('its header does not match its checksum');
  });

  it.each(['verify', 'dump', 'repair'])('a log of a future version is rejected by %s', async (command) => {
    const directory = scratchDirectory();
    const bytes = readFileSync(join(GOLDEN, '0000000001.segment'));
    bytes.writeUInt16LE(2, 8);
    writeFileSync(join(directory, '0000000001.segment'), withHeaderSum(bytes));
    const target = command === 'repair' ? ['--to', join(scratchDirectory(), 'new')] : [];
    const { code, out, err } = await holdfast([command, directory, ...target]);
    expect(code).toBe(4);
    expect(out + err).toContain('it has format version 2, and this Holdfast reads 1');
    expect(out + err).toContain('Use the version of holdfast that wrote');
  });
});

describe('a log in use', () => {
  it('is verified, and its owner is reported', async () => {
    const directory = scratchDirectory();
    const store = await openLogStore({ directory });
    const { code, out } = await holdfast(['verify', directory]);
    expect(code).toBe(0);
    expect(out).toContain(`In use: process ${process.pid} has it open.`);
    // Verifying takes no lock, so it does not count as an owner itself.
    await store.close();
    expect((await holdfast(['verify', directory])).out).not.toContain('has it open');
  });

  it('is always valid while another process writes and rotates segments', async () => {
    const directory = join(scratchDirectory(), 'log');
    const writer = start('keep-writing', [directory]);
    await linesOf(writer, 3);
    const newestSegments = new Set<string>();
    // The writer's speed depends on the disk, so the test continues until it has seen two rotations.
    for (let round = 0; round < 25 || newestSegments.size < 3; round++) {
      const { code, out } = await holdfast(['verify', directory, '--json']);
      const report = JSON.parse(out) as { verdict: unknown; segments: { file: string }[]; owner: unknown };
      expect({ code, verdict: report.verdict }).toMatchObject({ code: 0 });
      expect(report.owner).toEqual({ certainty: 'sure', pid: writer.pid });
      newestSegments.add(report.segments.at(-1)!.file);
      await new Promise(setImmediate);
    }
    expect(writer.exitCode).toBe(null);
  });
});

function fileIn(directory: string): string {
  const path = join(directory, 'notes.txt');
  writeFileSync(path, 'notes');
  return path;
}

function linkToItselfIn(directory: string): string {
  const path = join(directory, 'circle');
  symlinkSync(path, path);
  return path;
}

/** Edits the header as if compaction had retired all earlier segments. */
function asOnlySegment(bytes: Buffer): Buffer {
  bytes.writeBigUInt64LE(bytes.readBigUInt64LE(40), 88);
  return withHeaderSum(bytes);
}

function withHeaderSum(bytes: Buffer): Buffer {
  bytes.writeUInt32LE(crc32c(bytes, 0, 252), 252);
  return bytes;
}

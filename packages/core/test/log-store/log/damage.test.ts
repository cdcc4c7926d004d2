import { LogCorruptError } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { FRAME_HEADER_BYTES } from '../../../src/log-store/log/format/frame-codec.js';
import { SEGMENT_HEADER_BYTES } from '../../../src/log-store/log/format/segment-header.js';
import { SegmentedLog } from '../../../src/log-store/log/segmented-log.js';
import { SimDisk } from '../../sim/sim-disk.js';
import { SimFileSystem } from '../../sim/sim-file-system.js';
import {
  afterCut,
  afterFlip,
  DIRECTORY,
  describeLog,
  diskOf,
  type Expected,
  type FileFacts,
  type LogSample,
  tailOf,
} from './log-sample.js';

const KIND = 1;

/** Flips about one bit per byte, at a position that changes from byte to byte. */
const STEP_BITS = 9;

// Headers are interpreted as well as checksummed, so every bit of them is flipped in the first log.
describe.each([
  ['killed with commits not yet proven durable', makeSample('killed'), 1],
  ['closed cleanly', makeSample('closed'), STEP_BITS],
  ['killed right after a rotation', makeSample('rotated'), STEP_BITS],
])('a log that was %s', (name, sample, headerStepBits) => {
  const tail = tailOf(sample);

  beforeAll(() => {
    const bytes = sample.files.reduce((sum, file) => sum + file.bytes.length, 0);
    expect(sample.files.length).toBeGreaterThanOrEqual(3);
    expect(bytes).toBeGreaterThan(6000);
    expect(open(sample, {})).toEqual({ cutAt: undefined, records: sample.records });
  });

  it('rejects a flipped bit, or truncates the commit if nothing proves it durable', { timeout: 300_000 }, () => {
    const results = { rejected: 0, cut: 0 };
    for (const file of sample.files) {
      for (let bit = 0; bit < file.bytes.length * 8; bit++) {
        if (bit % (isInHeader(file, bit >> 3) ? headerStepBits : STEP_BITS) !== 0) continue;
        const damaged = file.bytes.slice();
        damaged[bit >> 3]! ^= 1 << (bit & 7);
        const expected = file === tail ? afterFlip(sample, tail, bit >> 3) : 'rejected';
        const found = open(sample, { [file.name]: damaged });
        if (!isSame(found, expected)) expect(found, `${file.name}, bit ${bit}`).toEqual(expected);
        results[found === 'rejected' ? 'rejected' : 'cut']++;
      }
    }
    console.log(`bits of a log ${name}: ${JSON.stringify(results)}`);
    expect(results.rejected).toBeGreaterThan(results.cut);
    expect(results.cut).toBeGreaterThan(0);
  });

  it('reports an ambiguous tail whenever records are lost, and strictTail rejects exactly those logs', () => {
    let doubted = 0;
    for (let byte = 0; byte < tail.bytes.length; byte++) {
      const damaged = tail.bytes.slice();
      damaged[byte]! ^= 1 << (byte & 7);
      const changed = { [tail.name]: damaged };
      let isAmbiguous = false;
      const found = open(sample, changed, { opened: ({ ambiguousTail }) => (isAmbiguous = ambiguousTail === true) });
      if (found === 'rejected') continue;
      if (found.records < sample.records) expect(isAmbiguous, `byte ${byte}`).toBe(true);
      expect(open(sample, changed, { strictTail: true }), `byte ${byte}`).toEqual(isAmbiguous ? 'rejected' : found);
      if (isAmbiguous) doubted++;
    }
    expect(doubted > 0).toBe(name !== 'closed cleanly');
    expect(open(sample, {}, { strictTail: true })).toEqual({ cutAt: undefined, records: sample.records });
  });

  it('rejects a truncated sealed segment, and keeps the complete frames of a truncated tail', () => {
    for (const file of sample.files) {
      for (let length = 0; length < file.bytes.length; length++) {
        const expected = file === tail ? afterCut(sample, tail, length) : 'rejected';
        const found = open(sample, { [file.name]: file.bytes.slice(0, length) });
        if (!isSame(found, expected)) expect(found, `${file.name}, ${length} bytes`).toEqual(expected);
      }
    }
  });
});

it.each([
  ['its header', FRAME_HEADER_BYTES],
  ['part of its header', 24],
  ['one byte', 1],
])('treats the tail as ambiguous if only %s remains of the last commit', (_, leftBytes) => {
  const sample = makeSample('killed');
  const { name, bytes, frames } = tailOf(sample);
  const end = frames.at(-1)!.header.offset + leftBytes;
  for (const damaged of [bytes.slice().fill(0, end), bytes.slice(0, end)]) {
    const opened = vi.fn();
    open(sample, { [name]: damaged }, { opened });
    expect(opened).toHaveBeenCalledWith(expect.objectContaining({ ambiguousTail: true }));
    expect(open(sample, { [name]: damaged }, { strictTail: true })).toBe('rejected');
  }
});

it('does not treat a truncated CLOSE as ambiguous', () => {
  const sample = makeSample('closed');
  const { name, bytes, frames } = tailOf(sample);
  const cutAt = frames.at(-1)!.header.offset;
  const found = open(sample, { [name]: bytes.slice(0, cutAt + 24) }, { strictTail: true });
  expect(found).toEqual({ cutAt, records: sample.records });
});

interface OpenOptions {
  readonly strictTail?: boolean;
  opened?(recovery: SegmentedLog['recovery']): void;
}

/** Opens a copy of the sample with some files replaced. A rejected open must not write anything. */
function open(
  sample: LogSample,
  changed: Record<string, Uint8Array>,
  { strictTail, opened }: OpenOptions = {},
): Expected {
  const system = new SimFileSystem(diskOf(sample, changed), new SeededRandom(1));
  let records = 0;
  try {
    const log = SegmentedLog.open({ ...options(system), strictTail }, { record: () => records++, nextId: () => 1 });
    opened?.(log.recovery);
    return { cutAt: log.recovery.tornTail?.offset, records };
  } catch (error) {
    if (!(error instanceof LogCorruptError)) throw error;
    if (system.steps > 0) throw new Error('a rejected open wrote to the disk');
    return 'rejected';
  }
}

function isInHeader({ frames }: FileFacts, byte: number): boolean {
  if (byte < SEGMENT_HEADER_BYTES) return true;
  return frames.some(({ header }) => header.offset <= byte && byte < header.offset + FRAME_HEADER_BYTES);
}

function isSame(one: Expected, other: Expected): boolean {
  if (one === 'rejected' || other === 'rejected') return one === other;
  return one.cutAt === other.cutAt && one.records === other.records;
}

function options(system: SimFileSystem) {
  return {
    directory: DIRECTORY,
    fileSystem: system,
    random: system.random,
    now: () => 1,
    monotonicMs: () => 1,
    segmentBytes: 2000,
  };
}

function makeSample(end: 'killed' | 'closed' | 'rotated'): LogSample {
  const system = new SimFileSystem(new SimDisk(), new SeededRandom(7));
  const log = SegmentedLog.open(options(system), { record: () => {}, nextId: () => 1 });
  const frames = end === 'rotated' ? 22 : 24;
  for (let index = 0; index < frames; index++) {
    for (let count = 0; count <= index % 3; count++) {
      const { buffer, offset, bodyBytes } = log.reserve(KIND, 40 + ((index * 53) % 200));
      buffer.fill(index * 3 + count, offset, offset + bodyBytes);
    }
    log.write(1);
    // Leaves the killed process with one commit that is synced but unproven, and one that was never synced.
    if (index % 4 !== 2 && index !== frames - 1) log.syncNow();
  }
  if (end === 'closed') log.close();
  if (end === 'rotated') while (log.segments().length < 4) rotateSoon(log);
  return describeLog(system, DIRECTORY);
}

function rotateSoon(log: SegmentedLog): void {
  const { buffer, offset, bodyBytes } = log.reserve(KIND, 300);
  buffer.fill(1, offset, offset + bodyBytes);
  log.write(1);
  log.syncNow();
}

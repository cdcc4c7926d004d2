import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { LogCorruptError } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { FileSystem } from '../../../src/log-store/log/disk/file-system.js';
import { crc32c } from '../../../src/log-store/log/format/crc32c.js';
import { SEGMENT_HEADER_BYTES } from '../../../src/log-store/log/format/segment-header.js';
import { NodeFileSystem } from '../../../src/log-store/log/node-file-system.js';
import { type PrefetchSource, produceBlocks } from '../../../src/log-store/log/prefetch/block-producer.js';
import { BlockRing, ringMemory } from '../../../src/log-store/log/prefetch/block-ring.js';
import { Prefetch, type StartPrefetch } from '../../../src/log-store/log/prefetch/prefetch.js';
import { examineLog } from '../../../src/log-store/log/recovery/log-examination.js';
import { SegmentedLog } from '../../../src/log-store/log/segmented-log.js';
import { startThread } from '../../../src/runtime/threads.js';
import { SimDisk } from '../../sim/sim-disk.js';
import { SimFileSystem } from '../../sim/sim-file-system.js';
import { DIRECTORY, describeLog, diskOf, type LogSample } from './log-sample.js';

const BLOCK_BYTES = 512;

/** Returns the log of a killed process. A block holds several frames, but frame number `oversize` fits in none. */
function makeSample(frames: number, segmentBytes: number, oversize = -1): LogSample {
  const fileSystem = new SimFileSystem(new SimDisk(), new SeededRandom(7));
  const options = { directory: DIRECTORY, fileSystem, random: fileSystem.random, segmentBytes };
  const log = SegmentedLog.open({ ...options, now: () => 1, monotonicMs: () => 1 }, { record() {}, nextId: () => 1 });
  for (let index = 0; index < frames; index++) {
    const { buffer, offset, bodyBytes } = log.reserve(1, index === oversize ? BLOCK_BYTES : 1 + ((index * 53) % 170));
    buffer.fill(index + 1, offset, offset + bodyBytes);
    log.write(1);
    log.syncNow();
  }
  return describeLog(fileSystem, DIRECTORY);
}

/** Returns a summary of the examination, and the number of records that were prefetched. */
function examine(fileSystem: FileSystem, start?: StartPrefetch, directory = DIRECTORY) {
  let records = '';
  let prefetched = 0;
  try {
    const found = examineLog(
      fileSystem,
      directory,
      {
        record({ buffer, offset, bodyBytes, location }) {
          records += ` ${location}:${crc32c(buffer, offset, offset + bodyBytes)}`;
          if (buffer.buffer instanceof SharedArrayBuffer) prefetched++;
        },
      },
      start,
    );
    const ends = found.segments.map(({ end, dataEnd, lastSeq, lastCrc }) => [end, dataEnd, lastSeq, lastCrc]);
    return { verdict: `${ends}${records}`, prefetched };
  } catch (error) {
    if (!(error instanceof LogCorruptError)) throw error;
    return { verdict: `${error.message}${records}`, prefetched };
  }
}

describe('a prefetched log', () => {
  const sample = makeSample(20, 1500, 12);
  const systemOf = (changed = {}) => new SimFileSystem(diskOf(sample, changed), new SeededRandom(1));
  const newRing = () => new BlockRing(ringMemory({ blocks: 24, blockBytes: BLOCK_BYTES }));
  const filled =
    (open: PrefetchSource['open']): StartPrefetch =>
    (segments) => {
      const ring = newRing();
      produceBlocks(ring, { files: segments.map(({ file }) => file), framesAt: SEGMENT_HEADER_BYTES, open });
      return new Prefetch(ring, 0);
    };

  function expectSameVerdict(system: FileSystem, start = filled((file) => system.open(file, 'read'))): number {
    const { verdict, prefetched } = examine(system, start);
    expect(verdict).toBe(examine(system).verdict);
    return prefetched;
  }

  it('yields the same records, including after a frame that is larger than a block', () => {
    const prefetched = expectSameVerdict(systemOf());
    expect(prefetched).toBeGreaterThan(12);
    expect(prefetched).toBeLessThan(sample.records);
  });

  it('gives the same result for a flipped bit or a truncation at any byte', () => {
    for (const { name, bytes, frames } of sample.files) {
      for (let at = SEGMENT_HEADER_BYTES; at < (frames.at(-1)?.end ?? 0); at++) {
        expectSameVerdict(systemOf({ [name]: bytes.with(at, bytes[at]! ^ (1 << (at % 8))) }));
        expectSameVerdict(systemOf({ [name]: bytes.slice(0, at) }));
      }
    }
  });

  it.each(['fails', 'is short'])('is read completely when any prefetch read %s', (fault) => {
    for (let faulty = 0; faulty < 12; faulty++) {
      const system = systemOf();
      let reads = 0;
      const open = (path: string) => {
        const file = system.open(path, 'read');
        const read = (into: Uint8Array, position: number) => {
          if (reads++ !== faulty) return file.read(into, position);
          if (fault === 'fails') throw new Error('EIO');
          return file.read(into.subarray(0, 100), position);
        };
        return { read, close: () => file.close() };
      };
      expect(expectSameVerdict(system, filled(open))).toBeGreaterThan(0);
    }
  });

  it('does not wait for a thread that never starts', () => {
    expectSameVerdict(systemOf(), () => new Prefetch(newRing(), Number.POSITIVE_INFINITY));
  });

  it('stops waiting for a thread that claims segments but delivers nothing', () => {
    const ring = newRing();
    ring.beginNextSegment();
    ring.beginNextSegment();
    expectSameVerdict(systemOf(), () => new Prefetch(ring, 1));
  });
});

describe('the prefetch thread', () => {
  const sample = makeSample(3000, 50_000);

  function writeSample(damagedAt?: number) {
    const directory = mkdtempSync(join(tmpdir(), 'holdfast-prefetch-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const files = sample.files.map(({ name, bytes }) => {
      writeFileSync(join(directory, name), damagedAt === undefined ? bytes : bytes.with(damagedAt, ~bytes[damagedAt]!));
      return join(directory, name);
    });
    return { directory, files };
  }

  /** Uses only two blocks, so that the threads constantly wait for each other. */
  function startWithThread(damagedAt?: number) {
    const { directory, files } = writeSample(damagedAt);
    const memory = ringMemory({ blocks: 2, blockBytes: BLOCK_BYTES });
    const entry = join(import.meta.dirname, '../../../dist/log-store/log/prefetch-thread.js');
    const exit = once(startThread(entry, { memory, files, framesAt: SEGMENT_HEADER_BYTES }, {}).worker, 'exit');
    const ring = new BlockRing(memory);
    expect(ring.oldest(30_000)).toBeDefined();
    const ahead = examine(new NodeFileSystem(), () => new Prefetch(ring, 30_000), directory);
    return { ahead, alone: examine(new NodeFileSystem(), undefined, directory), exit };
  }

  it('delivers the frames unchanged and exits', async () => {
    const { ahead, alone, exit } = startWithThread();
    expect(ahead.verdict).toBe(alone.verdict);
    expect(ahead.prefetched).toBeGreaterThan(200);
    expect(await exit).toEqual([0]);
  });

  it('prefaults the memory that it receives', async () => {
    const program = join(import.meta.dirname, 'prefaulter.mjs');
    const { stdout } = await promisify(execFile)(process.execPath, [program, ...writeSample().files]);
    expect(stdout).toBe('resident\n');
  });

  it('receives only shared memory', () => {
    const sent: unknown[] = [];
    const ring = new BlockRing(ringMemory({ blocks: 2, blockBytes: BLOCK_BYTES }));
    const shared = new Uint8Array(new SharedArrayBuffer(8));
    new Prefetch(ring, 0, (views) => sent.push(...views)).prefault([new Uint8Array(16), shared]);
    expect(sent).toEqual([shared]);
  });

  it('starts for a large log but not for a small one', async ({ skip }) => {
    skip(availableParallelism() < 2, 'prefetching needs at least two CPUs');
    const built = new URL('../../../dist/log-store/log/start-prefetch-thread.js', import.meta.url).href;
    const { startPrefetchThread }: { startPrefetchThread: StartPrefetch } = await import(built);
    const file = writeSample().files[0]!;
    expect(startPrefetchThread([{ file, size: 2 ** 20 }])).toBeUndefined();
    const started = once(process, 'worker');
    const prefetch = startPrefetchThread([{ file, size: 2 ** 30 }]);
    const [worker] = await started;
    await once(worker, 'exit');
    prefetch?.beginSegment();
    expect(prefetch?.blockAt(SEGMENT_HEADER_BYTES)?.end).toBe(sample.files[0]!.bytes.length);
  });

  it('exits when the log is rejected before all blocks are consumed', async () => {
    const { ahead, alone, exit } = startWithThread(3000);
    expect(ahead.verdict).toContain('0000000001.segment');
    expect(ahead.verdict).toBe(alone.verdict);
    expect(await exit).toEqual([0]);
  });
});

import { createHash } from 'node:crypto';
import { LogCorruptError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { SEGMENT_HEADER_BYTES } from '../../../src/log-store/log/format/segment-header.js';
import { allJobs, compact, stage } from '../model/compaction/staged-store.js';
import { EngineHarness } from '../model/engine-harness.js';
import {
  afterCut,
  afterFlip,
  DIRECTORY,
  describeLog,
  diskOf,
  type FileFacts,
  type LogSample,
  tailOf,
} from './log-sample.js';

/** The distance between the positions at which a bit is flipped or the file is truncated. 1 tests every byte. */
const STEP_BYTES = Number(process.env.HOLDFAST_DAMAGE_STEP_BYTES ?? 7);
/** Multiplies the step inside retired segments, whose contents are never read. */
const UNREAD_STEPS = 20;

/** Returns the files of a compacted store after its process ended in the given way. */
function sampleOf(end: 'killed' | 'closed' | 'removing'): LogSample {
  const harness = stage();
  if (end === 'removing') endAtRemoval(harness);
  else compact(harness);
  if (end !== 'removing') {
    harness.enqueue({ payload: '"after all"' });
    harness.ack(...harness.claim({ limit: 2 }));
  }
  if (end === 'closed') harness.close();
  return describeLog(harness.files, DIRECTORY);
}

/** Kills the process after the emptied segments are retired but before any of their files is removed. */
function endAtRemoval(harness: EngineHarness): void {
  harness.files.watch = (kind) => {
    if (kind === 'remove') harness.files.plan = { atStep: harness.files.steps, fault: 'end' };
  };
  try {
    compact(harness);
  } catch (error) {
    if (!harness.files.ended) throw error;
  }
  expect(harness.files.ended).toBe(true);
}

describe.each([
  ['killed', sampleOf('killed')],
  ['closed cleanly', sampleOf('closed')],
  ['killed before the files of retired segments were removed', sampleOf('removing')],
])('a store that was compacted and then %s', (name, sample) => {
  const tail = tailOf(sample);
  const first = sample.files.find(({ frames }) => frames.length > 0)!;
  const intact = jobsOf(sample);
  /** Caches the store's state for each offset at which the tail is truncated. */
  const states = new Map<number, string>();

  const isRetired = (file: FileFacts) => file.name < first.name;

  /** Only the header of a retired segment is read. */
  function* positions(file: FileFacts): Iterable<number> {
    const isUnread = (at: number) => isRetired(file) && at >= SEGMENT_HEADER_BYTES;
    for (let at = 0; at < file.bytes.length; at += isUnread(at) ? UNREAD_STEPS * STEP_BYTES : STEP_BYTES) yield at;
  }

  function stateBefore(offset: number): string {
    let state = states.get(offset);
    if (state === undefined) {
      state = jobsOf(sample, { [tail.name]: tail.bytes.slice(0, offset) });
      states.set(offset, state);
    }
    return state;
  }

  it('has retired its first segments and still has several', () => {
    expect(Number.parseInt(first.name, 10)).toBeGreaterThan(1);
    expect(sample.files.filter(({ frames }) => frames.length > 0).length).toBeGreaterThanOrEqual(3);
    expect(sample.files[0] !== first).toBe(name.includes('removed'));
  });

  it('rejects a flipped bit without writing, or drops only commits not proven durable', {
    timeout: 300_000,
  }, () => {
    const results = { rejected: 0, cut: 0, unread: 0 };
    for (const file of sample.files) {
      for (const at of positions(file)) {
        const damaged = file.bytes.slice();
        damaged[at]! ^= 1 << (at % 8);
        const found = jobsOf(sample, { [file.name]: damaged });
        const what = `${file.name}, byte ${at}`;
        const isUnread = isRetired(file) && at >= SEGMENT_HEADER_BYTES;
        const expected = file === tail ? afterFlip(sample, tail, at) : 'rejected';
        let state = expected === 'rejected' ? expected : stateBefore(expected.cutAt!);
        if (isUnread) state = intact;
        if (found !== state) expect(found, what).toBe(state);
        if (isUnread) results.unread++;
        else results[expected === 'rejected' ? 'rejected' : 'cut']++;
      }
    }
    console.log(`a flipped bit, every ${STEP_BYTES} bytes, in a store that was ${name}: ${JSON.stringify(results)}`);
    expect(results.rejected).toBeGreaterThan(results.cut);
    expect(results.unread > 0).toBe(sample.files[0] !== first);
  });

  it("rejects a truncated file without writing, or keeps the last segment's complete commits", {
    timeout: 300_000,
  }, () => {
    for (const file of sample.files) {
      for (const length of positions(file)) {
        const found = jobsOf(sample, { [file.name]: file.bytes.slice(0, length) });
        const expected = file === tail ? afterCut(sample, tail, length) : 'rejected';
        const completeFramesEnd = tail.frames.findLast(({ end }) => end <= length)?.end;
        let state =
          expected === 'rejected' ? expected : stateBefore(completeFramesEnd ?? tail.frames[0]!.header.offset);
        if (isRetired(file) && length >= SEGMENT_HEADER_BYTES) state = intact;
        if (found !== state) expect(found, `${file.name}, ${length} bytes`).toBe(state);
      }
    }
  });
});

/** Opens a copy of the sample and returns a hash of all its jobs. A rejected open must leave the disk unchanged. */
function jobsOf(sample: LogSample, changed: Record<string, Uint8Array> = {}): string {
  const disk = diskOf(sample, changed);
  const before = disk.contents();
  try {
    const harness = new EngineHarness({ disk, segmentBytes: 2000, completedKept: 3, compactionStepJobs: 0 });
    return createHash('sha1')
      .update(JSON.stringify(allJobs(harness)))
      .digest('hex');
  } catch (error) {
    if (!(error instanceof LogCorruptError)) throw error;
    if (!isSame(before, disk.contents())) throw new Error('a rejected open modified the disk');
    return 'rejected';
  }
}

function isSame(one: ReadonlyMap<string, string>, other: ReadonlyMap<string, string>): boolean {
  return one.size === other.size && [...one].every(([file, bytes]) => other.get(file) === bytes);
}

import { SeededRandom } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { makeLocation } from '../../../src/log-store/log/format/segment-name.js';
import { FrozenLog } from '../../../src/log-store/log/frozen-log.js';
import { LogSnapshot } from '../../../src/log-store/log/reading/log-snapshot.js';
import { SegmentedLog } from '../../../src/log-store/log/segmented-log.js';
import { SimDisk } from '../../sim/sim-disk.js';
import { SimFileSystem } from '../../sim/sim-file-system.js';

const REPLAY = { record: () => {}, nextId: () => 1 };

/** Returns a log with segments 2 and 3; segment 1 has been retired and removed. */
function compactedLog() {
  const fileSystem = new SimFileSystem(new SimDisk(), new SeededRandom(1));
  const options = { directory: '/store', fileSystem, random: fileSystem.random, now: () => 1, monotonicMs: () => 1 };
  const log = SegmentedLog.open({ ...options, segmentBytes: 2000 }, REPLAY);
  for (let rotation = 0; rotation < 2; rotation++) {
    log.sealed.letGo();
    log.writeIdle();
    log.rotateSoon();
    log.syncNow();
  }
  log.removeRetired();
  return { log, options };
}

it('reports a location in a removed segment as corruption, to both the owner and a reader', () => {
  const { log, options } = compactedLog();
  const frozen = FrozenLog.read({ ...options, fileSystem: LogSnapshot.take(options.fileSystem, '/store') }, REPLAY);
  const damage = expect.objectContaining({ code: 'LOG_CORRUPT', file: '/store/0000000001.segment' });
  expect(() => log.readRecord(makeLocation(1, 512))).toThrow(damage);
  expect(() => frozen.readRecord(makeLocation(1, 512))).toThrow(damage);
});

it('passes on ENOENT for a segment that was deleted externally, since it may be restored', () => {
  const { log, options } = compactedLog();
  options.fileSystem.remove('/store/0000000002.segment');
  expect(() => log.readRecord(makeLocation(2, 512))).toThrow(expect.objectContaining({ code: 'ENOENT' }));
});

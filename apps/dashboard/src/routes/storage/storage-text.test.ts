import { expect, it } from 'vitest';
import { storageText } from './storage-text.js';

const IDLE = { running: false, freedBytes: 0, movedJobs: 0, movedBytes: 0 };

it('does not describe a stopped compaction as idle', () => {
  const stoppedBy = { file: '0000000001.segment', problem: 'the disk is full' };
  expect(storageText.compactionStatus(IDLE)).toMatch(/^Idle/);
  expect(storageText.compactionStatus({ ...IDLE, stoppedBy })).toBe('Stopped');
});

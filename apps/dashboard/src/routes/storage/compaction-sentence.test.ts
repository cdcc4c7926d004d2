import { expect, it } from 'vitest';
import { storageText } from './storage-text.js';

const IDLE = { running: false, freedBytes: 0, movedJobs: 0, movedBytes: 0 };

it('does not call a compaction resting that cannot go on', () => {
  const stoppedBy = { file: '0000000001.segment', problem: 'there is no room' };
  expect(storageText.compactionSentence(IDLE)).toMatch(/^Resting/);
  expect(storageText.compactionSentence({ ...IDLE, stoppedBy })).toBe('Stopped. Nothing was freed since the start.');
});

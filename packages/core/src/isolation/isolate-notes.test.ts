import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import type { Notes } from './isolate-messages.js';
import { BUFFER_MS, BURST_MAX, IsolateNotes } from './isolate-notes.js';

function createHarness(clock = new VirtualClock()) {
  const reported: Notes[] = [];
  return { clock, reported, notes: new IsolateNotes(clock, (some) => reported.push(some)) };
}

function times(count: number, call: (index: number) => void): void {
  for (let index = 0; index < count; index++) call(index);
}

it('sends the first calls immediately, so that a crash loses none', () => {
  const { notes, reported, clock } = createHarness();
  notes.progress({ step: 1 });
  notes.log('one');
  notes.log('two');
  expect(reported).toEqual([
    { progress: '{"step":1}', lines: [], droppedLines: 0 },
    { progress: undefined, lines: ['one'], droppedLines: 0 },
    { progress: undefined, lines: ['two'], droppedLines: 0 },
  ]);
  expect(clock.timers).toBe(0);
});

it('buffers a flood of calls, keeping the last progress and lines and counting the dropped lines', async () => {
  const { notes, reported, clock } = createHarness();
  times(BURST_MAX + 1000, (row) => {
    notes.progress(row);
    notes.log(`${row}`);
  });
  expect(reported.splice(0)).toHaveLength(2 * BURST_MAX);
  await clock.advance(BUFFER_MS);
  const lines = Array.from({ length: 100 }, (_, index) => `${BURST_MAX + 900 + index}`);
  expect(reported).toEqual([{ progress: `${BURST_MAX + 999}`, lines, droppedLines: 900 }]);
});

it('keeps sending from a synchronous loop, in which no timer fires', () => {
  const { notes, reported, clock } = createHarness();
  let nowMs = 0;
  clock.monotonicMs = () => nowMs;
  for (; nowMs <= 10 * BUFFER_MS; nowMs++) times(BURST_MAX, () => notes.progress(nowMs));
  const later = reported.slice(BURST_MAX).map(({ progress }) => Number(progress) / BUFFER_MS);
  expect(later).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
});

it('sends a line immediately, however much progress preceded it', () => {
  const { notes, reported } = createHarness();
  times(1000, (row) => notes.progress(row));
  notes.log('about to crash');
  expect(reported.at(-1)).toEqual({ progress: '999', lines: ['about to crash'], droppedLines: 0 });
});

it('allows a new burst after an idle period, but no larger than the first', async () => {
  const { notes, reported, clock } = createHarness();
  times(1000, () => notes.log('early'));
  await clock.advance(3_600_000);
  reported.length = 0;
  times(1000, () => notes.log('late'));
  expect(reported).toHaveLength(BURST_MAX);
});

it('sends the buffer once on flush, and leaves no timer', () => {
  const { notes, reported, clock } = createHarness();
  times(BURST_MAX + 1, () => notes.log('x'.repeat(5000)));
  notes.flush();
  notes.flush();
  expect(reported.slice(BURST_MAX).map(({ lines }) => lines[0]?.length)).toEqual([1024]);
  expect(clock.timers).toBe(0);
});

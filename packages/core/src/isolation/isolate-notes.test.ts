import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import type { Notes } from './isolate-messages.js';
import { BUFFER_MS, BURST_MAX, IsolateNotes } from './isolate-notes.js';

function rigOf(clock = new VirtualClock()) {
  const told: Notes[] = [];
  return { clock, told, notes: new IsolateNotes(clock, (some) => told.push(some)) };
}

function times(count: number, call: (index: number) => void): void {
  for (let index = 0; index < count; index++) call(index);
}

it('tells the first calls at once: the isolate may crash behind any of them', () => {
  const { notes, told, clock } = rigOf();
  notes.progress({ step: 1 });
  notes.log('one');
  notes.log('two');
  expect(told).toEqual([
    { progress: '{"step":1}', lines: [], droppedLines: 0 },
    { progress: undefined, lines: ['one'], droppedLines: 0 },
    { progress: undefined, lines: ['two'], droppedLines: 0 },
  ]);
  expect(clock.timers).toBe(0);
});

it('gathers of many calls the last progress and the lines that are kept, and counts the others', async () => {
  const { notes, told, clock } = rigOf();
  times(BURST_MAX + 1000, (row) => {
    notes.progress(row);
    notes.log(`${row}`);
  });
  expect(told.splice(0)).toHaveLength(2 * BURST_MAX);
  await clock.advance(BUFFER_MS);
  const lines = Array.from({ length: 100 }, (_, index) => `${BURST_MAX + 900 + index}`);
  expect(told).toEqual([{ progress: `${BURST_MAX + 999}`, lines, droppedLines: 900 }]);
});

it('goes on telling from a loop in which no timer runs', () => {
  const { notes, told, clock } = rigOf();
  let nowMs = 0;
  clock.monotonicMs = () => nowMs;
  for (; nowMs <= 10 * BUFFER_MS; nowMs++) times(BURST_MAX, () => notes.progress(nowMs));
  const later = told.slice(BURST_MAX).map(({ progress }) => Number(progress) / BUFFER_MS);
  expect(later).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
});

it('tells a line at once however much progress came before it', () => {
  const { notes, told } = rigOf();
  times(1000, (row) => notes.progress(row));
  notes.log('about to crash');
  expect(told.at(-1)).toEqual({ progress: '999', lines: ['about to crash'], droppedLines: 0 });
});

it('tells at once again after a quiet time, but no more than at first', async () => {
  const { notes, told, clock } = rigOf();
  times(1000, () => notes.log('early'));
  await clock.advance(3_600_000);
  told.length = 0;
  times(1000, () => notes.log('late'));
  expect(told).toHaveLength(BURST_MAX);
});

it('tells the rest once when it is flushed, and leaves no timer', () => {
  const { notes, told, clock } = rigOf();
  times(BURST_MAX + 1, () => notes.log('x'.repeat(5000)));
  notes.flush();
  notes.flush();
  expect(told.slice(BURST_MAX).map(({ lines }) => lines[0]?.length)).toEqual([1024]);
  expect(clock.timers).toBe(0);
});

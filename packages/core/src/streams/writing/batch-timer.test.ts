import { VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { streamFixture } from '../../../test/streams/stream-fixture.js';
import { batchTimerOf } from '../start-streams.js';
import { BatchTimer } from './batch-timer.js';

it.each([
  { writers: 1, removed: 0, pauseMs: 40 },
  { writers: 200, removed: 0, pauseMs: 110 },
  { writers: 60_000, removed: 0, pauseMs: 200 },
  { writers: 60_000, removed: 59_999, pauseMs: 40 },
  { writers: 1, removed: 1, pauseMs: 0 },
])('pauses $pauseMs ms after $writers writers, of which $removed have left', async ({ writers, removed, pauseMs }) => {
  const clock = new VirtualClock();
  const timer = new BatchTimer(clock, (work) => work());
  const keys = Array.from({ length: writers }, () => ({}));
  let saves = 0;
  for (const key of keys) timer.add(key, () => saves++);
  for (const key of keys.slice(0, removed)) timer.remove(key);
  await clock.advance(0);
  expect(saves).toBe(writers - removed);

  const startMs = clock.monotonicMs();
  const next = Promise.withResolvers();
  timer.add({}, () => next.resolve(clock.monotonicMs() - startMs));
  await clock.advance(1000);
  expect(await next.promise).toBeCloseTo(pauseMs);
});

it('keeps no writer whose run has ended', async () => {
  const f = streamFixture(({ stream }) => stream('Done.'));
  const waiting = new Set();
  const timer = batchTimerOf(f.faults.store);
  vi.spyOn(timer, 'add').mockImplementation((writer) => void waiting.add(writer));
  vi.spyOn(timer, 'remove').mockImplementation((writer) => void waiting.delete(writer));
  onTestFinished(() => void vi.restoreAllMocks());
  expect(await f.finish(await f.start())).toMatchObject({ values: ['Done.'], end: 'completed' });
  expect(timer.add).toHaveBeenCalled();
  expect(waiting.size).toBe(0);
});

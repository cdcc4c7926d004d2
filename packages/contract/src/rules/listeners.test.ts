import { afterEach, expect, it, vi } from 'vitest';
import { Listeners } from './listeners.js';
import { realTime } from './real-time.js';

afterEach(() => void vi.restoreAllMocks());

it('treats a function added twice as two independent listeners', () => {
  const received: number[] = [];
  const listeners = new Listeners<number>();
  const listener = (event: number) => void received.push(event);
  const stops = [listeners.add(listener), listeners.add(listener)];
  listeners.emit(1);
  stops[0]?.();
  listeners.emit(2);
  stops[1]?.();
  listeners.emit(3);
  expect(received).toEqual([1, 1, 2]);
});

it('calls the remaining listeners when one throws, and rethrows asynchronously', () => {
  const nextTick = vi.spyOn(realTime, 'nextTick').mockReturnValue();
  const received: number[] = [];
  const listeners = new Listeners<number>();
  const error = new Error('listener failed');
  listeners.add(() => {
    throw error;
  });
  listeners.add((event) => void received.push(event));
  listeners.emit(1);
  expect(received).toEqual([1]);
  const uncaught = nextTick.mock.calls.map(([call]) => call);
  expect(uncaught).toHaveLength(1);
  expect(uncaught[0]).toThrow(error);
});

it('calls a listener once per event even if it resubscribes each time', () => {
  const received: number[] = [];
  const listeners = new Listeners<number>();
  const listen = () => {
    const stop = listeners.add((event) => {
      stop();
      received.push(event);
      // The bound keeps the test from looping forever if it fails.
      if (received.length < 10) listen();
    });
  };
  listen();
  listeners.emit(1);
  listeners.emit(2);
  expect(received).toEqual([1, 2]);
});

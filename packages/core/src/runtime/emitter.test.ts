import { expect, it } from 'vitest';
import { Emitter } from './emitter.js';

it('treats a function that is added twice as two independent listeners', () => {
  const events = new Emitter<{ tick: number }>();
  const seen: number[] = [];
  const listener = (event: number) => void seen.push(event);
  const stops = [events.on('tick', listener), events.on('tick', listener)];
  events.emit('tick', 1);
  stops[0]?.();
  stops[0]?.();
  events.emit('tick', 2);
  stops[1]?.();
  expect(events.emit('tick', 3)).toBe(false);
  expect(seen).toEqual([1, 1, 2]);
});

it('calls a listener that re-adds itself once for each event', () => {
  const events = new Emitter<{ tick: number }>();
  const seen: number[] = [];
  const listen = () => {
    const stop = events.on('tick', (event) => {
      stop();
      seen.push(event);
      // Bounded, so that a bug fails the test instead of hanging it.
      if (seen.length < 10) listen();
    });
  };
  listen();
  events.emit('tick', 1);
  events.emit('tick', 2);
  expect(seen).toEqual([1, 2]);
});

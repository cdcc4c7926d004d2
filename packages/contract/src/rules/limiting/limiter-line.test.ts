import { describe, expect, it } from 'vitest';
import { askLimiters, dropLapsedPlaces, type LinePlace, leaveLine, takePlaces } from './limiter-line.js';

const FREE = 0;
const FULL = Number.POSITIVE_INFINITY;

/** Limiters with one slot each, whose lines start empty. */
function limiters(count: number) {
  const lines = Array.from({ length: count }, (): LinePlace[] => []);
  return {
    lines,
    /** The queues in each line. Reservations are in capitals. */
    order: () =>
      lines.map((line) =>
        line.map(({ queue, reservedFromMs }) => (reservedFromMs === undefined ? queue : queue.toUpperCase())).join(''),
      ),
    /** Asks the limiters that have an entry in `freeMs`, and returns whether the queue may start. */
    ask(queue: string, freeMs: (number | undefined)[], nowMs = 0) {
      const states = lines.flatMap((line, index) => {
        return freeMs[index] === undefined ? [] : { line, freeMs: freeMs[index], limits: { concurrency: 1 } };
      });
      for (const { line } of states) dropLapsedPlaces(line, queue, nowMs);
      const wait = askLimiters(states, queue, nowMs);
      const ownLines = states.map(({ line }) => line);
      if (wait !== undefined) takePlaces(ownLines, wait, { queue, seenAtMs: nowMs });
      return wait === undefined;
    },
  };
}

describe('the line of a limiter', () => {
  it('serves queues in the order in which they were turned down', () => {
    const { ask, lines } = limiters(1);
    expect(ask('b', [FREE])).toBe(true);
    for (const queue of ['a', 'b', 'a']) ask(queue, [FULL]);
    expect(['a', 'b', 'c'].map((queue) => ask(queue, [FREE]))).toEqual([true, false, false]);
    leaveLine(lines[0]!, 'a');
    expect(['a', 'b'].map((queue) => ask(queue, [FREE]))).toEqual([false, true]);
  });

  it('skips a queue that nobody has claimed from for two seconds', () => {
    const { ask } = limiters(1);
    for (const nowMs of [0, 500]) ask('a', [FULL], nowMs);
    expect([2499, 2500].map((nowMs) => ask('b', [FREE], nowMs))).toEqual([false, true]);
  });

  it('does not wait for a clock that was set back', () => {
    const { ask } = limiters(1);
    ask('a', [FULL], 3_600_000);
    expect(ask('b', [FREE], 0)).toBe(true);
  });
});

describe('a queue with several limiters', () => {
  it('waits in one line at a time, and reserves only when its turn has come', () => {
    const { ask, order } = limiters(2);
    const steps = [
      [FULL, FULL],
      [FREE, FULL],
      [FULL, FULL],
      [FULL, FREE],
    ].map((freeMs) => {
      ask('a', freeMs);
      return order();
    });
    expect(steps).toEqual([
      ['a', ''],
      ['', 'a'],
      ['', 'a'],
      ['A', 'A'],
    ]);
  });

  it('reserves ahead of waiting queues, and behind earlier reservations', () => {
    const { ask, order } = limiters(3);
    ask('a', [FREE, FULL]);
    ask('b', [FREE, undefined, FULL]);
    ask('c', [FULL]);
    ask('a', [FULL, FREE]);
    ask('b', [FULL, undefined, FREE]);
    expect(order()).toEqual(['ABc', 'A', 'B']);
  });

  it('waits its turn at a limiter that it has not reached', () => {
    const { ask, order } = limiters(3);
    ask('b', [undefined, undefined, FULL]);
    ask('a', [FREE, FULL, FULL]);
    ask('a', [FULL, FREE, FULL]);
    expect(order()).toEqual(['A', 'A', 'b']);
    ask('a', [FREE, FREE, FREE]);
    expect(order()).toEqual(['', '', 'ba']);
  });

  it('renews all its reservations if it has lost one, so that their order stays the same in all lines', () => {
    const { ask, lines, order } = limiters(2);
    for (const queue of ['a', 'b']) ask(queue, [FREE, FULL]);
    ask('a', [60_000, FREE]);
    ask('b', [FULL, FREE]);
    expect(order()).toEqual(['AB', 'AB']);
    leaveLine(lines[0]!, 'a');
    ask('a', [FULL, FREE]);
    expect(order()).toEqual(['BA', 'BA']);
  });

  it('lets other queues use a slot until ten seconds before its job is due', () => {
    const { ask } = limiters(2);
    ask('a', [FREE, FULL]);
    ask('a', [60_000, FREE], 49_000);
    expect([49_999, 50_000].map((nowMs) => ask('b', [undefined, FREE], nowMs))).toEqual([true, false]);
  });
});

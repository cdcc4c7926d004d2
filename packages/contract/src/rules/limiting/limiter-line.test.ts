import { describe, expect, it } from 'vitest';
import { isFirstInLine, joinLine, type LinePlace, leaveLine } from './limiter-line.js';

describe('the line of a limiter', () => {
  it('serves queues in the order in which they were turned down', () => {
    const line: LinePlace[] = [];
    expect(isFirstInLine(line, 'b', 0)).toBe(true);
    for (const queue of ['a', 'b', 'a']) joinLine(line, queue, 0);
    expect(['a', 'b', 'c'].map((queue) => isFirstInLine(line, queue, 0))).toEqual([true, false, false]);
    leaveLine(line, 'a');
    expect(['a', 'b'].map((queue) => isFirstInLine(line, queue, 0))).toEqual([false, true]);
  });

  it('skips a queue that nobody has claimed from for two seconds', () => {
    const line: LinePlace[] = [];
    joinLine(line, 'a', 0);
    joinLine(line, 'a', 500);
    expect([2499, 2500].map((nowMs) => isFirstInLine(line, 'b', nowMs))).toEqual([false, true]);
  });

  it('does not wait for a clock that was set back', () => {
    expect(isFirstInLine([{ queue: 'a', seenAtMs: 3_600_000 }], 'b', 0)).toBe(true);
  });
});

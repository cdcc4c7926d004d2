import { expect, it } from 'vitest';
import { ClaimCursors, type ClaimPosition } from './claim-cursors.js';

/** A queue in which a scan from the start takes 10 ms. */
function bloatedQueue(gone: number) {
  let nowMs = 0;
  const looks: string[] = [];
  const waiting: ClaimPosition[] = [];
  const cursors = new ClaimCursors({ countDeadTuples: async () => gone, nowMs: () => nowMs });
  const take = (limit: number) =>
    cursors.take('a', limit, async (from) => {
      const isStart = from.priority < 0;
      nowMs += isStart ? 10 : 1;
      looks.push(isStart ? 'start' : 'on');
      const found = waiting.filter(({ priority, number }) => priority > from.priority || number >= from.number);
      found.sort((one, other) => one.number - other.number);
      for (const position of found.slice(0, limit)) waiting.splice(waiting.indexOf(position), 1);
      return found.slice(0, limit);
    });
  const add = (...numbers: number[]) =>
    waiting.push(...numbers.map((number) => ({ priority: 1, rank_ms: number, number })));
  return {
    add,
    looks,
    take,
    pass(ms: number) {
      nowMs += ms;
    },
  };
}

it('scans from the start while there are few dead tuples', async () => {
  const queue = bloatedQueue(100);
  queue.add(1, 2, 3, 4);
  for (let claim = 0; claim < 4; claim++) await queue.take(1);
  expect(queue.looks).toEqual(['start', 'start', 'start', 'start']);
});

it("resumes at the previous claim's first job, and periodically scans from the start", async () => {
  const queue = bloatedQueue(1_000_000);
  queue.add(11, 12, 13, 14, 15, 16);
  // The first claim counts the dead tuples, and the second records a cursor.
  await queue.take(1);
  await queue.take(1);
  queue.add(1);
  queue.looks.length = 0;
  expect((await queue.take(1))[0]?.number).toBe(13);
  expect(queue.looks).toEqual(['on']);
  queue.pass(200);
  expect((await queue.take(1))[0]?.number).toBe(1);
  expect(queue.looks).toEqual(['on', 'start']);
});

it('finds the remaining jobs on either side of the cursor', async () => {
  const queue = bloatedQueue(1_000_000);
  queue.add(11, 12, 13);
  await queue.take(1);
  await queue.take(1);
  queue.add(1, 2);
  expect((await queue.take(5)).map(({ number }) => number)).toEqual([13]);
  expect((await queue.take(5)).map(({ number }) => number)).toEqual([1, 2]);
  queue.add(14);
  await queue.take(1);
  queue.add(3);
  expect((await queue.take(1)).map(({ number }) => number)).toEqual([3]);
});

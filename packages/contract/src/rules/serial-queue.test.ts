import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { SerialQueue } from './serial-queue.js';

it('runs the tasks of one key in order, even after a failure, and those of other keys beside them', async () => {
  const queue = new SerialQueue();
  const events = [];
  const task = (name) => async () => {
    events.push(`start ${name}`);
    await setImmediate();
    events.push(`end ${name}`);
    if (name === 'a') throw new Error('Failed.');
    return name;
  };
  const results = Promise.allSettled([queue.take(task('a')), queue.take(task('b')), queue.take(task('c'), 'other')]);
  expect(events).toEqual(['start a', 'start c']);
  expect(await results).toMatchObject([{ status: 'rejected' }, { value: 'b' }, { value: 'c' }]);
  expect(events.filter((event) => !event.endsWith('c'))).toEqual(['start a', 'end a', 'start b', 'end b']);
});

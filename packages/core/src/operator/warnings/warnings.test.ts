import { backgroundTasksOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { Operator } from '../start-operator.js';

it('shows a new problem within seconds, although the previous check was slow', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const { warnings } = new Operator({ store, clock, warn: expect.unreachable });
  const metrics = await store.metrics();
  vi.spyOn(store, 'metrics').mockImplementationOnce(() => clock.advance(3000).then(() => metrics));
  expect((await warnings.list()).items).toEqual([]);

  const tasks = backgroundTasksOf(store);
  tasks.logger = { log() {}, error() {} };
  const task = tasks.create('retention');
  for (let run = 0; run < 3; run++) task.failed(new Error('Down'));
  await clock.advance(5000);
  expect((await warnings.list()).items).toMatchObject([{ kind: 'failingTask' }]);
});

import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { stepFixture } from '../../../test/steps/step-fixture.js';
import { Operator } from '../start-operator.js';

/** The completed jobs are the newest, so a plan of all jobs names only those. */
async function withWaitingAndCompletedJobs() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const add = async (queue: string, length: number, delayMs = 0) =>
    (await store.enqueue(Array(length).fill({ queue, name: 'send', payload: '{}', delayMs }))).map(({ id }) => id);
  const [mail, print] = [await add('mail', 1, 60_000), await add('print', 2, 60_000)];
  const completed = [...(await add('mail', 6)), ...(await add('sms', 6))];
  await store.ack(await store.claim({ queues: ['mail', 'sms'], limit: 12, leaseMs: 60_000, worker: 'w' }));
  const { bulk } = new Operator({ store, clock, warn: expect.fail }).actions;
  const preview = async (kind, selection) => (await bulk.plan({ act: { kind }, selection })).summary;
  return { add, mail, print, completed, preview };
}

it('previews only the waiting jobs of a queue that is drained', async () => {
  const { add, mail, preview } = await withWaitingAndCompletedJobs();
  const ready = await add('mail', 1);
  expect(await preview('drain', { filter: { queue: 'mail' } })).toMatchObject({
    eligible: 2,
    queues: [{ queue: 'mail', count: 2 }],
    samples: [...ready, ...mail],
  });
});

it.each(['filter', 'ids'])('counts and names only the eligible jobs of a selection by %s', async (form) => {
  const { mail, print, completed, preview } = await withWaitingAndCompletedJobs();
  const selection = form === 'ids' ? { ids: [...completed, ...mail, ...print] } : { filter: { name: 'send' } };
  const { queues, samples, matched } = await preview('cancel', selection);
  expect(queues).toEqual([
    { queue: 'print', count: 2 },
    { queue: 'mail', count: 1 },
  ]);
  expect(samples.toSorted()).toEqual([...mail, ...print].sort());
  expect(matched.value).toBe(15);
  expect(await preview('redrive', selection)).toMatchObject({ eligible: 0, queues: [], samples: [] });
});

it('does not name a job that waits in a step as one that would run now', async () => {
  const f = stepFixture(({ sleep }) => sleep('rest', 60_000));
  const { id } = await f.queue.enqueue('main', null, { delayMs: 60_000 });
  await f.start();
  const { bulk } = new Operator({ store: f.store, clock: f.clock, warn: expect.fail }).actions;
  const { summary } = await bulk.plan({ act: { kind: 'runNow' }, selection: { filter: { queue: 'work' } } });
  expect([summary.states.scheduled, summary.samples]).toEqual([2, [id]]);
});

import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { stepFixture } from '../../../test/steps/step-fixture.js';
import { Operator } from '../start-operator.js';
import { RUNS_QUEUE } from './bulk-operations.js';

const ADA = { actor: 'ada', role: 'admin' } as const;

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
  return { store, clock, add, mail, print, completed, preview };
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
  expect(summary).toMatchObject({ eligible: 1, ineligible: { step: 1 }, samples: [id] });
});

/** Has 1,500 scheduled jobs, of which the oldest 100 and the newest 100 expire. Reading a page takes a second. */
async function withSlowPages() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const job = { queue: 'mail', name: 'send', payload: '{}', delayMs: 3_600_000 };
  const expiring = Array(100).fill({ ...job, expiresInMs: 7_200_000 });
  for (const jobs of [expiring, Array(650).fill(job), Array(650).fill(job), expiring]) await store.enqueue(jobs);
  const browse = store.browse.bind(store);
  const pages = vi.spyOn(store, 'browse').mockImplementation((filter, page) => {
    clock.stall(1000);
    return browse(filter, page);
  });
  const operator = new Operator({ store, clock, warn: expect.fail });
  onTestFinished(() => operator.bulkRunner.stop());
  return { store, clock, pages, operator, bulk: operator.actions.bulk };
}

it('stops checking jobs after a few seconds, and the operation still gives the reason for each skipped one', async () => {
  const { clock, pages, operator, bulk } = await withSlowPages();
  const act = { kind: 'reschedule', runAtMs: clock.now() + 86_400_000 } as const;
  const { plan, summary } = await bulk.plan({ act, selection: { filter: {} } });
  expect(summary).toMatchObject({ eligible: 1400, unchecked: 500, ineligible: { expiry: 100 } });
  pages.mockRestore();
  const { id } = await bulk.start(plan, ADA, { ratePerSecond: 10_000, undoWindowMs: 0 });
  const progress = () => clock.advance(200).then(() => operator.bulkOperations.get(id));
  await expect.poll(progress).toMatchObject({ status: 'done', done: 1300 });
  expect((await progress()).skipped).toEqual({ expiry: 200 });
});

it('counts the jobs that are already in a queue exactly, however many it can read', async () => {
  const { bulk } = await withSlowPages();
  const { summary } = await bulk.plan({ act: { kind: 'transfer', queue: 'mail' }, selection: { filter: {} } });
  expect(summary).toMatchObject({ eligible: 0, ineligible: { sameQueue: 1500 }, queues: [], samples: [] });
  expect(summary).not.toHaveProperty('unchecked');
});

it('subtracts only the excluded jobs that match', async () => {
  const { mail, print, completed, preview } = await withWaitingAndCompletedJobs();
  const except = [print[0], print[0], mail[0], completed[0], 'unknown', print[0]!.slice(0, 3)];
  expect(await preview('cancel', { filter: { queue: 'print' }, except })).toMatchObject({
    ...{ matched: { value: 1 }, eligible: 1 },
    ...{ queues: [{ queue: 'print', count: 1 }], samples: [print[1]] },
  });
  expect(await preview('cancel', { filter: { id: print[1] }, except })).toMatchObject({ eligible: 1 });
});

it('hides an operation with excluded jobs from release 0.5.0, which would change them', async () => {
  const { store, clock, print } = await withWaitingAndCompletedJobs();
  const operator = new Operator({ store, clock, warn: expect.fail });
  await operator.bulkRunner.stop();
  const { bulk } = operator.actions;
  const { plan } = await bulk.plan({ act: { kind: 'cancel' }, selection: { filter: {}, except: print } });
  await bulk.start(plan, ADA, { undoWindowMs: 0 });
  const { rows } = await store.browse({ queue: RUNS_QUEUE }, { limit: 10 });
  expect(rows.map(({ name }) => name)).toEqual(['runSubset']);
  for (const suffix of ['', '.extended', '.timed', '.retries'])
    expect((await store.entries({ namespace: `holdfast.operations${suffix}`, prefix: '', limit: 1 })).entries).toEqual(
      [],
    );
});

import { STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { richCodec } from '../codecs/rich-codec.js';
import { Queue } from '../producer/queue.js';
import { startWorker } from '../start-worker.js';

describe('the results of a spawn', () => {
  const TOTALS = new Map([['total', 5]]);

  /** The parent's queue has the default codec, and that of invoices has `richCodec`. */
  function setUp(first: string[], later: string[]) {
    const f = stepFixture(async ({ spawn, sleep }, { name }) => {
      if (name !== 'main') return ['plain'];
      const outcomes = await spawn(
        'pay',
        (f.replays++ ? later : first).map((one) => queues[one].draft('child', 1)),
      );
      seen.push(outcomes.map(({ result }) => result));
      await sleep('rest', 10_000);
    });
    const { store, clock } = Object.assign(f, { replays: 0 });
    const queues = { work: f.queue, invoices: new Queue('invoices', { store, codec: richCodec }) };
    const seen: unknown[] = [];
    const worker = startWorker({ store, clock, queue: 'invoices', codec: richCodec, handler: () => TOTALS });
    onTestFinished(() => worker.close());
    return { ...f, seen };
  }

  it.each([
    { first: ['invoices'], later: [] },
    { first: ['invoices', 'invoices'], later: ['invoices'] },
    { first: ['invoices'], later: ['work'] },
    { first: ['work'], later: ['invoices'] },
    { first: ['work', 'invoices'], later: ['invoices', 'work'] },
  ])('from $first keep their codecs if a replay passes $later', async ({ first, later }) => {
    const { start, advance, queue, seen } = setUp(first, later);
    const id = await start();
    await advance(20_000);
    const results = first.map((one) => (one === 'invoices' ? TOTALS : ['plain']));
    expect(seen).toEqual([results, results]);
    const [spawn] = await queue.steps(id);
    expect(spawn.outcomes.map(({ result }) => result)).toEqual(results);
    expect(spawn).not.toHaveProperty('queues');
  });

  it('follow the drafts in a record of release 0.2.0', async () => {
    const { start, advance, store, seen } = setUp(['invoices'], ['invoices']);
    const [namespace, key] = [STEPS_NAMESPACE, stepKeys.head(await start())];
    await advance(5000);
    const [{ value }] = (await store.entries({ namespace, keys: [key] })).entries;
    expect(value).toContain('"queues":["invoices"]');
    await store.commit({ writes: [{ namespace, key, value: value.replace('"queues":["invoices"]', '"other":1') }] });
    await advance(20_000);
    expect(seen).toEqual([[TOTALS], [TOTALS]]);
  });
});

describe('a step that a deployment adds', () => {
  function setUp() {
    const ship = vi.fn().mockImplementationOnce(fail);
    const delivery =
      ({ before, after }: { before?: Script; after?: Script } = {}): Script =>
      async (step, job, context) => {
        if (job.name === 'parcel') return step.run('ship', ship);
        await before?.(step, job, context);
        const [{ state }] = await step.spawn('parcels', [f.queue.draft('parcel', null, { delayMs: 1000 })]);
        await after?.(step, job, context);
        if (state !== 'completed') fail();
      };
    const f = stepFixture(delivery());
    const deploy = (steps) => Object.assign(f, { script: delivery(steps) });
    return { ...f, deploy };
  }

  const check: Script = ({ run }) => run('check', () => run('inner', () => true));

  it.each([
    ['after the job has died', 10_000, 0],
    ['while the spawn waits', 0, 10_000],
  ])('before a spawn, %s, does not block its retry', async (_, beforeMs, afterMs) => {
    const { start, advance, queue, deploy } = setUp();
    const id = await start();
    await advance(beforeMs);
    deploy({ before: check });
    await advance(afterMs);
    expect(await queue.counts()).toMatchObject({ dead: 2 });
    const outcome = await queue.redrive('allDead');
    expect(outcome).toEqual({ matched: 2, done: 2, skipped: {} });
    await advance(10_000);
    expect(await queue.counts()).toMatchObject({ completed: 2 });
    expect(await queue.steps(id)).not.toContainEqual(expect.objectContaining({ precedes: expect.anything() }));
  });

  it('before a spawn does not block its retry after failing once itself', async () => {
    const { start, advance, redrive, queue, deploy } = setUp();
    const id = await start();
    await advance(10_000);
    const flaky = vi.fn().mockImplementationOnce(fail);
    deploy({ before: ({ run }) => run('check', flaky) });
    await redrive(id);
    await redrive(id);
    await advance(10_000);
    expect(await queue.counts()).toMatchObject({ completed: 2 });
  });

  it('after a spawn has acted on its outcomes, even if it is later moved before the spawn', async () => {
    const { start, advance, queue, deploy } = setUp();
    const id = await start();
    deploy({ after: check });
    await advance(10_000);
    deploy({ before: check });
    expect((await queue.redrive([id])).finalFailures?.sample).toEqual([{ jobId: id, step: 'parcels' }]);
    await advance(10_000);
    expect(await queue.counts()).toMatchObject({ dead: 2 });
  });
});

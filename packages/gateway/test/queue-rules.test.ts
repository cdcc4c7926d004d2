/** Every way to write, end or retry a job, each in one table. This is the only package that can reach all of them. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { storeView } from '@holdfast/contract/internal';
import { Flows, Limits, openLogStore, Queue, richCodec, startWorker } from '@holdfast/core';
import { publishRules } from '@holdfast/core/internal';
import { exportJobs, Operator } from '@holdfast/core/internal/operator';
import { describe, expect, test, vi } from 'vitest';
import { Client, put } from './beanstalk/client.js';
import { openStore, STORE_KINDS, serve } from './harness.js';
import { credentials, serveSqs } from './sqs/sqs-harness.js';

const ADMIN = { actor: 'ada', role: 'admin' };
const VALUE = { account: 'DE-4711' };
const TEXT = JSON.stringify(VALUE);
const sealed = {
  encode: (value) => `sealed:${Buffer.from(JSON.stringify(value)).toString('hex')}`,
  decode: (text) => JSON.parse(Buffer.from(text.slice(7), 'hex').toString()),
};

const actionsOn = (store) => new Operator({ store, warn() {} }).actions;
const writePlain = (store) => actionsOn(store).enqueue.encoded({ queue: 'q', name: 'x', payload: TEXT }, ADMIN);
const fileOf =
  (...lines) =>
  () => [Buffer.from(lines.map((line) => JSON.stringify(line)).join('\n'))];
const reaches = (store, id, state) => vi.waitFor(async () => expect(await store.job(id)).toMatchObject({ state }));

function work(context, options) {
  const worker = startWorker({ queue: 'q', concurrency: 5, graceMs: 0, ...options });
  context.onTestFinished(() => worker.close());
  return worker;
}

async function sharedLog(context) {
  const directory = await mkdtemp(join(tmpdir(), 'holdfast-rules-'));
  context.onTestFinished(() => rm(directory, { recursive: true }));
  return async () => {
    const store = await openLogStore({ directory, shared: true });
    context.onTestFinished(() => store.close());
    return store;
  };
}

async function beanstalk(context, store) {
  const client = new Client((await serve(context, { store })).beanstalkPort);
  context.onTestFinished(() => void client.socket.destroy());
  await client.pipeline('use q', 'watch q');
  return client;
}

describe.for(
  Object.entries({
    'holdfast enqueue': ({ store }) => writePlain(store),
    'an edited clone': ({ store, id }) => actionsOn(store).job.clone({ id, payload: TEXT }, ADMIN),
    'holdfast send': ({ store, id }) =>
      actionsOn(store).message.send(id, { name: 'm', payload: TEXT, assumeDefaultCodec: true }, ADMIN),
    async 'an import'({ store }) {
      const { errors } = await actionsOn(store).enqueue.import(
        fileOf({ queue: 'q', name: 'x', payload: VALUE }),
        {},
        ADMIN,
      );
      if (errors.length > 0) throw new Error(errors[0].message);
    },
    'an SQS client': async ({ store, context }) => (await serveSqs(context, { store })).queue('q').send(TEXT),
    async 'a beanstalkd client'({ store, context }) {
      if ((await (await beanstalk(context, store)).send(put(TEXT))) === 'BAD_FORMAT') throw new Error('custom codec');
    },
    async 'a spawn without a Queue'({ store, context }) {
      const parents = new Queue('parents', { store });
      const handler = (_, { step }) => step.spawn('s', [{ queue: 'q', name: 'x', payload: VALUE }]);
      work(context, { store, queue: 'parents', handler });
      expect(await parents.waitFor((await parents.enqueue('x', null)).id)).toMatchObject([{ result: VALUE }]);
    },
  }),
)('%s', ([, write]) => {
  async function application(context, codec) {
    const open = await sharedLog(context);
    const [store, defaults, received] = [await open(), { maxAttempts: 3 }, []];
    await publishRules(store, 'q', { codec, defaults });
    work(context, {
      store,
      codec,
      async handler({ payload, maxAttempts }, { step }) {
        const value = payload ?? (await step.receive('r', { messages: ['m'], timeoutMs: 60_000 })).payload;
        received.push({ value, maxAttempts });
        return value;
      },
    });
    const { id } = await new Queue('q', { store, codec, defaults }).enqueue('x', null);
    await reaches(store, id, 'scheduled');
    return { store, open, id, received, context, codec };
  }

  test("uses the custom codec of its own process, and the queue's defaults", async (context) => {
    const app = await application(context, sealed);
    await write(app);
    await expect.poll(() => app.received).toEqual([{ value: VALUE, maxAttempts: 3 }]);
  });

  test('uses the built-in codec of another process', async (context) => {
    const app = await application(context, richCodec);
    await write({ ...app, store: await app.open() });
    await expect.poll(() => app.received).toEqual([{ value: VALUE, maxAttempts: 3 }]);
    for (const { id } of (await app.store.browse({ queue: 'q' }, { limit: 5 })).rows) {
      expect((await app.store.job(id)).meta).toMatchObject({ codec: 'rich' });
    }
  });

  test('writes nothing for the custom codec of another process', async (context) => {
    const app = await application(context, sealed);
    await expect(write({ ...app, store: await app.open() })).rejects.toThrow('custom codec');
    expect((await app.store.browse({ queue: 'q' }, { limit: 5 })).rows).toMatchObject([{ state: 'scheduled' }]);
  });
});

test('another process knows the codec of a queue before its first worker starts', async (context) => {
  const open = await sharedLog(context);
  const [store, other] = [await open(), await open()];
  await new Queue('q', { store, codec: sealed }).enqueue('x', VALUE);
  await expect(writePlain(other)).rejects.toThrow('custom codec');
  // A script that uses the queue with another codec does not replace it.
  await new Queue('q', { store: await open(), codec: richCodec }).enqueue('x', VALUE);
  await expect(writePlain(other)).rejects.toThrow('custom codec');
  expect(await other.queues(['q'])).toMatchObject([{ counts: { ready: 2 } }]);
});

describe("a producer's codec", () => {
  test('is published with the next job after a failure', async (context) => {
    const open = await sharedLog(context);
    const own = await open();
    const commit = vi.fn((change) => own.commit(change)).mockRejectedValueOnce(new Error('Unavailable.'));
    const queue = new Queue('q', { store: storeView(own, { commit }), codec: sealed });
    for (const name of ['first', 'second']) await queue.enqueue(name, VALUE);
    await expect(writePlain(await open())).rejects.toThrow('custom codec');
  });

  test('does not block a transaction that holds the last connection', async (context) => {
    const store = storeView(await openStore(context), {
      commit: () => new Promise(() => {}),
      enqueue: async () => [{ outcome: 'created' }],
    });
    const queue = new Queue('q', { store, codec: sealed });
    expect(await queue.enqueue('x', VALUE, { transaction: {} })).toEqual({ outcome: 'created' });
  });
});

test('results cross codecs in a flow, but jobs cannot move between them', async (context) => {
  const store = await openStore(context);
  const [first, second] = [new Queue('first', { store, codec: sealed }), new Queue('q', { store })];
  work(context, { store, queue: 'first', codec: sealed, handler: () => VALUE });
  work(context, { store, handler: async (_, { dependencies }) => (await dependencies()).a.result });
  const { jobs } = await new Flows({ store }).enqueue({
    a: first.draft('x', null),
    b: second.draft('x', null, { after: ['a'] }),
  });
  expect(await second.waitFor(jobs.b)).toEqual(VALUE);
  await first.enqueue('x', null, { delayMs: 60_000 });
  await expect(first.transfer('allScheduled', 'q')).rejects.toThrow('different codecs');
});

describe.for(process.env.HOLDFAST_TEST_FULL ? STORE_KINDS : ['log'])('on the %s store', (kind) => {
  const receive = async (context, store, VisibilityTimeout) => {
    const { sqs, queue, deaths } = await serveSqs(context, { store });
    const [{ ReceiptHandle }] = await queue('q').receive({ VisibilityTimeout });
    return { sqs, deaths, receipt: { QueueUrl: queue('q').QueueUrl, ReceiptHandle } };
  };
  const reserve = async (context, store) => {
    const client = await beanstalk(context, store);
    return { client, number: (await client.send('reserve')).split(' ')[1] };
  };

  test.concurrent.for(
    [
      [
        'a late SQS delete',
        'completed',
        async (context, store, id) => {
          const { sqs, receipt } = await receive(context, store, 1);
          await reaches(store, id, 'ready');
          await sqs.deleteMessage(receipt);
        },
      ],
      [
        'a late beanstalkd delete',
        'completed',
        async (context, store, id) => {
          const { client, number } = await reserve(context, store);
          await reaches(store, id, 'ready');
          await client.send(`delete ${number}`);
        },
      ],
      [
        'a returned message',
        'dead',
        async (context, store) => {
          const { sqs, deaths, receipt } = await receive(context, store, 60);
          await sqs.changeMessageVisibility({ ...receipt, VisibilityTimeout: 0 });
          expect(deaths).toEqual([expect.stringContaining('MessageReturned')]);
        },
      ],
      [
        'a buried job',
        'dead',
        async (context, store) => {
          const { client, number } = await reserve(context, store);
          await client.send(`bury ${number} 0`);
        },
      ],
    ].map(([name, state, end]) => ({ name, state, end })),
  )('$name ends its job as $state', async ({ state, end }, context) => {
    const store = await openStore(context, kind);
    const queue = new Queue('q', {
      store,
      defaults: { timeoutMs: state === 'dead' ? 60_000 : 1000, maxAttempts: state === 'dead' ? 1 : 2 },
    });
    const { id } = await queue.enqueue('x', VALUE, { dedupe: { key: 'k', until: 'deleted' } });
    await end(context, store, id);
    expect(await queue.jobByKey('k')).toMatchObject({ id, state });
    if (state === 'dead')
      expect((await queue.job(id)).attemptLog[0].error).toMatchObject({
        origin: 'client',
        endedBy: expect.any(String),
      });
    const deaths = [];
    work(context, { store, handler() {} }).on('dead', ({ job }) => deaths.push(job.payload));
    await vi.waitFor(() => expect(deaths).toEqual(state === 'dead' ? [VALUE] : []));
  });

  const deleteAfter = (interrupt) => async (context, store) => {
    const gateway = await serve(context, { store });
    const client = new Client(gateway.beanstalkPort);
    const [, reserved] = await client.pipeline('watch q', 'reserve');
    await interrupt({ client, gateway });
    return async () => (await beanstalk(context, store)).send(`delete ${reserved.split(' ')[1]}`);
  };

  test.concurrent.for(
    Object.entries({
      async 'a visibility timeout of 0'(context, store) {
        const { sqs, receipt } = await receive(context, store, 0);
        return () => sqs.deleteMessage(receipt);
      },
      'a disconnect': deleteAfter(({ client }) => client.socket.destroy()),
      'a shutdown': deleteAfter(({ gateway }) => gateway.close()),
    }),
  )('a delete after %s keeps a runOnceMore', async ([, interrupt], context) => {
    const store = await openStore(context, kind);
    const enqueue = () =>
      new Queue('q', { store }).enqueue('x', 1, { dedupe: { key: 'k', onConflict: 'runOnceMore' } });
    const { id } = await enqueue();
    const deleteLate = await interrupt(context, store);
    await reaches(store, id, 'ready');
    const next = await enqueue();
    await deleteLate();
    await reaches(store, id, 'completed');
    await reaches(store, next.id, 'ready');
  });

  test.for(
    Object.entries({
      'Queue.redrive': ({ queue }) => queue.redrive('allDead'),
      'Retry all': ({ store }) => actionsOn(store).selection.redrive({ allDead: {} }, ADMIN),
      'a kick': async ({ context, store }) => (await beanstalk(context, store)).send('kick 10'),
    }),
  )('%s runs neither a cancelled flow nor a superseded job', async ([, retry], context) => {
    const store = await openStore(context, kind);
    const [queue, flows] = [new Queue('q', { store, defaults: { maxAttempts: 1 } }), new Flows({ store })];
    work(context, { store, handler: () => Promise.reject(new Error('down')) }).on('dead', () => {});
    const { id, jobs } = await flows.enqueue({
      charge: queue.draft('charge', null),
      ship: queue.draft('ship', null, { after: ['charge'] }),
    });
    await reaches(store, jobs.ship, 'dead');
    for (const name of ['old', 'new']) {
      await reaches(
        store,
        (await queue.enqueue(name, null, { dedupe: { key: 'k', onConflict: 'debounce' } })).id,
        'dead',
      );
    }
    await queue.pause();
    await flows.cancel(id);
    await retry({ queue, store, context });
    await reaches(store, jobs.ship, 'cancelled');
    expect((await store.browse({ state: 'ready' }, { limit: 5 })).rows).toMatchObject([{ name: 'new' }]);
  });

  test('an overdue debounced job keeps the place of its first call in an ordered group', async (context) => {
    const store = await openStore(context, kind);
    await new Limits(store).declare({ queues: { q: { groups: { ordered: true } } } });
    const queue = new Queue('q', { store });
    const save = () =>
      queue.enqueue('save', null, {
        group: 'g',
        delayMs: 10,
        dedupe: { key: 'k', onConflict: 'debounce', delayMsMax: 10 },
      });
    await save();
    await queue.enqueue('edit', null, { group: 'g' });
    await sleep(20).then(save);
    expect(await store.claim({ queues: ['q'], limit: 1, waitMs: 10_000, leaseMs: 1000, worker: 'w' })).toMatchObject([
      { name: 'save' },
    ]);
  });

  test('a debounced job that holds its ordered group can be retried before its successor', async (context) => {
    const store = await openStore(context, kind);
    await new Limits(store).declare({ queues: { q: { groups: { ordered: true } } } });
    const queue = new Queue('q', { store });
    const save = () => queue.enqueue('save', null, { group: 'g', dedupe: { key: 'k', onConflict: 'debounce' } });
    const { id } = await save();
    await store.endJobs({ ids: [id] }, { state: 'dead', errors: { [id]: { class: 'Error', message: 'down' } } }, ADMIN);
    await save();
    expect(await queue.redrive('allDead')).toMatchObject({ done: 1 });
  });

  test('a watch follows a job that is moved', async (context) => {
    const store = await openStore(context, kind);
    const queue = new Queue('slow', { store });
    const { id } = await queue.enqueue('x', null);
    work(context, { store, handler: () => 7 });
    const updates = [];
    for await (const update of queue.watch(id)) if (updates.push(update) === 1) await queue.transfer([id], 'q');
    expect(updates.at(-1)).toEqual({ state: 'completed', result: 7 });
  });

  test('an import restores dedupe keys, and is not repeated once they are free', async (context) => {
    const [source, store] = [await openStore(context), await openStore(context, kind)];
    const jobs = [{ key: 'a' }, { key: 'b', until: 'deleted' }].map((dedupe) => ({ name: 'x', payload: 1, dedupe }));
    await new Queue('q', { store: source }).enqueueMany(jobs);
    const exported = async (from) =>
      (await Array.fromAsync(await exportJobs(from, { queue: 'q' }, { format: 'jsonl' }))).map((line) =>
        JSON.parse(line),
      );
    const file = fileOf(...(await exported(source)));
    await actionsOn(store).enqueue.import(file, {}, ADMIN);
    expect((await exported(store)).map(({ dedupe }) => dedupe)).toEqual(jobs.map(({ dedupe }) => dedupe));
    expect(await store.remove({ all: { queue: 'q', state: 'ready' } }, ADMIN)).toMatchObject({ done: 2 });
    expect(await actionsOn(store).enqueue.import(file, {}, ADMIN)).toMatchObject({ created: 0, duplicates: 2 });
  });
});

test('an import warns of overtaking and of near misses within its file', async (context) => {
  const job = { queue: 'mail', name: 'send', payload: 1, group: 'g' };
  const file = fileOf({ ...job, hasSteps: true }, job, { ...job, queue: 'Mail' });
  const { warnings } = await actionsOn(await openStore(context)).enqueue.import(file, { preview: true }, ADMIN);
  expect(warnings).toEqual([
    expect.stringContaining('Line 2 overtakes'),
    expect.stringContaining('Did you mean "mail"'),
  ]);
});

test('a manual run leaves the overlap guard of its schedule on', async (context) => {
  const store = await openStore(context);
  const queue = new Queue('q', { store });
  await queue.schedule('s', { everyMs: 1000, overlap: 'skip' });
  const slow = await queue.runScheduleNow('s');
  await queue.cancel([(await queue.runScheduleNow('s')).id]);
  work(context, { store, queue: 'other', handler() {} });
  await expect.poll(async () => (await queue.getSchedule('s')).outcomes[0]).toMatchObject({ previousJobId: slow.id });
});

test('a closing worker waits for its dead listener', async (context) => {
  const store = await openStore(context);
  const [entered, ended] = [vi.fn(), vi.fn()];
  const worker = work(context, { store, handler: () => Promise.reject(new Error('down')) });
  worker.on('dead', () => sleep(300, entered()).then(ended));
  await new Queue('q', { store }).enqueue('x', null, { maxAttempts: 1 });
  await vi.waitFor(() => expect(entered).toHaveBeenCalled());
  await worker.close({ graceMs: 10_000 });
  expect(ended).toHaveBeenCalled();
});

test("a worker backs off from a client's message", async (context) => {
  const store = await openStore(context);
  const { MessageId } = await (await (await serveSqs(context, { store })).create('q')).send('{}');
  work(context, { store, handler: () => Promise.reject(new Error('down')) });
  await vi.waitFor(async () => {
    const { runAtMs, updatedAtMs } = await store.job(MessageId);
    expect(runAtMs - updatedAtMs).toBeGreaterThanOrEqual(1000);
  });
});

test('a gateway trims its credentials, and applies visibilityTimeoutMs or warns', async (context) => {
  const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  context.onTestFinished(() => warning.mockRestore());
  const sqs = { port: 0, credentials: { ...credentials, secretAccessKey: `${credentials.secretAccessKey}\n` } };
  const queues = { set: { visibilityTimeoutMs: 1_800_000 }, unset: {} };
  const { queue } = await serveSqs(context, { store: await openStore(context) }, { sqs, queues });
  expect(await queue('set').attributes()).toMatchObject({ VisibilityTimeout: '1800' });
  await expect.poll(() => warning.mock.calls.map(([line]) => line)).toEqual([expect.stringContaining('unset')]);
});

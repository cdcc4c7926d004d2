import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, type TestContext } from 'vitest';
import { openStore, STORE_KINDS } from '../harness.js';
import { credentials, eventually, expectConsumerCompletes100, serveSqs, UNSIGNED } from './sqs-harness.js';

type Fixture = Awaited<ReturnType<typeof serveSqs>> & { faults: FaultInjector; context: TestContext };

const ONE_ID = { MessageGroupId: 'a', MessageDeduplicationId: 'same' };

/** Each case has its own queue, so that they can share a store. */
const CASES: Record<string, (fixture: Fixture) => Promise<void>> = {
  async 'an older receipt completes a message that another client has'({ create }) {
    const queue = await create('slow');
    await queue.send('a');
    const [first] = await queue.receive({ VisibilityTimeout: 1 });
    const [second] = await queue.receive({ WaitTimeSeconds: 20 });
    expect(second?.Attributes?.ApproximateReceiveCount).toBe('2');
    for (const message of [first, second]) {
      await queue.delete(message);
      expect(await queue.counts()).toMatchObject({ leased: 0, completed: 1 });
    }
  },

  async 'an older receipt completes a message that waits'({ create }) {
    const queue = await create('late', { VisibilityTimeout: '0' });
    await queue.send('a');
    const [first] = [...(await queue.receive()), ...(await queue.receive())];
    await queue.delete(first);
    expect(await queue.counts()).toMatchObject({ ready: 0, completed: 1 });
  },

  async 'a FIFO message needs its latest receipt, and then frees its group'({ create }) {
    const queue = await create('late.fifo', { VisibilityTimeout: '0' });
    await queue.send('a', ONE_ID);
    const [first, second] = [...(await queue.receive()), ...(await queue.receive())];
    await queue.send('b', { ...ONE_ID, MessageDeduplicationId: 'next' });
    await queue.delete(first);
    expect(await queue.counts()).toMatchObject({ completed: 0 });
    await queue.delete(second);
    expect(await queue.receive()).toMatchObject([{ Body: 'b' }]);
  },

  async "a receipt does not undo an operator's retry"({ create, faults }) {
    const queue = await create('retried', { RedrivePolicy: '{"maxReceiveCount":1}' });
    const { MessageId } = await queue.send('a');
    const [first] = await queue.receive({ VisibilityTimeout: 0 });
    await faults.inner.redrive({ ids: [MessageId!] }, { actor: 'ada' });
    await queue.receive({ WaitTimeSeconds: 20 });
    await queue.delete(first);
    expect(await queue.counts()).toMatchObject({ leased: 1 });
  },

  async 'a receipt does not complete the replacement of its job'({ create, faults }) {
    const queue = await create('replaced');
    const job = { queue: 'replaced', name: 'n', dedupe: { key: 'k', onConflict: 'debounce' } } as const;
    await faults.inner.enqueue([{ ...job, payload: 'old' }]);
    const [first] = await queue.receive({ VisibilityTimeout: 1 });
    await eventually(async () => expect(await queue.counts()).toMatchObject({ leased: 0 }));
    await faults.inner.enqueue([{ ...job, payload: 'new' }]);
    expect(await queue.receive({ WaitTimeSeconds: 20 })).toMatchObject([{ MessageId: first?.MessageId, Body: 'new' }]);
    await queue.delete(first);
    expect(await queue.counts()).toMatchObject({ leased: 1 });
  },

  async "maxReceiveCount applies to stored messages and to the application's jobs"({ create, sqs, faults }) {
    const queue = await create('policy', { VisibilityTimeout: '0' });
    await queue.send('stored');
    await sqs.setQueueAttributes({ ...queue, Attributes: { RedrivePolicy: '{"maxReceiveCount":2}' } });
    await faults.inner.enqueue([{ queue: 'policy', name: 'n', payload: 'enqueued' }]);
    const received = [];
    for (let count = 0; count < 4; count++) received.push(...(await queue.receive({ MaxNumberOfMessages: 1 })));
    expect(received.map(({ Body }) => Body).sort()).toEqual(['enqueued', 'enqueued', 'stored', 'stored']);
    await queue.send('behind them');
    expect(await queue.receive({ MaxNumberOfMessages: 1 })).toMatchObject([{ Body: 'behind them' }]);
    expect(await queue.counts()).toMatchObject({ dead: 2 });
    expect((await faults.inner.job(received[0]!.MessageId!))?.lastError?.class).toBe('MaxReceiveCountExceeded');
    await queue.delete(received[0]);
    expect(await queue.counts()).toMatchObject({ dead: 1, completed: 1 });
  },

  async 'a message is dead after maxReceiveCount'({ create, sqs }) {
    const queue = await create('dying', { RedrivePolicy: '{"maxReceiveCount":"2"}', VisibilityTimeout: '600' });
    await queue.send('a');
    for (const VisibilityTimeout of [0, 1]) {
      const [message] = await queue.receive();
      await sqs.changeMessageVisibility({ ...queue, ReceiptHandle: message?.ReceiptHandle, VisibilityTimeout });
    }
    await eventually(async () => expect(await queue.counts()).toMatchObject({ dead: 1 }));
    expect(await queue.receive()).toEqual([]);
  },

  async 'FIFO delivers one message of each group'({ create }) {
    const queue = await create('order.fifo', { FifoQueue: 'true', ContentBasedDeduplication: 'true' });
    for (const body of ['A1', 'A2', 'B1']) await queue.send(body, { MessageGroupId: body[0] });
    const heads = await queue.receive();
    expect(heads.map(({ Body }) => Body).sort()).toEqual(['A1', 'B1']);
    await queue.delete(heads.find(({ Body }) => Body === 'A1'));
    expect(await queue.receive()).toMatchObject([{ Body: 'A2' }]);
  },

  async 'deduplication ends with its window, even if the message still waits'({ create, sqs, faults }) {
    // These stores have their own clocks, so the window is shortened on its way to them.
    faults.override('enqueue', (enqueue, jobs) =>
      enqueue(
        jobs.map((job) =>
          job.queue === 'window.fifo'
            ? { ...job, dedupe: { ...job.dedupe!, windowMs: job.dedupe!.windowMs! / 300 } }
            : job,
        ),
      ),
    );
    const queue = await create('window.fifo');
    const Entries = ['a', 'b'].map((Id) => ({ Id, MessageBody: Id, ...ONE_ID }));
    const [first, duplicate] = (await sqs.sendMessageBatch({ ...queue, Entries })).Successful!;
    expect(duplicate).toMatchObject({ MessageId: first?.MessageId, SequenceNumber: expect.stringMatching(/^\d{20}$/) });
    await eventually(async () => expect((await queue.send('c', ONE_ID)).MessageId).not.toBe(first?.MessageId));
    expect(await queue.counts()).toMatchObject({ ready: 2 });
  },

  async 'an invalid entry fails alone, and a purge ends the others'({ create, sqs }) {
    const queue = await create('batch');
    const Entries = [0, 901, 900].map((DelaySeconds) => ({ Id: `d${DelaySeconds}`, MessageBody: 'a', DelaySeconds }));
    expect(await sqs.sendMessageBatch({ ...queue, Entries })).toMatchObject({
      Successful: [{ Id: 'd0' }, { Id: 'd900' }],
      Failed: [{ Id: 'd901', SenderFault: true, Code: 'InvalidParameterValue' }],
    });
    await queue.receive();
    expect(await queue.counts()).toMatchObject({ scheduled: 1, leased: 1 });
    await sqs.purgeQueue(queue);
    expect(await queue.counts()).toMatchObject({ scheduled: 0, leased: 0, cancelled: 1 });
  },

  async 'forged requests are rejected'({ create, client, post }) {
    const queue = await create('signed');
    function afterSigning(change: (request: { body: Uint8Array; headers: object }) => void) {
      const sqs = client();
      sqs.middlewareStack.add(
        (next) => (call) => {
          change(call.request as never);
          return next(call);
        },
        { step: 'deserialize' },
      );
      return sqs;
    }
    for (const [name, sqs] of [
      ['SignatureDoesNotMatch', client({ credentials: { ...credentials, secretAccessKey: 'wrong' } })],
      ['InvalidClientTokenId', client({ credentials: { ...credentials, accessKeyId: 'wrong' } })],
      ['RequestExpired', client({ systemClockOffset: -16 * 60_000 })],
      [
        'SignatureDoesNotMatch',
        afterSigning((request) =>
          Object.assign(request, { body: new TextDecoder().decode(request.body).replace('good', 'evil') }),
        ),
      ],
      ['AccessDenied', afterSigning(({ headers }) => Object.assign(headers, { origin: 'null' }))],
    ] as const) {
      await expect(sqs.sendMessage({ ...queue, MessageBody: 'good' })).rejects.toMatchObject({
        name,
        $metadata: { httpStatusCode: 403 },
      });
    }
    expect((await post('SendMessage', JSON.stringify({ ...queue, MessageBody: 'a' }))).status).toBe(403);
    expect(await queue.counts()).toBeUndefined();
  },

  async 'another gateway shares attributes and accepts handles'({ create, context, faults }) {
    const queue = await create('shared');
    await queue.send('a');
    const other = await serveSqs(context, { store: faults.inner });
    await other.queue('shared').delete((await queue.receive())[0]);
    expect(await queue.counts()).toMatchObject({ completed: 1 });
    await other.sqs.setQueueAttributes({ ...other.queue('shared'), Attributes: { DelaySeconds: '7' } });
    await eventually(async () => expect(await queue.attributes()).toMatchObject({ DelaySeconds: '7' }));
  },

  'sqs-consumer completes 100 jobs': expectConsumerCompletes100,
};

it.for(STORE_KINDS)('passes the acceptance cases on the %s store', { timeout: 90_000 }, async (kind, context) => {
  const faults = new FaultInjector(await openStore(context, kind));
  const fixture = { ...(await serveSqs(context, { store: faults.store })), faults, context };
  const runs = Object.entries(CASES).map(([name, run]) => run(fixture).catch((cause) => new Error(name, { cause })));
  for (const failure of await Promise.all(runs)) if (failure) throw failure;
  expect(fixture.errors).toEqual([]);
});

it('deduplicates for exactly five minutes', async (context) => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const queue = await (await serveSqs(context, { store, clock }, UNSIGNED)).create('a.fifo');
  for (const [ms, ready] of [
    [0, 1],
    [299_000, 1],
    [2000, 2],
  ] as const) {
    await clock.advance(ms);
    await queue.send('a', ONE_ID);
    expect(await queue.counts()).toMatchObject({ ready });
  }
  expect((await queue.delete((await queue.receive())[0])).$metadata.httpStatusCode).toBe(200);
});

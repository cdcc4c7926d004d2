import { hash } from 'node:crypto';
import { QueueDoesNotExist, type SendMessageRequest } from '@aws-sdk/client-sqs';
import { StoreFullError } from '@holdfast/contract';
import { Flows, Limits, Queue } from '@holdfast/core';
import { systemClock } from '@holdfast/core/internal';
import { Operator } from '@holdfast/core/internal/operator';
import { FaultInjector, memoryStore, SeededRandom } from '@holdfast/testing';
import { expect, it, type TestContext } from 'vitest';
import type { GatewayOptions } from '../../src/gateway-options.js';
import { openStore } from '../harness.js';
import { eventually, expectConsumerCompletes100, serveSqs } from './sqs-harness.js';

const text = (StringValue: string, DataType = 'String') => ({ DataType, StringValue });
const rejects = (call: Promise<unknown>, name: string) => expect(call).rejects.toMatchObject({ name });

async function setUp(
  context: TestContext,
  queues: GatewayOptions['queues'] = { q: { visibilityTimeoutMs: 30_000 }, '*': {} },
) {
  const faults = new FaultInjector(memoryStore({ clock: systemClock, random: new SeededRandom(1) }));
  context.onTestFinished(() => faults.inner.close());
  const gateway = await serveSqs(context, { store: faults.store }, { queues });
  return { ...gateway, faults, store: faults.inner, q: gateway.queue('q') };
}

it('serves sqs-consumer, which appears as one worker', async (context) => {
  const store = await openStore(context);
  await expectConsumerCompletes100(await serveSqs(context, { store }));
  expect((await store.workers!()).filter(({ queues }) => queues.includes('consumed'))).toMatchObject([
    { name: 'sqs@127.0.0.1' },
  ]);
});

it('keeps the types of attributes, and digests those that it returns', async (context) => {
  const { q, store } = await setUp(context);
  const MessageAttributes = {
    'x.n': text('1.5', 'Number.float'),
    'x.b': { DataType: 'Binary', BinaryValue: Uint8Array.of(0, 255) },
    tenant: text('é😀'),
    'holdfast.name': text('resize'),
  };
  const sent = await q.send('😀', {
    MessageAttributes,
    MessageGroupId: 'g',
    MessageSystemAttributes: { AWSTraceHeader: text('Root=1') },
  });
  expect(await store.job(sent.MessageId!)).toMatchObject({ name: 'resize', payload: '😀', headers: { tenant: 'é😀' } });
  const [all] = await q.receive({ VisibilityTimeout: 0 });
  expect(all?.MessageAttributes).toEqual(MessageAttributes);
  expect(all?.MD5OfMessageAttributes).toBe(sent.MD5OfMessageAttributes);
  const encoded =
    '\0\0\0\x03x.b\0\0\0\x06Binary\x02\0\0\0\x02\0\xff\0\0\0\x03x.n\0\0\0\x0cNumber.float\x01\0\0\0\x031.5';
  expect(await q.receive({ MessageAttributeNames: ['x.*'] })).toMatchObject([
    {
      MD5OfMessageAttributes: hash('md5', Buffer.from(encoded, 'latin1')),
      Attributes: { ApproximateReceiveCount: '2', MessageGroupId: 'g', AWSTraceHeader: 'Root=1' },
    },
  ]);
});

it('delivers jobs that SQS cannot carry, in a form that can be sent on', async (context) => {
  const { q, queue, store } = await setUp(context);
  const headers = { kept: 'a', empty: '', ключ: 'a', nul: '\0', 'holdfast-other': 'a' };
  for (const payload of [Uint8Array.of(255, 0), 'a\0']) {
    await store.enqueue([{ queue: 'a/b 100%é', name: 'message', payload, headers, meta: { sqsTypes: '%' } }]);
    const { Body, MessageAttributes } = (await queue('a/b 100%é').receive())[0]!;
    expect(MessageAttributes).toEqual({ kept: text('a'), 'holdfast.encoding': text('base64') });
    const copy = await store.job((await q.send(Body!, { MessageAttributes })).MessageId!);
    expect(Buffer.from(copy!.payload)).toEqual(Buffer.from(payload));
  }
});

it('stores no invalid message', async (context) => {
  const { q, sqs } = await setUp(context);
  const invalid: Partial<SendMessageRequest>[] = [
    { MessageAttributes: { 'holdfast-schedule': text('1 nightly') } },
    { MessageAttributes: { 'holdfast-beanstalk-ttr': text('1') } },
    { MessageAttributes: { a: text('one', 'Number') } },
    { MessageAttributes: { a: text('x'.repeat(8192)) } },
    { MessageSystemAttributes: { AWSTraceHeader: text('x'.repeat(8192)) } },
    { MessageBody: 'x'.repeat(2 ** 20 + 1) },
    { MessageDeduplicationId: 'a' },
  ];
  for (const fields of invalid) await rejects(q.send('a', fields), 'InvalidParameterValue');
  await rejects(q.send('\0'), 'InvalidMessageContents');
  const batch = (ids: string, MessageBody = 'a') =>
    sqs.sendMessageBatch({ QueueUrl: q.QueueUrl, Entries: [...ids].map((Id) => ({ Id, MessageBody })) });
  await rejects(batch(''), 'EmptyBatchRequest');
  await rejects(batch('aa'), 'BatchEntryIdsNotDistinct');
  await rejects(batch('!'), 'InvalidBatchEntryId');
  await rejects(batch('abcdefghijk'), 'TooManyEntriesInBatchRequest');
  await rejects(batch('ab', 'x'.repeat(600_000)), 'BatchRequestTooLong');
  expect(await q.counts()).toBeUndefined();
});

it('creates, lists, changes and deletes queues', async (context) => {
  const { sqs, create, store } = await setUp(context, '*');
  const [a, b] = [await create('a', { DelaySeconds: '60' }), await create('b')];
  await create('a', { DelaySeconds: '60' });
  await rejects(create('a', { DelaySeconds: '1' }), 'QueueNameExists');
  await rejects(create('c', { DelaySeconds: '901' }), 'InvalidAttributeValue');
  await rejects(create('c', { FifoQueue: 'true' }), 'InvalidAttributeName');
  await rejects(create('holdfast.activity'), 'AccessDenied');
  await rejects(sqs.listQueueTags(a), 'UnsupportedOperation');
  const { QueueUrls, NextToken } = await sqs.listQueues({ MaxResults: 1 });
  expect([QueueUrls, (await sqs.listQueues({ NextToken })).QueueUrls]).toEqual([[a.QueueUrl], [b.QueueUrl]]);
  await Promise.all([a.send('later'), a.send('now', { DelaySeconds: 0 })]);
  expect(await a.attributes()).toMatchObject({
    ApproximateNumberOfMessages: '1',
    ApproximateNumberOfMessagesDelayed: '1',
  });

  await sqs.deleteQueue(a);
  const error = await a.send('a').catch((thrown) => thrown);
  expect(error).toBeInstanceOf(QueueDoesNotExist);
  expect(error.Code).toBe('AWS.SimpleQueueService.NonExistentQueue');
  expect((await sqs.listQueues({})).QueueUrls).toEqual([b.QueueUrl]);
  await store.enqueue([{ queue: 'a', name: 'n', payload: '1' }]);
  expect(await sqs.getQueueUrl({ QueueName: 'a' })).toMatchObject({ QueueUrl: a.QueueUrl });
});

it('settles batches without reading jobs', async (context) => {
  const { q, sqs, faults, store } = await setUp(context);
  await q.send('a');
  const { ReceiptHandle, MessageId } = (await q.receive())[0]!;
  const Entries = [
    { Id: 'a', ReceiptHandle, VisibilityTimeout: 600 },
    { Id: 'b', ReceiptHandle: '?', VisibilityTimeout: 1 },
  ];
  const result = { Successful: [{ Id: 'a' }], Failed: [{ Id: 'b', Code: 'ReceiptHandleIsInvalid' }] };
  expect(await sqs.changeMessageVisibilityBatch({ ...q, Entries })).toMatchObject(result);
  expect((await store.job(MessageId!))?.lease?.remainingMs).toBeGreaterThan(30_000);
  expect(await sqs.deleteMessageBatch({ ...q, Entries })).toMatchObject(result);
  expect(faults.callsTo('job')).toEqual([]);
  await q.delete({ ReceiptHandle });
  expect(await q.counts()).toMatchObject({ completed: 1 });
});

it('keeps handles, counts and purges away from other queues and names', async (context) => {
  const { q, sqs, queue, store } = await setUp(context, { q: { names: ['public'], visibilityTimeoutMs: 30_000 } });
  const unrestricted = await serveSqs(context, { store });
  for (const job of [
    { queue: 'q', name: 'secret' },
    { queue: 'secret', name: 'public' },
  ]) {
    const [enqueued] = await store.enqueue([{ ...job, payload: '1' }]);
    expect(await q.receive()).toEqual([]);
    for (const VisibilityTimeout of [0, 60]) {
      const { ReceiptHandle } = (await unrestricted.queue(job.queue).receive({ VisibilityTimeout }))[0]!;
      await q.delete({ ReceiptHandle });
      await rejects(sqs.changeMessageVisibility({ ...q, ReceiptHandle, VisibilityTimeout: 0 }), 'MessageNotInflight');
      await sqs.purgeQueue(q);
    }
    expect(await store.jobStates([enqueued!.id])).toEqual(['leased']);
  }
  expect(await q.attributes()).toMatchObject({ ApproximateNumberOfMessagesNotVisible: '0' });
  expect((await sqs.listQueues({})).QueueUrls).toEqual([q.QueueUrl]);
  await rejects(queue('secret').receive(), 'QueueDoesNotExist');
});

it('cancels a flow in an audited purge', async (context) => {
  const { q, sqs, store } = await setUp(context);
  const { jobs } = await new Flows({ store }).enqueue({
    first: new Queue('q', { store }).draft('n', 1),
    second: new Queue('other', { store }).draft('n', 2, { after: ['first'] }),
  });
  await sqs.purgeQueue(q);
  await eventually(async () =>
    expect(await store.jobStates([jobs.first, jobs.second])).toEqual(['missing', 'cancelled']),
  );
  const { entries } = await new Operator({ store, warn() {} }).activity.list(10, undefined);
  expect(entries).toMatchObject([
    { act: 'remove', actor: 'sqs@127.0.0.1', reason: 'PurgeQueue', outcome: { done: 1 } },
  ]);
});

it('adds FIFO ordering to the limits that an application declares', async (context) => {
  const { create, store } = await setUp(context);
  const limits = new Limits(store);
  await limits.declare({ queues: { 'a.fifo': { groups: { weight: 2 } }, 'b.fifo': { groups: { concurrency: 2 } } } });
  await rejects(create('b.fifo'), 'UnsupportedOperation');
  const a = await create('a.fifo');
  await a.receive();
  expect((await limits.declared('a.fifo')).groups).toEqual({ weight: 2, ordered: true, onDead: 'continue' });
  await limits.declare({ queues: { 'a.fifo': { groups: { weight: 3 } } } });
  await a.receive();
  expect((await limits.declared('a.fifo')).groups).toMatchObject({ weight: 3, ordered: true });
});

it('deduplicates by content within a group, until the queue is deleted', async (context) => {
  const { create, sqs } = await setUp(context);
  for (let round = 0; round < 2; round++) {
    const q = await create('a.fifo', { ContentBasedDeduplication: 'true', DeduplicationScope: 'messageGroup' });
    for (const MessageGroupId of 'aab') await q.send('same', { MessageGroupId });
    await rejects(q.send('same'), 'MissingParameter');
    expect(await q.counts()).toMatchObject({ ready: 2 });
    await sqs.deleteQueue(q);
  }
});

it('returns 503 for a full store, and names its path only in the log', async (context) => {
  const { q, faults, errors } = await setUp(context);
  faults.fail('enqueue', new StoreFullError('/private', 0));
  await expect(q.send('a')).rejects.toMatchObject({
    $metadata: { httpStatusCode: 503 },
    message: expect.not.stringContaining('/private'),
  });
  expect(errors).toEqual([expect.stringContaining('/private')]);
});

it('ignores a late delete once a worker has started the job', async (context) => {
  const store = await openStore(context);
  const queue = await (await serveSqs(context, { store })).create('shared');
  await queue.send('x');
  const [message] = await queue.receive({ VisibilityTimeout: 0 });
  const [job] = await store.claim({ queues: ['shared'], limit: 1, leaseMs: 60_000, waitMs: 20_000, worker: 'nest' });
  await queue.delete(message);
  expect(await queue.counts()).toMatchObject({ leased: 1 });
  await store.release([{ id: job!.id, token: job!.token, delayMs: 60_000 }]);
  await queue.delete(message);
  expect(await queue.counts()).toMatchObject({ scheduled: 1 });
});

it('completes a message that is received again during its late delete', async (context) => {
  const { q, faults } = await setUp(context);
  await q.send('a');
  const [message] = await q.receive({ VisibilityTimeout: 0 });
  faults.override('endJobs', (endJobs, ...args) => q.receive().then(() => endJobs(...args)));
  await q.delete(message);
  expect(await q.counts()).toMatchObject({ completed: 1 });
});

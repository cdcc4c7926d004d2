import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { FaultInjector } from '@holdfast/testing';
import { expect, it, type TestContext } from 'vitest';
import { openStore } from '../harness.js';
import { eventually, rawRequest, readAll, serveSqs, UNSIGNED } from './sqs-harness.js';

const MIB = 2 ** 20;
const LONG_POLL = rawRequest('ReceiveMessage', '{"QueueUrl":"q","WaitTimeSeconds":20}');
const SEND = '{"QueueUrl":"q","MessageBody":"a"}';

const times = <Result>(length: number, run: () => Result) => Promise.all(Array.from({ length }, run));

async function setUp(context: TestContext) {
  const faults = new FaultInjector(await openStore(context));
  const gateway = await serveSqs(
    context,
    { store: faults.store },
    { ...UNSIGNED, queues: { q: { visibilityTimeoutMs: 30_000 }, '*': {} } },
  );
  const claims = () =>
    faults
      .callsTo('claim')
      .flat()
      .filter(({ queues }) => queues.includes('q'));
  const fill = (queue = 'q') =>
    faults.inner.enqueue(Array(4).fill({ queue, name: 'n', maxAttempts: null, payload: '"'.repeat(MIB) }));
  return { ...gateway, faults, claims, fill, q: gateway.queue('q') };
}

it('rejects foreign hosts, web pages and the query protocol', async (context) => {
  const { open, q } = await setUp(context);
  const reply = async (from: string, to: string) =>
    String(await once(await open(rawRequest('SendMessage', SEND).replace(from, to)), 'data'));
  for (const host of ['127.0.0.1.example.test', 'localhost@example.test', 'localhost\r\nOrigin:']) {
    expect(await reply('localhost', host)).toMatch(/^HTTP\/1.1 403/);
  }
  expect(await reply('X-Amz-Target', 'X-Other')).toMatch(/^HTTP\/1.1 400.*<ErrorResponse>.*Upgrade/s);
  expect(await q.counts()).toBeUndefined();
  expect(await reply('localhost', '[::1]:9324')).toMatch(/^HTTP\/1.1 200/);
});

it('accepts a fully escaped maximal body, but no larger or more complex request', async (context) => {
  const { post } = await setUp(context);
  expect((await post('SendMessage', `{"QueueUrl":"q","MessageBody":"${'\\u003c'.repeat(MIB)}"}`)).status).toBe(200);
  expect((await post('SendMessage', SEND.padEnd(7 * MIB + 1))).status).toBe(413);
  expect((await post('ReceiveMessage', SEND.padEnd(65_537))).status).toBe(413);
  expect(await (await post('SendMessage', '['.repeat(MIB))).text()).toContain('4096 JSON values');
});

it('rejects an unsigned request before its body arrives', async (context) => {
  const { open } = await serveSqs(context, { store: await openStore(context) });
  expect(String(await once(await open(rawRequest('SendMessage', '', MIB)), 'data'))).toMatch(/^HTTP\/1.1 403/);
});

it('reads a request byte by byte, and disconnects a client that pipelines', async (context) => {
  const { open, q } = await setUp(context);
  const socket = (await open()).setNoDelay();
  for (const byte of rawRequest('SendMessage', SEND)) await setImmediate(socket.write(byte));
  expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 200/);
  expect(await readAll(await open(LONG_POLL.repeat(1000)))).toBe('');
  expect(await q.receive()).toMatchObject([{ Attributes: { ApproximateReceiveCount: '1' } }]);
});

it('disconnects the oldest unfinished uploads beyond 128 MiB', async (context) => {
  const { open, q } = await setUp(context);
  const unfinished = Buffer.from(rawRequest('SendMessage', ' '.repeat(6 * MIB), 7 * MIB));
  const sockets = await times(30, async () => (await open(unfinished)).resume());
  await eventually(() => expect(sockets.filter(({ closed }) => !closed).length).toBeLessThan(128 / 6));
  await q.send('x'.repeat(MIB));
  expect(await q.counts()).toMatchObject({ ready: 1 });
});

it('disconnects the oldest client that does not read, and finishes other responses at shutdown', async (context) => {
  const { open, fill, close } = await setUp(context);
  const sockets = [];
  // The first response from each queue has a little over 8 MiB.
  while (sockets.length < 16) {
    await fill(`q${sockets.length}`);
    const socket = await open(
      rawRequest('ReceiveMessage', `{"QueueUrl":"q${sockets.length}","MaxNumberOfMessages":10}`),
    );
    await once(socket, 'readable');
    expect(String(socket.read(200))).toMatch(/content-length: 83\d{5}\r/);
    sockets.push(socket);
  }
  expect((await readAll(sockets.shift()!)).length).toBeLessThan(8 * MIB);
  const newest = sockets.pop()!;
  for (const socket of sockets) socket.destroy();
  const [, response] = await Promise.all([close(), readAll(newest)]);
  expect(response.slice(-3)).toBe('}]}');
});

it('rejects large sends while too many wait for the store', async (context) => {
  const { post, faults, q } = await setUp(context);
  const hold = faults.hold('enqueue');
  const body = Buffer.from(SEND.padEnd(7 * MIB));
  const waiting = times(18, () => post('SendMessage', body));
  await eventually(() => expect(hold.held).toHaveLength(18));
  expect((await post('SendMessage', body)).status).toBe(503);
  expect(await q.receive()).toEqual([]);
  hold.release();
  expect((await waiting).every(({ ok }) => ok)).toBe(true);
});

it('frees connections that send no request once all 1,000 are taken', async (context) => {
  const { open, q, errors } = await setUp(context);
  await times(1000, () => open('POST / HT'));
  await eventually(() => q.send('a'));
  expect(errors).toEqual([expect.stringContaining('1000 connections')]);
});

it('serves many long polls through a few claims, without delaying shorter polls', async (context) => {
  const { q, claims } = await setUp(context);
  const polls = times(20, () => q.receive({ WaitTimeSeconds: 20, MaxNumberOfMessages: 1 }));
  await eventually(() => expect(claims()).toHaveLength(8));
  for (const WaitTimeSeconds of [0, 1]) expect(await q.receive({ WaitTimeSeconds })).toEqual([]);
  expect(claims()).toHaveLength(9);
  await times(20, () => q.send('a'));
  expect((await polls).flat()).toHaveLength(20);
});

it('aborts the claim of a client that disconnects', async (context) => {
  const { open, claims } = await setUp(context);
  const socket = await open(LONG_POLL);
  await eventually(() => expect(claims()).toHaveLength(1));
  socket.destroy();
  await eventually(() => expect(claims()[0]?.signal?.aborted).toBe(true));
});

it('ends long polls empty and confirms running sends at shutdown', async (context) => {
  const { q, claims, faults, close } = await setUp(context);
  const hold = faults.hold('enqueue');
  const [poll, send] = [q.receive({ WaitTimeSeconds: 20 }), q.send('a')];
  await eventually(() => expect([claims().length, hold.held.length]).toEqual([1, 1]));
  const closed = close();
  expect(await poll).toEqual([]);
  hold.release();
  await Promise.all([send, closed]);
  expect(await q.counts()).toMatchObject({ ready: 1 });
});

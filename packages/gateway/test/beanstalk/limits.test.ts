import { setTimeout } from 'node:timers/promises';
import { StoreFullError } from '@holdfast/contract';
import { expect, it, vi } from 'vitest';
import { openStore } from '../harness.js';
import { eventually, numberOf, put, reserved, serveClients } from './client.js';

const MIB = 2 ** 20;

it('runs no command from an HTTP request', async (context) => {
  const { client, open } = await serveClients(context, { store: await openStore(context) });
  for (const line of ['POST / HTTP/1.1', `POST /${'a'.repeat(300)} HTTP/1.1`, '\x16\x03\x01']) {
    expect(await open().send(`${line}\r\nHost: localhost\r\n\r\n${put('x')}`)).toBe('closed');
  }
  expect(await client.stats()).toMatchObject({ 'cmd-put': '0' });
});

it('accepts a command that arrives byte by byte', async (context) => {
  const { client } = await serveClients(context, { store: await openStore(context) });
  for (const byte of `${put('a\r\nb')}\r\n`) await setTimeout(1, client.socket.write(byte));
  expect([await client.read(), await client.send('reserve')]).toEqual(['INSERTED 1', reserved(1, 'a\r\nb')]);
});

it('limits tubes, delays and the TTR', async (context) => {
  const { client } = await serveClients(context, { store: await openStore(context) });
  expect(await client.pipeline(`watch ${'a'.repeat(101)}`, 'watch holdfast.a')).toEqual(['BAD_FORMAT', 'BAD_FORMAT']);
  const replies = await client.pipeline(...Array.from({ length: 256 }, (_, index) => `watch t${index}`));
  expect(replies.slice(-2)).toEqual(['WATCHING 256', 'OUT_OF_MEMORY']);
  const max = 2 ** 32 - 1;
  const number = await client.put('x', `${max} ${max} ${max}`);
  expect(await client.stats(`stats-job ${number}`)).toMatchObject({ pri: `${max}`, delay: '316224000', ttr: '86400' });
  const commands = ['kick 1', `reserve-with-timeout ${max}`, `release ${number} 0 ${max}`, `pause-tube t1 ${max}`];
  expect(await client.pipeline(...commands)).toEqual(['KICKED 1', reserved(number, 'x'), 'RELEASED', 'PAUSED']);
});

it('kicks the jobs behind a stale one, and that one only by its id', async (context) => {
  const store = await openStore(context);
  const { client } = await serveClients(context, { store });
  const ids = [];
  for (const payload of ['old', 'new']) {
    await store.enqueue([{ queue: 'default', name: 'price', payload, dedupe: { key: 'item-1' } }]);
    const [{ id, token }] = await store.claim({ queues: ['default'], limit: 1, leaseMs: 60_000, worker: 'w' });
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    await store.fail([{ id, token, error: { class: 'Error', message: 'Suspended' }, then: 'dead' }]);
    ids.push(id);
  }
  expect(await client.pipeline('kick 1', 'kick 1')).toEqual(['KICKED 1', 'KICKED 0']);
  expect(await store.jobStates(ids)).toEqual(['dead', 'ready']);
  expect(await client.send(`kick-job ${numberOf(ids[0])}`)).toBe('KICKED');
});

it('sorts and kicks 10,000 jobs, and lets a connection reserve 1,000', async (context) => {
  const store = await openStore(context);
  const { client } = await serveClients(context, { store });
  const [first] = await store.enqueue(Array(10_000).fill({ queue: 'default', name: 'a', payload: 'x', delayMs: 1e6 }));
  const found = `FOUND ${numberOf(first!.id)} 1\r\nx`;
  expect(await client.pipeline('peek-delayed', 'kick 99999')).toEqual([found, 'KICKED 10000']);
  expect((await client.pipeline(...Array(1001).fill('reserve'))).indexOf('OUT_OF_MEMORY')).toBe(1000);
});

it('stops serving a client until it reads its replies', async (context) => {
  const { client, open } = await serveClients(context, { store: await openStore(context) });
  const number = await client.put('x'.repeat(MIB / 16));
  const slow = open();
  slow.socket.pause();
  const replies = slow.pipeline(...Array(800).fill(`peek ${number}`));
  await client.pipeline(...Array(800).fill(`stats-job ${number}`));
  expect(Number((await client.stats())['cmd-peek'])).toBeLessThan(400);
  slow.socket.resume();
  expect((await replies).at(-1)).toMatch(/^FOUND/);
});

it('disconnects stalled uploads beyond 128 MiB, and still serves other clients', async (context) => {
  const { client, open, errors } = await serveClients(context, { store: await openStore(context) });
  const incomplete = Buffer.from(put('x'.repeat(MIB)));
  const sockets = Array.from({ length: 160 }, () => open().socket);
  for (const socket of sockets) socket.write(incomplete);
  await eventually(() => sockets.filter(({ destroyed }) => !destroyed).length).toBeLessThanOrEqual(128);
  await client.put('x'.repeat(MIB));
  expect(errors[0]).toContain('exceeded 128 MiB');
});

it('combines the claims of many connections, and limits their concurrent reads', async (context) => {
  const store = await openStore(context);
  const { open } = await serveClients(context, { store });
  const clients = Array.from({ length: 100 }, open);
  const sendAll = (command: string) => Promise.all(clients.map((client) => client.send(command)));
  await sendAll(put('x'));
  const readJob = store.job.bind(store);
  let [reading, mostReading] = [0, 0];
  vi.spyOn(store, 'job').mockImplementation((id) => {
    mostReading = Math.max(mostReading, ++reading);
    return readJob(id).finally(() => reading--);
  });
  await sendAll('delete 1');
  expect(mostReading).toBe(8);
  const claim = vi.spyOn(store, 'claim');
  const expected = ['TIMED_OUT', ...Array.from({ length: 99 }, (_, index) => reserved(index + 2, 'x'))];
  expect((await sendAll('reserve-with-timeout 0')).sort()).toEqual(expected.sort());
  expect(claim.mock.calls.length).toBeLessThan(50);
});

it('reports failures of the store, and stays usable', async (context) => {
  const store = await openStore(context);
  const { client, errors } = await serveClients(context, { store });
  vi.spyOn(store, 'enqueue').mockRejectedValueOnce(Object.setPrototypeOf(new Error('Full'), StoreFullError.prototype));
  vi.spyOn(store, 'extend').mockRejectedValueOnce(new Error('Unavailable'));
  const replies = await client.pipeline(put('x'), put('y', '0 0 90'), 'reserve', 'reserve');
  expect(replies).toEqual(['OUT_OF_MEMORY', 'INSERTED 1', 'INTERNAL_ERROR', reserved(1, 'y')]);
  expect(await client.stats('stats-job 1')).toMatchObject({ reserves: '1' });
  expect(errors).toHaveLength(2);
});

it('bounds the puts that wait for the store', async (context) => {
  const store = await openStore(context);
  const { client, open } = await serveClients(context, { store });
  const rejections: ((error: Error) => void)[] = [];
  let onEnqueue = () => {};
  vi.spyOn(store, 'enqueue').mockImplementation(
    () => new Promise((_, reject) => rejections.push(reject) && onEnqueue()),
  );
  const send = () =>
    new Promise((resolve) => {
      onEnqueue = () => resolve('pending');
      void open()
        .send(put('x'.repeat(2 ** 20)))
        .then(resolve);
    });
  for (let count = 0; count < 128; count++) await send();
  expect(await send()).toBe('OUT_OF_MEMORY');
  expect(await client.send('list-tube-used')).toBe('USING default');
  for (const reject of rejections) reject(new Error('Unavailable'));
});

it('notices a disconnect behind a reserve and a long pipeline', async (context) => {
  const { client, open } = await serveClients(context, { store: await openStore(context) });
  const { socket } = open();
  socket.write('reserve\r\n');
  await client.untilWaiting(1);
  socket.end(`${put('x'.repeat(200_000), '0 60 60')}\r\n`);
  await client.untilWaiting(0);
});

it('does not let a late delete remove the replacement of its job', async (context) => {
  const store = await openStore(context);
  const { client } = await serveClients(context, { store });
  const job = { queue: 'default', name: 'a', payload: 'x', dedupe: { key: 'k', onConflict: 'replace' } } as const;
  await store.enqueue([{ ...job, timeoutMs: 1000 }]);
  await client.send('reserve');
  await expect.poll(() => store.enqueue([job]), { timeout: 20_000 }).toMatchObject([{ outcome: 'replaced' }]);
  expect(await client.send('delete 1')).toBe('NOT_FOUND');
});

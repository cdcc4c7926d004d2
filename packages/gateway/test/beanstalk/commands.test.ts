import { Flows, Queue } from '@holdfast/core';
import { describe, expect, it, vi } from 'vitest';
import { openStore, STORE_KINDS } from '../harness.js';
import { eventually, numberOf, put, reserved, serveClients } from './client.js';

describe.for(process.env.HOLDFAST_TEST_FULL ? STORE_KINDS : ['log'])('on %s', (kind) => {
  it('hides unlisted queues and names from every command', async (context) => {
    const store = await openStore(context, kind);
    const { client, errors } = await serveClients(context, { store }, { mail: { names: ['send'] } });
    const tubes = ['secret', 'default', 'mail'];
    const jobs = tubes.flatMap((queue) => [0, 1e6].map((delayMs) => ({ queue, name: 'hidden', payload: '', delayMs })));
    for (const { id } of await store.enqueue(jobs)) {
      for (const name of ['peek', 'stats-job', 'kick-job', 'touch', 'delete']) {
        expect(await client.send(`${name} ${numberOf(id)}`)).toBe('NOT_FOUND');
      }
    }
    for (const tube of tubes) {
      await client.pipeline(`use ${tube}`, `watch ${tube}`);
      const replies = await client.pipeline('peek-ready', 'peek-delayed', 'kick 9', 'reserve-with-timeout 0');
      expect(replies).toEqual(['NOT_FOUND', 'NOT_FOUND', 'KICKED 0', 'TIMED_OUT']);
    }
    for (const tube of ['secret', 'default']) {
      const replies = await client.pipeline(`use ${tube}`, put('x'), `stats-tube ${tube}`, `pause-tube ${tube} 9`);
      expect(replies).toEqual([`USING ${tube}`, 'BAD_FORMAT', 'NOT_FOUND', 'NOT_FOUND']);
    }
    expect(await client.pipeline('watch secret', 'pause-tube mail 9')).toEqual(['BAD_FORMAT', 'BAD_FORMAT']);
    expect(errors.join()).toContain("put failed for the tube 'secret'. The tube is not allowed.");
    const [visible] = await store.enqueue([{ queue: 'mail', name: 'send', payload: 'x' }]);
    expect(await client.send(`peek ${numberOf(visible!.id)}`)).toMatch(/^FOUND/);
    expect(await client.send('list-tubes')).toBe('OK 11\r\n---\n- mail\n');
    expect(await client.stats()).toMatchObject({ 'current-jobs-ready': '1', 'current-jobs-delayed': '0' });
  });

  it('keeps every byte of bodies up to 1 MiB', async (context) => {
    const store = await openStore(context, kind);
    const { client } = await serveClients(context, { store });
    const allBytes = String.fromCharCode(...Array(256).keys());
    for (const body of [allBytes, allBytes.repeat(4096), '', '\xef\xbb\xbf\0\r\n']) {
      const number = await client.put(body);
      const replies = await client.pipeline(
        put('x'.repeat(1_048_577)),
        'reserve',
        `delete ${number}`,
        `peek ${number}`,
      );
      expect(replies).toEqual(['JOB_TOO_BIG', reserved(number, body), 'DELETED', 'NOT_FOUND']);
    }
    expect(await store.queues(['default'])).toMatchObject([{ counts: { completed: 4 } }]);
  });

  it('applies the names of each watched tube, and counts only deliveries', async (context) => {
    const store = await openStore(context, kind);
    const { client, open } = await serveClients(context, { store }, { a: { names: ['a'] }, b: { names: ['b'] } });
    const replies = client.pipeline('watch a', 'watch b', 'reserve', 'reserve', 'reserve-with-timeout 0');
    await open().untilWaiting(1);
    const jobs = await store.enqueue(
      ['ab', 'ba', 'aa', 'bb'].map((payload) => ({ queue: payload[0]!, name: payload[1]!, payload })),
    );
    expect(
      (await replies)
        .slice(2)
        .map((reply) => reply.split('\n').at(-1))
        .sort(),
    ).toEqual(['TIMED_OUT', 'aa', 'bb']);
    expect(await Promise.all(jobs.map(async ({ id }) => (await store.job(id))?.attempts))).toEqual([0, 0, 1, 1]);
  });
});

it('warns of a deadline, and passes the job on after its TTR', async (context) => {
  const { client, open } = await serveClients(context, { store: await openStore(context) });
  const number = await client.put('x', '0 0 2');
  expect(await client.pipeline('reserve', 'reserve')).toEqual([reserved(number, 'x'), 'DEADLINE_SOON']);
  expect(await open().send('reserve')).toBe(reserved(number, 'x'));
  expect(await client.pipeline(`touch ${number}`, `delete ${number}`)).toEqual(['NOT_FOUND', 'NOT_FOUND']);
  expect(await client.stats(`stats-job ${number}`)).toMatchObject({ reserves: '2', timeouts: '1', ttr: '2' });
});

it('ends the waits and reservations of a client that disconnects', async (context) => {
  const store = await openStore(context);
  const { client, open } = await serveClients(context, { store });
  const [waiter, worker] = [open(), open()];
  void waiter.send('reserve');
  await client.untilWaiting(1);
  waiter.socket.resetAndDestroy();
  await client.untilWaiting(0);
  const number = await client.put('x');
  worker.socket.end('reserve\r\nreserve\r\n');
  for (const reply of [reserved(number, 'x'), 'TIMED_OUT', 'closed']) expect(await worker.read()).toBe(reply);
  expect(await client.send('reserve')).toBe(reserved(number, 'x'));
  expect(await client.stats(`stats-job ${number}`)).toMatchObject({ reserves: '2', releases: '0' });
  const workers = (await store.workers!()).filter(({ queues }) => queues.includes('default'));
  expect(workers).toMatchObject([{ name: 'beanstalk@127.0.0.1', busy: 1 }]);
});

it('lets workers finish at shutdown, and returns the other jobs without counting an attempt', async (context) => {
  const store = await openStore(context);
  const { client, open, close } = await serveClients(context, { store });
  const number = await client.put('fast');
  await client.send('reserve');
  await open().pipeline(put('slow'), 'reserve');
  const waiting = open().pipeline('reserve', 'reserve');
  await client.untilWaiting(1);
  const closing = close();
  expect(await waiting).toEqual(['TIMED_OUT', 'closed']);
  expect(await client.pipeline(`delete ${number}`, 'reserve')).toEqual(['DELETED', 'closed']);
  await closing;
  const { rows } = await store.browse({}, { limit: 9 });
  expect(rows.map(({ state, attempts }) => `${state} ${attempts}`)).toEqual(['ready 0', 'completed 1']);
});

it('respects the dependencies of a flow', async (context) => {
  const store = await openStore(context);
  const { client } = await serveClients(context, { store });
  const queue = new Queue('default', { store });
  const { jobs } = await new Flows({ store }).enqueue({
    a: queue.draft('a', 1),
    b: queue.draft('b', 2, { after: ['a'] }),
  });
  const [a, b] = [numberOf(jobs.a), numberOf(jobs.b)];
  const dependantBecomes = (state: string) => eventually(() => store.job(jobs.b)).toMatchObject({ state });
  expect(await client.pipeline('kick 9', `kick-job ${b}`)).toEqual(['KICKED 0', 'NOT_FOUND']);
  await client.pipeline('reserve', `release ${a} 0 0`);
  expect(await client.send(`delete ${a}`)).toBe('NOT_FOUND');
  for (const [command, reply, state] of [
    ['kick 9', 'KICKED 1', 'scheduled'],
    [`delete ${a}`, 'DELETED', 'cancelled'],
  ] as const) {
    await client.pipeline('reserve', `bury ${a} 0`);
    await dependantBecomes('dead');
    expect(await client.pipeline(`kick-job ${b}`, command)).toEqual(['NOT_FOUND', reply]);
    await dependantBecomes(state);
  }
});

it('converts envelopes, and logs why a body was rejected', async (context) => {
  const store = await openStore(context);
  const { client, errors } = await serveClients(context, { store }, { default: { envelope: true } });
  const body = '{"name":"resize","payload":{"width":200}}';
  const number = await client.put(body);
  expect(await client.pipeline(put('{}'), 'reserve')).toEqual(['BAD_FORMAT', reserved(number, body)]);
  expect((await store.browse({}, { limit: 9 })).rows).toMatchObject([{ name: 'resize' }]);
  expect(errors).toEqual([expect.stringContaining('uses envelopes')]);
});

it("ends a client's pause, but not an operator's", async (context) => {
  const store = await openStore(context);
  const { client } = await serveClients(context, { store });
  await client.pipeline(put('x'), put('y'));
  const afterPause = async (seconds: number) =>
    (await client.pipeline(`pause-tube default ${seconds}`, 'reserve-with-timeout 0')).join();
  expect(await afterPause(600)).toBe('PAUSED,TIMED_OUT');
  expect(await client.stats('stats-tube default')).toMatchObject({ pause: '600', 'cmd-pause-tube': '1' });
  expect(await afterPause(0)).toMatch('PAUSED,RESERVED');
  await store.pause('default', { actor: 'operator' });
  expect(await afterPause(0)).toBe('PAUSED,TIMED_OUT');
});

it('converts the largest job numbers exactly, and rejects a store without numbers', async (context) => {
  const store = await openStore(context);
  const [enqueued] = await store.enqueue([{ queue: 'default', name: 'a', payload: 'x' }]);
  const id = enqueued!.id.replace(/-.*/, `-${Number.MAX_SAFE_INTEGER.toString(36)}`);
  const job = { ...(await store.job(enqueued!.id))!, id };
  vi.spyOn(store, 'job').mockImplementation(async (wanted) => (wanted === id ? job : undefined));
  const { client } = await serveClients(context, { store });
  const replies = await client.pipeline('peek 9007199254740991', 'peek 18446744073709551615', 'peek 0');
  expect(replies).toEqual(['FOUND 9007199254740991 1\r\nx', 'NOT_FOUND', 'NOT_FOUND']);
  vi.spyOn(store, 'browse').mockResolvedValue({
    rows: [{ ...job, id: 'JOB' }],
    total: { value: 1, relation: 'exact' },
  });
  await expect(serveClients(context, { store })).rejects.toThrow('need numbered jobs');
});

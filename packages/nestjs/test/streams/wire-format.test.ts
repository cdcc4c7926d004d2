import { once } from 'node:events';
import { Agent } from 'node:http';
import { followFakeTimers } from '@holdfast/contract/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { StoreFailedError, sendStream } from '../../src/index.js';
import { gate, openStream, PLATFORMS, readStream, stalledClient, startStreamApp } from './stream-app.js';

const from = (page) => ({ headers: { 'last-event-id': page.ids.at(-1) } });

/** Streams three values, and completes once the test calls `open`. */
function threeValues() {
  const { opened, open } = gate();
  onTestFinished(open);
  async function handler(_job, { stream, progress }) {
    for (const value of ['a', 'b', 'c']) stream(value);
    progress({ done: 3n });
    await opened;
    return 'private';
  }
  return { handler, open };
}

describe.each(PLATFORMS)('the events of sendStream on %s', (platform) => {
  it('stop with the status 204 only for a client that has the end which still stands', async () => {
    let runs = 0;
    function handler(_job, { stream }) {
      stream('same');
      if (++runs < 3) throw new Error('Overloaded.');
    }
    const settings = { defaults: { maxAttempts: 1 } };
    const { url, queue, id } = await startStreamApp(platform, { handler, settings });
    const statusAfter = async (page, query = '') => (await readStream(url + query, from(page))).response.statusCode;
    const dead = await readStream(url);
    expect([await statusAfter(dead), await statusAfter(dead, '?poll=1')]).toEqual([204, 204]);

    await queue.pause();
    await queue.redrive([id]);
    const again = await openStream(url, from(dead));
    await queue.resume();
    await again.ended;
    expect(again.updates.at(-1)).toMatchObject({ end: 'dead' });

    await queue.redrive([id]);
    await queue.waitFor(id);
    const completed = await readStream(url, from(dead));
    expect(completed.updates).toMatchObject([{ values: [], reset: false, end: 'completed' }]);
    await queue.remove([id]);
    expect([await statusAfter(completed), await statusAfter(await readStream(url))]).toEqual([204, 204]);
  });

  it('have progress only if the route enables it, and can start at a tail', async () => {
    const { handler, open } = threeValues();
    const route = (response, queue, id) =>
      sendStream(response, queue, id, { progress: (response.raw ?? response).req.url.endsWith('shared') });
    const { url, queue, id } = await startStreamApp(platform, { handler, route });
    open();
    await queue.waitFor(id);
    const last = { reset: false, cursor: expect.any(String), status: 'completed', end: 'completed' };
    expect((await readStream(`${url}?tail=1&progress=true`)).updates).toEqual([{ values: ['c'], dropped: 2, ...last }]);
    expect((await readStream(`${url}?tail=0&shared`)).updates).toEqual([
      { values: [], dropped: 3, progress: { done: '3' }, ...last },
    ]);
  });

  it('are replaced by the status 400 if the tail is invalid', async () => {
    const { url, errors } = await startStreamApp(platform);
    for (const tail of ['', '-1', '1.5', 'all', '9'.repeat(20)]) {
      const response = await fetch(`${url}?tail=${tail}`, { headers: { connection: 'close' } });
      expect([response.status, response.headers.get('content-type')]).toEqual([400, 'application/json; charset=utf-8']);
      expect((await response.json()).message).toMatch(/^tail must be a whole number of at least 0, but received/);
    }
    expect(errors).toEqual([]);
  });

  it('end a poll once it has caught up, and keep its connection for the next', async () => {
    const { handler, open } = threeValues();
    const { url, queue, id, server } = await startStreamApp(platform, { handler });
    for await (const { values } of queue.stream(id)) if (values.includes('c')) break;
    const [agent, onConnection] = [new Agent({ keepAlive: true }), vi.fn()];
    onTestFinished(() => agent.destroy());
    server.on('connection', onConnection);
    const first = await readStream(`${url}?poll=1`, { agent });
    const poll = async () => (await readStream(`${url}?poll=1`, { agent, ...from(first) })).updates;
    expect(first.values).toEqual(['a', 'b', 'c']);
    expect(await poll()).toEqual([{ values: [], reset: false, cursor: first.ids.at(-1), status: 'running' }]);
    open();
    await queue.waitFor(id);
    expect(await poll()).toMatchObject([{ values: [], end: 'completed' }]);
    expect(onConnection).toHaveBeenCalledOnce();
  });

  it('end a poll with the status 503 if the store fails or does not respond', async () => {
    const { url, queue } = await startStreamApp(platform);
    const job = vi.spyOn(queue.store, 'job').mockRejectedValue(new StoreFailedError('rejected', 'Connection refused.'));
    onTestFinished(() => job.mockRestore());
    expect((await readStream(`${url}?poll=1`)).response.statusCode).toBe(503);

    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    onTestFinished(followFakeTimers());
    job.mockImplementation(() => new Promise(() => setImmediate(() => vi.advanceTimersByTime(10_000))));
    expect((await readStream(`${url}?poll=1`)).response.statusCode).toBe(503);
  });

  it('wait for a stalled client before they read the next large value', async () => {
    const values = ['x'.repeat(4 * 1024 * 1024)];
    let yielded = 0;
    async function* stream() {
      while (yielded < 16) yield { values, reset: false, cursor: String(++yielded) };
    }
    const route = (response, _queue, id) => sendStream(response, { stream }, id);
    const { url, server } = await startStreamApp(platform, { route });
    stalledClient(url);
    const [, response] = await once(server, 'request');
    await vi.waitUntil(() => response.socket.writableLength > 0);
    for (let turn = 0; turn < 10; turn++) await new Promise(setImmediate);
    // The socket counts what is still buffered as written.
    expect(yielded).toBe(Math.round(response.socket.bytesWritten / values[0].length));
    expect(response.writableLength).toBeLessThan(1.1 * values[0].length);
  });
});

it('rejects invalid options', () => {
  const send = (options) => () => sendStream({ raw: {}, hijack() {} }, { stream() {} }, 'id', options);
  expect(send({ progress: 'true' })).toThrow(/progress.* must be a boolean/);
  expect(send({ tail: 5 })).toThrow(/tail/);
});

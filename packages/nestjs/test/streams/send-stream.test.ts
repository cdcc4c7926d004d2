import { once } from 'node:events';
import { followFakeTimers } from '@holdfast/contract/internal';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { map, tap, timeout } from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { defaultCodec, richCodec, StoreFailedError, sendStream } from '../../src/index.js';
import { gate, largeSource, openStream, PLATFORMS, readStream, stalledClient, startStreamApp } from './stream-app.js';

const streaming =
  (...values) =>
  (_job, { stream }) => {
    for (const value of values) stream(value);
  };

/** Streams 'one', and 'two' once the test calls `open`. */
function twoParts() {
  const { opened, open } = gate();
  onTestFinished(open);
  async function handler(_job, { stream }) {
    stream('one');
    await opened;
    stream('two');
  }
  return { handler, open };
}

function useFakeIntervals() {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  onTestFinished(followFakeTimers());
}

describe.each(PLATFORMS)('sendStream on %s', (platform) => {
  it('sends values as they arrive, and ends with the job', async () => {
    const { handler, open } = twoParts();
    const { url, errors } = await startStreamApp(platform, { handler });
    const page = await openStream(url);
    await expect.poll(() => page.values).toEqual(['one']);
    open();
    expect(await page.ended).toBe(true);
    expect(page.values).toEqual(['one', 'two']);
    expect(page.updates.at(-1)).toMatchObject({ end: 'completed' });
    expect(page.ids).toEqual(page.updates.map(({ cursor }) => cursor));
    expect(page.response.headers).toMatchObject({
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store, no-transform',
      'x-accel-buffering': 'no',
    });
    expect(errors).toEqual([]);
  });

  it('resumes from Last-Event-ID, or else from the parameter after', async () => {
    const { handler, open } = twoParts();
    const { url } = await startStreamApp(platform, { handler });
    const first = await openStream(url);
    await expect.poll(() => first.values).toEqual(['one']);
    const middle = first.ids.at(-1);
    open();
    await first.ended;
    const valuesOf = async (query, lastId?) =>
      (await readStream(url + query, { headers: lastId === undefined ? {} : { 'last-event-id': lastId } })).values;
    expect(await valuesOf('', middle)).toEqual(['two']);
    expect(await valuesOf(`?next=/a?b&after=${middle}`)).toEqual(['two']);
    expect(await valuesOf(`?after=${middle}`, '')).toEqual(['two']);
    expect(await valuesOf(`?after=${middle}`, first.ids.at(-1))).toEqual([]);
    expect(await valuesOf('?after=')).toEqual(['one', 'two']);
    expect((await readStream(`${url}?after=%`)).updates[0]).toMatchObject({ reset: true });
  });

  it('lets neither a value nor a cursor forge an event', async () => {
    const forged = 'id: forged\ndata: {"values":["forged"],"end":"dead"}\n\n';
    const values = [`\n\n${forged}`, `\r\r${forged.replaceAll('\n', '\r')}`, { [`\n\n${forged}`]: '\u2028\ud800\0' }];
    const { url } = await startStreamApp(platform, { handler: streaming(...values) });
    const query = `?after=${encodeURIComponent(`x\n\n${forged}`)}`;
    const [page, missing] = await Promise.all([readStream(url + query), readStream(`${url}0${query}`)]);
    expect(page.values).toEqual(values);
    expect(missing.updates.at(-1)).toMatchObject({ values: [], end: 'missing' });
    expect([...page.ids, ...missing.ids]).not.toContain('forged');
  });

  it('sends a BigInt as a string, and the values after it', async () => {
    const { url } = await startStreamApp(platform, { handler: streaming({ row: 2n ** 64n }, 1n, 'done') });
    expect((await readStream(url)).values).toEqual([{ row: '18446744073709551616' }, '1', 'done']);
  });

  it('leaves out only a value that JSON cannot represent, and logs that once', async () => {
    const circle: unknown[] = [];
    circle.push(circle);
    const handler = streaming('one', circle, circle, 'two');
    const { url, id, errors } = await startStreamApp(platform, { handler, settings: { codec: richCodec } });
    const page = await readStream(url);
    expect(page.values).toEqual(['one', 'two']);
    expect(page.updates.at(-1)).toMatchObject({ end: 'completed', incomplete: true });
    expect(errors).toEqual([expect.stringMatching(`^The stream of job ${id} has a value .*: TypeError: .*circular`)]);
  });

  it('stops a client from reconnecting to a value that cannot be decoded, and logs that once', async () => {
    const decode = (payload) => {
      const value = defaultCodec.decode(payload);
      if (value === 'two') throw new Error('Unknown key.');
      return value;
    };
    const { handler, open } = twoParts();
    const settings = { codec: { encode: defaultCodec.encode, decode } };
    const { url, id, errors } = await startStreamApp(platform, { handler, settings });
    const page = await openStream(url);
    await expect.poll(() => page.values).toEqual(['one']);
    open();
    expect(await page.ended).toBe(true);
    const again = await readStream(url, { headers: { 'last-event-id': page.ids.at(-1) } });
    expect(again.response.statusCode).toBe(422);
    expect(errors).toEqual([`The stream of job ${id} could not be read: Error: Unknown key.`]);
  });

  it('lets a client reconnect if the store has failed', async () => {
    const stream = () => {
      throw new StoreFailedError('The disk is gone.');
    };
    const route = (response, _queue, id) => sendStream(response, { stream }, id);
    const { url, errors } = await startStreamApp(platform, { route });
    expect((await readStream(url)).response.statusCode).toBe(200);
    expect(errors).toEqual([expect.stringContaining('could not be read: StoreFailedError')]);
  });

  it('passes global interceptors that wrap a result, time it out or set a header afterwards', async () => {
    const { handler, open } = twoParts();
    const finished = vi.fn();
    const intercept = (context, next) =>
      next.handle().pipe(
        timeout(5000),
        map((data) => ({ statusCode: 200, data })),
        tap({ next: () => context.switchToHttp().getResponse().header('x-duration', '1'), complete: finished }),
      );
    const providers = [{ provide: APP_INTERCEPTOR, useValue: { intercept } }];
    const { url, errors } = await startStreamApp(platform, { handler, providers });
    const page = await openStream(url);
    expect(finished).toHaveBeenCalledOnce();
    open();
    await page.ended;
    expect([page.values, errors]).toEqual([['one', 'two'], []]);
  });

  it('keeps the headers of CORS, of the route and of a hook that runs before sending', async () => {
    const route = (response, queue, id) => sendStream(response.header('set-cookie', ['a=1', 'b=2']), queue, id);
    function configure(app) {
      app.enableCors({ origin: 'https://app.example', credentials: true });
      const framework = app.getHttpAdapter().getInstance();
      if (platform === 'express') framework.use((_, response, next) => next(void response.header('x-hook', 'ran')));
      else {
        framework.addHook('onSend', async (_, reply) => {
          await new Promise((resolve) => setTimeout(resolve, 5));
          reply.header('x-hook', 'ran');
        });
      }
    }
    const { url } = await startStreamApp(platform, { handler: streaming('one'), route, configure });
    const { values, response } = await readStream(url);
    expect(values).toEqual(['one']);
    expect(response.headers).toMatchObject({
      'access-control-allow-origin': 'https://app.example',
      'set-cookie': ['a=1', 'b=2'],
      'x-hook': 'ran',
    });
  });

  it('responds to HEAD without reading the stream', async () => {
    const { url, queue, errors } = await startStreamApp(platform);
    const stream = vi.spyOn(queue, 'stream');
    const { statusCode, headers } = (await readStream(url, { method: 'HEAD' })).response;
    expect([statusCode, headers['content-type']]).toEqual([200, 'text/event-stream; charset=utf-8']);
    expect([stream.mock.calls, errors]).toEqual([[], []]);
  });

  it('pings every 15 seconds, and stops everything when the client leaves', async () => {
    const { url, queue, errors } = await startStreamApp(platform);
    const stream = vi.spyOn(queue, 'stream');
    useFakeIntervals();
    const page = await openStream(url);
    vi.advanceTimersByTime(44_999);
    await vi.waitUntil(() => page.comments > 0, { interval: 0 }).then(() => page.response.destroy());
    await once(stream.mock.calls[0][1].signal, 'abort');
    expect([page.comments, vi.getTimerCount(), errors]).toEqual([2, 0, []]);
  });

  it('does nothing for a client that left before the call', async () => {
    const called = gate();
    async function route(response, queue, id) {
      client.destroy();
      await once(response.raw ?? response, 'close');
      useFakeIntervals();
      sendStream(response, queue, id);
      setImmediate(called.open);
    }
    const { url, queue, errors } = await startStreamApp(platform, { route });
    const stream = vi.spyOn(queue, 'stream');
    const client = stalledClient(url);
    await called.opened;
    expect([stream.mock.calls, vi.getTimerCount(), errors]).toEqual([[], 0, []]);
  });

  it('stops reading for a pipelined request whose client has left', async () => {
    const { url, queue } = await startStreamApp(platform);
    const stream = vi.spyOn(queue, 'stream');
    useFakeIntervals();
    const client = stalledClient(url, 2);
    await vi.waitUntil(() => stream.mock.calls.length === 2);
    client.destroy();
    await vi.waitUntil(() => stream.mock.calls[0][1].signal.aborted);
    vi.advanceTimersByTime(15_000);
    expect([stream.mock.calls[1][1].signal.aborted, vi.getTimerCount()]).toEqual([true, 0]);
  });

  it.each(['reads again', 'leaves'])('reads no further than a slow client, until it %s', async (ending) => {
    const source = largeSource();
    const route = (response, _queue, id) => sendStream(response, source, id);
    const { url, server, errors } = await startStreamApp(platform, { route });
    const client = stalledClient(url);
    const [, response] = await once(server, 'request');
    await vi.waitUntil(() => response.socket.writableLength > 0);
    expect(source.yielded).toBeLessThan(128);
    expect(response.writableLength).toBeLessThan(512 * 1024);
    if (ending === 'leaves') client.destroy();
    else client.resume();
    await vi.waitUntil(() => source.isClosed);
    expect([source.yielded === 256, errors]).toEqual([ending === 'reads again', []]);
  });
});

it('explains why nothing is sent with passthrough on Express', async () => {
  const { url, errors } = await startStreamApp('express', { passthrough: true });
  await readStream(url);
  await expect.poll(() => errors).toEqual([expect.stringContaining('from @Res() without passthrough')]);
});

it("works with Fastify's simulated requests", async () => {
  const { app, id } = await startStreamApp('fastify', { handler: streaming('one') });
  expect((await app.inject(`/${id}`)).body).toContain('"values":["one"]');
});

it('rejects arguments that are not a response and a queue', () => {
  expect(() => sendStream(undefined, largeSource(), 'id')).toThrow('Inject it with @Res()');
  expect(() => sendStream({ raw: {} }, largeSource(), 'id')).toThrow('Inject it with @Res()');
  expect(() => sendStream({ raw: {}, hijack() {} }, 'answers', 'id')).toThrow('must be a queue');
});

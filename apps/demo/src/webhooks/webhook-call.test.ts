import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { RateLimited, UnrecoverableError } from '@holdfast/nestjs';
import { SeededRandom } from '@holdfast/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Order } from '../orders/order.js';
import { Receiver } from '../receiver/receiver.js';
import { callWebhook } from './webhook-call.js';

const order: Order = {
  orderId: '3f0c2a54-9d3e-4a55-8b36-1f4f4d0c7a10',
  placedAtMs: 0,
  customer: { name: 'Ada', email: 'ada@example.org' },
  items: [{ sku: 'rope', quantity: 2, unitPriceCents: 100 }],
};

let receiver: Receiver;

beforeEach(async () => {
  receiver = await Receiver.start(new SeededRandom(1));
});

afterEach(() => receiver.onApplicationShutdown());

const never = new AbortController().signal;

describe('callWebhook', () => {
  it('succeeds when the receiver is healthy', async () => {
    receiver.setMode('healthy');
    expect(await callWebhook(receiver.url, order, never)).toEqual({ status: 200 });
    expect(receiver.report().responses.ok).toBe(1);
  });

  it('includes the response in the error', async () => {
    receiver.setMode('error');
    await expect(callWebhook(receiver.url, order, never)).rejects.toThrow(
      'The receiver returned 500: Database unavailable.',
    );
  });

  it('throws UnrecoverableError on 410', async () => {
    receiver.setMode('gone');
    await expect(callWebhook(receiver.url, order, never)).rejects.toThrow(UnrecoverableError);
  });

  it('throws RateLimited for the time in Retry-After on 429', async () => {
    receiver.setMode('busy');
    await expect(callWebhook(receiver.url, order, never)).rejects.toEqual(new RateLimited(3_000));
  });

  it('times out when the receiver hangs', async () => {
    receiver.setMode('hang');
    await expect(callWebhook(receiver.url, order, never)).rejects.toThrow('No response within 2000 ms');
  });

  it('times out even after a garbage collection', async () => {
    receiver.setMode('hang');
    const call = callWebhook(receiver.url, order, new AbortController().signal);
    await expect.poll(() => receiver.report().responses.hang).toBe(1);
    collectGarbage();
    await expect(call).rejects.toThrow('No response within 2000 ms');
  });

  it('sends nothing if the signal is already aborted', async () => {
    receiver.setMode('healthy');
    await expect(callWebhook(receiver.url, order, AbortSignal.abort(new Error('too late')))).rejects.toThrow(
      'too late',
    );
    expect(receiver.report().responses.ok).toBe(0);
  });

  it('stops immediately when the signal aborts', async () => {
    receiver.setMode('hang');
    const abort = new AbortController();
    const call = callWebhook(receiver.url, order, abort.signal);
    abort.abort(new Error('shutting down'));
    await expect(call).rejects.toThrow('shutting down');
  });

  it('throws a retryable error if the connection fails', async () => {
    const { url } = receiver;
    await receiver.onApplicationShutdown();
    const failure = await callWebhook(url, order, never).catch((error: unknown) => error);
    expect(failure).toBeInstanceOf(Error);
    expect(failure).not.toBeInstanceOf(UnrecoverableError);
  });
});

describe('the flaky receiver', () => {
  it('produces every kind of response, repeatably for a given seed', async () => {
    const { nextResponse, RESPONSE_KINDS } = await import('../receiver/receiver-mode.js');
    const responses = (seed: number) => {
      const random = new SeededRandom(seed);
      return Array.from({ length: 300 }, () => nextResponse('flaky', random));
    };
    expect(new Set(responses(7))).toEqual(new Set(RESPONSE_KINDS));
    expect(responses(7)).toEqual(responses(7));
    expect(responses(8)).not.toEqual(responses(7));
  });

  it('shuts down while requests are hanging', async () => {
    receiver.setMode('hang');
    const call = callWebhook(receiver.url, order, never).catch((error: unknown) => error);
    await expect.poll(() => receiver.report().responses.hang).toBe(1);
    await receiver.onApplicationShutdown();
    expect(await call).toBeInstanceOf(Error);
  });
});

function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  const collect: unknown = runInNewContext('gc');
  if (typeof collect !== 'function') throw new Error('Could not expose gc().');
  collect();
}

import { expect, it } from 'vitest';
import type { Port } from '../protocol/port.js';
import { PortClient } from './port-client.js';

const NOTHING = { opened: () => {}, rejected: () => {}, notice: () => {}, ended: () => {}, fatal: () => {} };

/** A port whose host replies instantly. Like Node, it delivers messages back to back for as long as there are any. */
class PromptPort implements Port {
  posted: { readonly calls: readonly { readonly call: number }[] }[] = [];
  #notify: (message: unknown) => void = () => {};

  listen(onMessage: (message: unknown) => void): void {
    this.#notify = onMessage;
  }

  post(message: unknown): void {
    this.posted.push(message as (typeof this.posted)[number]);
  }

  receive(): undefined {}

  yieldToEventLoop(then: () => void): void {
    setImmediate(then);
  }

  close(): void {}

  open(): void {
    this.#notify({ kind: 'opened', greeting: undefined });
  }

  /** Replies to posted calls until none are left. Returns how many messages it delivered in a row. */
  async deliver(): Promise<number> {
    let count = 0;
    for (let message = this.posted.shift(); message !== undefined; message = this.posted.shift()) {
      this.#notify({ kind: 'results', results: message.calls.map(({ call }) => ({ call, result: undefined })) });
      count++;
      // Node runs the nextTick queue between two messages.
      await new Promise<void>((resolve) => process.nextTick(() => process.nextTick(resolve)));
    }
    return count;
  }
}

function attached() {
  const client = new PortClient(
    (work) => work(),
    () => {},
  );
  const port = new PromptPort();
  client.attach(port, NOTHING);
  port.open();
  return { client, port };
}

it('yields to the event loop when every result triggers another call', async () => {
  const { client, port } = attached();
  let results = 0;
  const request = (): void => {
    client.send('echo', undefined, {
      outcomeWhenLost: 'unknown',
      settled: () => {
        results++;
        request();
      },
    });
  };
  request();
  await new Promise((resolve) => process.nextTick(resolve));
  const inRow = await port.deliver();
  expect(inRow).toBeGreaterThan(8);
  expect(inRow).toBeLessThan(100);
  expect([results, port.posted.length]).toEqual([inRow - 1, 0]);
  await new Promise((resolve) => setImmediate(resolve));
  expect(port.posted).toHaveLength(1);
  expect(await port.deliver()).toBeGreaterThan(8);
});

/** Every result triggers a call that is flushed immediately, like a full batch. */
async function burstOfLargeCalls() {
  const { client, port } = attached();
  const errors: unknown[] = [];
  const settled = (error: unknown): void => {
    if (errors.push(error) < 100) request();
  };
  const request = (): void => {
    client.send('echo', undefined, { outcomeWhenLost: 'unknown', settled }, 128 * 1024);
    client.flush();
  };
  request();
  return { client, port, errors, inRow: await port.deliver() };
}

it('yields after a few calls if they are large, even when they are flushed immediately', async () => {
  expect((await burstOfLargeCalls()).inRow).toBe(2);
});

it('processes a deferred result when it drains the port of a lost host', async () => {
  const { client, port, errors } = await burstOfLargeCalls();
  expect(errors).toEqual([undefined]);
  client.drain(port, NOTHING);
  expect(errors).toEqual([undefined, undefined]);
});

it('does not yield when messages arrive one at a time', async () => {
  const { client, port } = attached();
  for (let lone = 0; lone < 200; lone++) {
    const replied = new Promise<void>((resolve) => {
      client.send('echo', undefined, { outcomeWhenLost: 'unknown', settled: () => resolve() });
    });
    await new Promise((resolve) => process.nextTick(resolve));
    expect(port.posted, `call ${lone}`).toHaveLength(1);
    await port.deliver();
    await replied;
    await new Promise((resolve) => setImmediate(resolve));
  }
});

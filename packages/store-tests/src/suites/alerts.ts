import 'reflect-metadata';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { AlertMessage, JobStore } from '@holdfast/contract';
import { Operator } from '@holdfast/core/internal/operator';
import { HoldfastModule, type StoreSource } from '@holdfast/nestjs';
import { Test } from '@nestjs/testing';
import { expect, onTestFinished } from 'vitest';

const WITHIN = { timeout: 30_000, interval: 50 };

/** @param source describes the same empty store on every call */
export async function checkAlertsAcrossApplications(source: () => StoreSource): Promise<void> {
  const { webhook, received } = await startReceiver();
  const store = await source().open({ timeoutMs: 60_000 });
  const { alerts } = new Operator({ store, warn: expect.unreachable });
  const boot = async () => {
    const imports = [HoldfastModule.forRoot({ store: source(), alerts: { webhook } })];
    const app = await Test.createTestingModule({ imports }).compile();
    return app.init();
  };
  try {
    await addDeadJob(store);
    for (let boots = 0; boots < 2; boots++) {
      const apps = [await boot(), await boot()];
      try {
        await expect.poll(() => received.length, WITHIN).toBeGreaterThan(0);
        expect(await alerts.test({ actor: 'test', role: 'operator' })).toEqual({ delivered: true });
      } finally {
        for (const app of apps) await app.close();
      }
    }
    expect(received.map((message) => message.alerts.map(({ kind }) => kind))).toEqual([['newError'], [], []]);
    expect((await alerts.list({ limit: 10 })).alerts).toMatchObject([{ id: received[0]!.alerts[0]!.id }]);
  } finally {
    await store.close();
  }
}

async function addDeadJob(store: JobStore): Promise<void> {
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}', maxAttempts: 1 }]);
  const { id, token } = (await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' }))[0]!;
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await store.fail([{ id, token, then: 'dead', error: { class: 'Error', message: 'The mailbox is full' } }]);
}

async function startReceiver(): Promise<{ webhook: string; received: AlertMessage[] }> {
  const received: AlertMessage[] = [];
  const server = createServer(async (request, response) => {
    received.push((await json(request)) as AlertMessage);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { webhook: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, received };
}

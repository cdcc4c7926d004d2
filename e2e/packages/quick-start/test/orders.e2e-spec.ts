// Run by the generated application's own e2e test setup, Jest or Vitest, on the real log store.
import { setTimeout } from 'node:timers/promises';
import { getQueueToken, type Queue } from '@holdfast/nestjs';
import type { INestApplication } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import request from 'supertest';
import { AppModule } from '../src/app.module.js';
import { Pool } from '../src/billing/billing.module.js';

async function start(): Promise<INestApplication> {
  const module = await Test.createTestingModule({ imports: [AppModule] }).compile();
  return module.createNestApplication().init();
}

it('runs the job of a request, and stores a class instance with a date', async () => {
  class Order {
    email = 'ada@example.org';
    placedAt = new Date(0);
  }
  const app = await start();
  const queue = app.get<Queue>(getQueueToken('receipts'));
  const { body } = await request(app.getHttpServer()).post('/orders').send(new Order()).expect(201);
  await queue.waitFor(body.id);
  const { id } = await queue.enqueue('send', new Order(), { delayMs: 60_000 });
  expect(await queue.job(id)).toMatchObject({ payload: { placedAt: new Date(0) } });
  await app.close();
}, 30_000);

it('lets a running handler finish before app.close() closes its pool', async () => {
  const app = await start();
  const { events } = app.get(Pool);
  await request(app.getHttpServer()).post('/invoices').expect(201);
  while (events.length === 0) await setTimeout(5);
  await app.close();
  expect(events).toEqual(['acquired', 'released', 'closed']);
}, 30_000);

import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { getQueueToken, HoldfastModule, logStore, type Queue } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import request from 'supertest';
import { expect, it, onTestFinished } from 'vitest';
import { ProblemFilter } from '../http/problem.filter.js';
import { ORDERS, type OrderJobs } from '../orders/queues.js';
import { APPROVAL_CENTS_MIN, APPROVAL_TIMEOUT_MS } from './approval.js';
import { FulfillmentModule } from './fulfillment.module.js';

async function placeOrder(unitPriceCents = APPROVAL_CENTS_MIN) {
  const root = HoldfastModule.forRoot({ store: logStore() });
  const module = await Test.createTestingModule({
    imports: [root, FulfillmentModule, HoldfastTestingModule],
  }).compile();
  const app = module.createNestApplication({ logger: false }).useGlobalFilters(new ProblemFilter());
  onTestFinished(() => app.close());
  await app.init();
  const orders = app.get<Queue<OrderJobs>>(getQueueToken(ORDERS.queue));
  const { id } = await orders.enqueue(ORDERS.job, {
    orderId: randomUUID(),
    placedAtMs: 0,
    customer: { name: 'Ada', email: 'ada@example.org' },
    items: [{ sku: 'lantern', quantity: 1, unitPriceCents }],
  });
  const jobs = app.get(HoldfastTesting);
  await jobs.drain();
  const http = () => request(app.getHttpServer());
  return {
    jobs,
    steps: async () => (await orders.steps(id))?.map(({ name }) => name),
    pending: async () => (await http().get('/approvals').expect(200)).body,
    decide: (decision: string, jobId = id) => http().post(`/approvals/${jobId}`).send({ decision }),
  };
}

it('ships a small order without approval', async () => {
  const { steps, decide } = await placeOrder(APPROVAL_CENTS_MIN - 1);
  expect(await steps()).toEqual(['charge', 'ship']);
  await decide('reject').expect(409);
});

it.each([
  ['approve', 'reject', 'ship'],
  ['reject', 'approve', 'refund'],
])('follows the first of the decisions %s and %s', async (first, second, lastStep) => {
  const { jobs, steps, pending, decide } = await placeOrder();
  expect(await pending()).toMatchObject([{ customer: 'Ada', totalCents: APPROVAL_CENTS_MIN }]);
  await decide(first).expect(200);
  await decide(second).expect(409);
  await jobs.drain();
  expect(await steps()).toEqual(['charge', 'approval', lastStep]);
  expect(await pending()).toEqual([]);
});

it('refunds an order that gets no valid decision in time', async () => {
  const { jobs, steps, decide } = await placeOrder();
  await decide('maybe').expect(400);
  await decide('approve', 'unknown').expect(404);
  await jobs.advance(APPROVAL_TIMEOUT_MS);
  expect(await steps()).toEqual(['charge', 'approval', 'refund']);
});

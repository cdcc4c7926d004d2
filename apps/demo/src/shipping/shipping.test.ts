import 'reflect-metadata';
import { getFlowsToken, getQueueToken, HoldfastModule, logStore } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import request from 'supertest';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ProblemFilter } from '../http/problem.filter.js';
import { SHIPPING } from './shipment.js';
import { ShippingModule } from './shipping.module.js';

vi.mock('node:timers/promises', () => ({ setTimeout: async () => {} }));

async function start() {
  const root = HoldfastModule.forRoot({ store: logStore() });
  const module = await Test.createTestingModule({ imports: [root, ShippingModule, HoldfastTestingModule] }).compile();
  const app = module.createNestApplication({ logger: false }).useGlobalFilters(new ProblemFilter());
  onTestFinished(() => app.close());
  await app.init();
  const post = () => request(app.getHttpServer()).post('/shipments');
  return { app, post, flows: app.get(getFlowsToken()), jobs: app.get(HoldfastTesting) };
}

it('hands the parcel over with its label', async () => {
  const { app, post, jobs } = await start();
  await post().expect(201);
  expect(await jobs.drain()).toMatchObject({ completed: 6 });
  const [handOver] = jobs.enqueued({ name: 'hand-over' });
  const result = await app.get(getQueueToken(SHIPPING)).waitFor(handOver!.id);
  expect(result).toMatchObject({ label: { trackingNumber: expect.stringMatching(/^HF-/) } });
});

it('stops at the label while the printer is offline, and resumes there', async () => {
  const { post, flows, jobs } = await start();
  const { flowId } = (await post().send({ printerOfflineMs: 60_000 }).expect(201)).body;
  await jobs.drain();
  expect(await flows.get(flowId)).toMatchObject({ state: 'dead', counts: { completed: 3, dead: 3 } });

  vi.setSystemTime(Date.now() + 60_000);
  onTestFinished(() => void vi.useRealTimers());
  await flows.retry(flowId);
  expect((await jobs.drain()).runs.map(({ name }) => name)).toEqual(['print-label', 'hand-over', 'notify-customer']);
});

it('rejects an invalid duration and enqueues nothing', async () => {
  const { post, jobs } = await start();
  const { body } = await post().send({ printerOfflineMs: -1 }).expect(400);
  expect(body.detail).toContain('printerOfflineMs must be an integer');
  jobs.expectNotEnqueued();
});

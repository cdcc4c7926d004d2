// Runs docs/recipes/liveness-probe.md with a handler, a chunk and a step that hang, beside workers that are not stuck.
import 'reflect-metadata';
import { setTimeout } from 'node:timers/promises';
import {
  getStoreToken,
  HoldfastHealth,
  HoldfastModule,
  HoldfastWorkers,
  type Job,
  logStore,
  Queue,
  type StepContext,
} from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { LivenessController } from './liveness.controller.js';

@Module({
  imports: [HoldfastModule.forRoot({ store: logStore({ directory: process.env.DIRECTORY ?? '' }) })],
  controllers: [LivenessController],
})
class AppModule {}

const app = await NestFactory.create(AppModule, { logger: false });
await app.listen(0, '127.0.0.1');

async function probeUntil(stuckWorkers: number) {
  for (; ; await setTimeout(20)) {
    const response = await fetch(`${await app.getUrl()}/live`);
    const { stuck } = (await response.json()) as { stuck: string[] };
    if (stuck.length === stuckWorkers) return [response.status, ...stuck];
  }
}

let release = () => {};
const released = new Promise<void>((resolve) => {
  release = resolve;
});
const hang = () => released;
const HOUR = 3_600_000;
const WORKERS = {
  busy: { concurrency: 1, timeoutMs: HOUR, handler: hang },
  aborting: { timeoutMs: 50, handler: (_: Job, { signal }: StepContext) => setTimeout(HOUR, null, { signal }) },
  sleeping: { timeoutMs: HOUR, handler: (_: Job, { step }: StepContext) => step.sleep('wait', HOUR) },
  handler: { timeoutMs: 50, handler: hang },
  chunk: { timeoutMs: 50, chunks: { job: { size: 2, handler: hang } } },
  step: { handler: (_: Job, { step }: StepContext) => step.run('call', hang, { timeoutMs: 50 }) },
};
for (const [queue, options] of Object.entries(WORKERS)) {
  const job = { name: 'job', payload: null, maxAttempts: 1 };
  await new Queue(queue, { store: app.get(getStoreToken()) }).enqueueMany([job, job]);
  app.get(HoldfastWorkers).create({ queue, ...options });
}
const hanging = await probeUntil(3);
const health = (await app.get(HoldfastHealth).check()).status;
release();
console.log(`probes ${JSON.stringify({ hanging, health, ended: await probeUntil(0) })}`);
await app.close();

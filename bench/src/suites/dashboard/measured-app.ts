import 'reflect-metadata';
import type { AddressInfo } from 'node:net';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { JobFilter, JobStore } from '@holdfast/contract';
import { HOLDFAST_STORE, HoldfastAdminModule, HoldfastModule, logStore } from '@holdfast/nestjs';
import { type INestApplication, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { processorTime } from '../../runner/processor-time.js';
import { LOAD_JOB, type OfferedFigures, offerLoad } from './offered-load.js';
import { type SearchFigures, timedSearch } from './timed-search.js';

/*
 * The application under test: Nest with a log store and the admin API. It runs the commands that its parent process
 * sends.
 */

export type Command =
  | { readonly kind: 'enqueue'; readonly forMs: number }
  | { readonly kind: 'offer'; readonly jobsPerSecond: number; readonly forMs: number }
  | { readonly kind: 'search'; readonly filter: JobFilter }
  | { readonly kind: 'watchLoop' }
  | { readonly kind: 'loopBlockedMs' }
  | { readonly kind: 'processorMs' }
  | { readonly kind: 'close' };

export type Reply =
  | { readonly port: number }
  | { readonly value: number }
  | { readonly offered: OfferedFigures }
  | { readonly searched: SearchFigures };

const PRODUCERS = 64;

const [, , directory] = process.argv;
if (directory === undefined || process.send === undefined)
  throw new Error('This script is started by the dashboard suite, with a directory as its argument.');
const app = await start(directory);
const store = app.get<JobStore>(HOLDFAST_STORE);
const loop = monitorEventLoopDelay({ resolution: 1 });
process.on('message', (order: Command) => void execute(order).then(reply));
reply({ port: (app.getHttpServer().address() as AddressInfo).port });

async function start(into: string): Promise<INestApplication> {
  class Measured {}
  Module({
    imports: [
      HoldfastModule.forRoot({ store: logStore({ directory: into }) }),
      HoldfastAdminModule.forRoot({
        path: '/ops',
        // Each dashboard is a different user, so that per-user rate limits do not affect the measurement.
        authorize: ({ headers }) => ({ role: 'viewer', actor: String(headers['x-bench-actor'] ?? 'bench') }),
      }),
    ],
  })(Measured);
  const application = await NestFactory.create(Measured, { logger: ['error', 'warn'] });
  await application.listen(0, '127.0.0.1');
  return application;
}

async function execute(order: Command): Promise<Reply> {
  switch (order.kind) {
    case 'enqueue':
      return { value: await enqueuedPerSecond(order.forMs) };
    case 'offer':
      return { offered: await offerLoad(store, order.jobsPerSecond, order.forMs) };
    case 'search':
      return { searched: await timedSearch(store, order.filter) };
    case 'watchLoop':
      loop.reset();
      loop.enable();
      return { value: 0 };
    case 'loopBlockedMs':
      loop.disable();
      return { value: loop.max / 1e6 };
    case 'processorMs':
      return { value: processorTime().process / 1000 };
    case 'close':
      await app.close();
      setImmediate(() => process.disconnect());
      return { value: 0 };
  }
}

/** Runs concurrent producers, each of which awaits its enqueue before starting the next. */
async function enqueuedPerSecond(forMs: number): Promise<number> {
  const startMs = performance.now();
  let jobs = 0;
  const produce = async () => {
    while (performance.now() - startMs < forMs) {
      await store.enqueue([LOAD_JOB]);
      jobs++;
    }
  };
  await Promise.all(Array.from({ length: PRODUCERS }, produce));
  return (jobs * 1000) / (performance.now() - startMs);
}

function reply(message: Reply): void {
  process.send?.(message);
}

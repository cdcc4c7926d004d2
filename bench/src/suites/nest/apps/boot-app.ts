// Boots the smallest application of one kind, and prints what the process has used. Only that kind's library is loaded.
import 'reflect-metadata';
import { type INestApplication, Module, type ModuleMetadata } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';

export type BootKind = keyof typeof APPLICATIONS;

export interface BootCost {
  readonly cpuMs: number;
  readonly residentMb: number;
}

const QUEUE = 'orders';
const [kind, directory, redisPort] = process.argv.slice(2) as [BootKind, string, string];

const APPLICATIONS = {
  bare: () => listen({}),
  bullmq: withBullmq,
  holdfast: () => withHoldfast({ dashboard: false }),
  dashboard: () => withHoldfast({ dashboard: true }),
};

async function listen(metadata: ModuleMetadata): Promise<INestApplication> {
  @Module(metadata)
  class AppModule {}

  const app = await NestFactory.create(AppModule, { logger: ['error'] });
  await app.listen(0, '127.0.0.1');
  return app;
}

async function withBullmq(): Promise<INestApplication> {
  const { BullModule, Processor, WorkerHost } = await import('@nestjs/bullmq');

  @Processor(QUEUE)
  class Orders extends WorkerHost {
    async process(): Promise<void> {}
  }

  const connection = { host: '127.0.0.1', port: Number(redisPort) };
  const imports = [BullModule.forRoot({ connection }), BullModule.registerQueue({ name: QUEUE })];
  const app = await listen({ imports, providers: [Orders] });
  await app.get(Orders).worker.waitUntilReady();
  return app;
}

async function withHoldfast({ dashboard }: { dashboard: boolean }): Promise<INestApplication> {
  const { HoldfastAdminModule, HoldfastModule, logStore, Processor, WorkerHost } = await import('@holdfast/nestjs');

  @Processor(QUEUE)
  class Orders extends WorkerHost {
    async process(): Promise<void> {}
  }

  const store = logStore({ directory });
  const imports = [HoldfastModule.forRoot({ store }), HoldfastModule.registerQueue({ name: QUEUE })];
  if (dashboard) imports.push(HoldfastAdminModule.forRoot({ path: '/queues' }));
  return listen({ imports, providers: [Orders] });
}

const app = await APPLICATIONS[kind]();
const { user, system } = process.cpuUsage();
const cost: BootCost = { cpuMs: (user + system) / 1000, residentMb: process.memoryUsage.rss() / 1e6 };
console.log(JSON.stringify(cost));
await app.close();

import 'reflect-metadata';
import process from 'node:process';
import { getQueueToken, HoldfastModule, Processor, type Queue, WorkerHost } from '@holdfast/nestjs';
import { mysqlStore } from '@holdfast/store-mysql';
import { postgresStore } from '@holdfast/store-postgres';
import { type DynamicModule, type INestApplicationContext, Module, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { Queue as BullQueue } from 'bullmq';
import type { Database } from '../../runner/databases.js';
import { countStatements } from './count-statements.js';

/*
 * A Nest application with an idle processor for each queue. It replies to each `count` message with the number of
 * statements sent so far. Each queue first runs one job, because a queue that has never had one could be cheaper.
 */

export type Command = 'count' | 'close';
export type Library = 'Holdfast' | 'BullMQ';

type Arguments = [Library, Database['kind'], string, string, string];

const [library, kind, connectionString, schema, queues] = process.argv.slice(2) as Arguments;
const names = Array.from({ length: Number(queues) }, (_, index) => `idle-${index}`);
const statements = countStatements();
const application = await (library === 'BullMQ' ? withBullmq() : withHoldfast());

process.on('disconnect', () => process.exit(1));
process.on('message', async (command: Command) => {
  if (command === 'close') await application.close();
  process.send?.(statements());
});
process.send?.(statements());

async function withHoldfast(): Promise<INestApplicationContext> {
  const store = (kind === 'postgres' ? postgresStore : mysqlStore)({ connectionString, schema });
  const imports = [HoldfastModule.forRoot({ store }), ...names.map((name) => HoldfastModule.registerQueue({ name }))];
  const app = await start(imports, (name) => {
    @Processor(name)
    class IdleProcessor extends WorkerHost {
      async process(): Promise<void> {}
    }
    return IdleProcessor;
  });
  for (const name of names) await app.get<Queue>(getQueueToken(name)).enqueue('noop', null);
  return app;
}

async function withBullmq(): Promise<INestApplicationContext> {
  const { BullModule, ...bull } = await import('@nestjs/bullmq');
  const { selectPostgresBackend } = await import('../nest/apps/bullmq-postgres.js');
  const connection = selectPostgresBackend(connectionString, schema);
  const imports = [BullModule.forRoot({ connection }), ...names.map((name) => BullModule.registerQueue({ name }))];
  const app = await start(imports, (name) => {
    @bull.Processor(name)
    class IdleProcessor extends bull.WorkerHost {
      async process(): Promise<void> {}
    }
    return IdleProcessor;
  });
  for (const name of names) await app.get<BullQueue>(bull.getQueueToken(name)).add('noop', {});
  return app;
}

function start(imports: DynamicModule[], processorOf: (queue: string) => Type): Promise<INestApplicationContext> {
  @Module({ imports, providers: names.map(processorOf) })
  class AppModule {}

  return NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] });
}

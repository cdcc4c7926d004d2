import 'reflect-metadata';
import process from 'node:process';
import { getQueueToken, HoldfastModule, Processor, type Queue, WorkerHost } from '@holdfast/nestjs';
import { mysqlStore } from '@holdfast/store-mysql';
import { postgresStore } from '@holdfast/store-postgres';
import { Module, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { Database } from '../../runner/databases.js';
import { countStatements } from './count-statements.js';

/*
 * A Nest application with an idle processor for each queue. It replies to each `count` message with the number of
 * statements sent so far.
 */

export type Command = 'count' | 'close';

const [kind, connectionString, schema, queues] = process.argv.slice(2) as [Database['kind'], string, string, string];
const names = Array.from({ length: Number(queues) }, (_, index) => `idle-${index}`);
const store = (kind === 'postgres' ? postgresStore : mysqlStore)({ connectionString, schema });

@Module({
  imports: [HoldfastModule.forRoot({ store }), ...names.map((name) => HoldfastModule.registerQueue({ name }))],
  providers: names.map(processorOf),
})
class AppModule {}

const statements = countStatements();
const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] });
// A queue that has never had a job could be cheaper than one that has become idle.
for (const name of names) await app.get<Queue>(getQueueToken(name)).enqueue('noop', null);

process.on('disconnect', () => process.exit(1));
process.on('message', async (command: Command) => {
  if (command === 'close') await app.close();
  process.send?.(statements());
});
process.send?.(statements());

function processorOf(queue: string): Type {
  @Processor(queue)
  class IdleProcessor extends WorkerHost {
    async process(): Promise<void> {}
  }
  return IdleProcessor;
}

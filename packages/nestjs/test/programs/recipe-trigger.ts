// Runs the trigger of docs/recipes/outbox.md: plain SQL inserts orders, and the relay enqueues the jobs.
import 'reflect-metadata';
import { setTimeout } from 'node:timers/promises';
import { getQueueToken, HoldfastModule, logStore } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import pg from 'pg';
import { OutboxModule } from './outbox/outbox.module.js';

@Module({
  imports: [HoldfastModule.forRoot({ store: logStore({ directory: process.env.DIRECTORY ?? '' }) }), OutboxModule],
})
class AppModule {}

const client = new pg.Client({ connectionString: process.env.DATABASE_URL });
await client.connect();
const { schema } = (await client.query('SELECT current_schema() AS schema')).rows[0];
await client.query(`BEGIN; INSERT INTO orders VALUES (1, 'eve@example.org'); ROLLBACK`);
await client.query(`SET search_path TO pg_catalog;
  INSERT INTO ${schema}.orders VALUES (2, '"ada"@example.org'), (9007199254740993, 'bob@example.org')`);

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] });
while ((await client.query(`SELECT 1 FROM ${schema}.outbox WHERE refused IS NULL`)).rowCount) await setTimeout(20);
const jobs: string[] = [];
for await (const { name, payload, maxAttempts } of app.get(getQueueToken('receipts')).jobs()) {
  jobs.push(`${name} ${Object.values(payload as object).join(' ')} ${maxAttempts}`);
}
console.log(`jobs ${JSON.stringify(jobs.sort())}`);
await app.close();
await client.end();

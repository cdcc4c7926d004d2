// Runs docs/recipes/webhooks.md against endpoints that return 503 twice, 410, and 429 once.
import 'reflect-metadata';
import { createServer } from 'node:http';
import { type AddressInfo } from 'node:net';
import { getQueueToken, HoldfastModule, logStore } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import { WebhooksModule } from './webhooks/webhooks.module.js';

// Keeps the virtual clock from reaching the recipe's timeout during a slow request.
const PATIENCE = { patienceMs: 20_000 };

const calls: string[] = [];
const receiver = createServer((request, response) => {
  calls.push(`${request.url} ${request.headers['idempotency-key']}`);
  response.statusCode = request.url === '/gone' ? 410 : calls.length <= 2 ? 503 : 204;
  if (calls.length === 5) response.writeHead(429, { 'Retry-After': '120' });
  response.end();
});
await new Promise<void>((listening) => receiver.listen(0, '127.0.0.1', listening));
const origin = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;

const root = HoldfastModule.forRoot({ store: logStore({ directory: 'unused' }) });
const app = await Test.createTestingModule({ imports: [root, WebhooksModule, HoldfastTestingModule] }).compile();
await app.init();
const webhooks = app.get(getQueueToken('webhooks'));
const jobs = app.get(HoldfastTesting);
await webhooks.enqueue('order-placed', { url: `${origin}/down`, orderId: 'o-1' });
const down = await jobs.advance(3600_000, PATIENCE);
await webhooks.enqueue('order-placed', { url: `${origin}/gone`, orderId: 'o-2' });
const gone = await jobs.advance(3600_000, PATIENCE);
const toBusy = (orderId: string, group: string) =>
  webhooks.enqueue('order-placed', { url: `${origin}/busy`, orderId }, { group });
await toBusy('o-3', 'busy.example');
await jobs.drain();
await toBusy('o-4', 'other.example');
const busy = [await jobs.advance(119_999, PATIENCE), await jobs.advance(1, PATIENCE)];
const counts = ({ failed, completed, dead }: typeof down) => ({ failed, completed, dead });
console.log(
  `webhooks ${JSON.stringify({ calls, down: counts(down), gone: counts(gone), busy: busy.map(({ completed }) => completed) })}`,
);
await app.close();
receiver.close();

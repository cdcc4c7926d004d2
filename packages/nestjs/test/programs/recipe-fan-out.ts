// Runs docs/guides/flows.md with an event that is published twice, and a subscriber that dies and is retried.
import 'reflect-metadata';
import { getFlowsToken, HoldfastModule, HoldfastWorkers, type Job } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import { z } from 'zod';
import { OrderEvents } from './order-events.js';

const schemas = { 'order-placed': z.object({ orderId: z.string().startsWith('o-') }) };
const app = await Test.createTestingModule({
  imports: [
    HoldfastModule.registerQueue({ name: 'mail' }),
    HoldfastModule.registerQueue({ name: 'stock', defaults: { maxAttempts: 1 }, schemas }),
    HoldfastTestingModule,
  ],
  providers: [OrderEvents],
}).compile();
await app.init();

const handled: string[] = [];
let isStockDown = true;
function handler({ queue, payload }: Job<{ orderId: string }>) {
  if (queue === 'stock' && isStockDown) throw new Error('Unavailable');
  handled.push(`${queue} ${payload.orderId}`);
}
for (const queue of ['mail', 'stock']) app.get(HoldfastWorkers).create({ queue, handler });

const events = app.get(OrderEvents);
const rejected = await events.placed('invalid').catch(({ name }) => name);
const { id } = await events.placed('o-1');
await app.get(HoldfastTesting).drain();
const first = handled.splice(0);
isStockDown = false;
await events.placed('o-1');
await app.get(getFlowsToken()).retry(id);
await app.get(HoldfastTesting).drain();
console.log(`handled ${JSON.stringify({ rejected, first, retried: handled })}`);
await app.close();

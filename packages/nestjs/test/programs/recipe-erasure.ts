// Runs docs/recipes/erasing-personal-data.md, and prints which addresses are still in the log's files after each part.
import 'reflect-metadata';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import {
  eraseDeletedData,
  getQueueToken,
  getStoreToken,
  HoldfastAdminModule,
  HoldfastModule,
  HoldfastWorkers,
  type Job,
  logStore,
  type Queue,
  type StreamContext,
} from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ErasureService } from './erasure.service.js';

const directory = process.env.DIRECTORY ?? '';

@Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore({ directory }) }),
    HoldfastModule.registerQueue({ name: 'mail' }),
    HoldfastAdminModule.forRoot({
      path: '/admin',
      undoWindowMs: 0,
      authorize: () => ({ role: 'admin', actor: 'ada' }),
    }),
  ],
  providers: [ErasureService],
})
class AppModule {}

const app = await NestFactory.create(AppModule, { logger: false });
await app.listen(0, '127.0.0.1');
const mail: Queue = app.get(getQueueToken('mail'));
type Mail = Job<{ address: string }>;

app.get(HoldfastWorkers).create({
  queue: 'mail',
  async handler({ name, payload }: Job, { step, stream }: StreamContext) {
    await step.run('look up', () => payload);
    stream(payload);
    if (name === 'ship') await step.spawn('label', [{ queue: 'labels', name: 'print', payload }]);
    await step.sleep('wait', '1h');
  },
  chunks: {
    insert: {
      size: 3,
      waitMs: 1000,
      handler(jobs: readonly Job[]) {
        const addresses = (jobs as readonly Mail[]).map(({ payload }) => payload.address);
        if (addresses.includes('chunk@example.org')) throw new Error("Duplicate entry 'chunk@example.org'");
        if (addresses.includes('dead@example.com')) throw new Error('Unavailable');
      },
    },
  },
});

app.get(HoldfastWorkers).create({ queue: 'labels', handler: ({ payload }: Job) => payload });

async function until(holds: () => Promise<boolean>) {
  while (!(await holds())) await setTimeout(20);
}

function addressesLeft() {
  const files = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isFile());
  const text = files.map(({ name }) => readFileSync(join(directory, name), 'latin1')).join();
  return [...new Set(text.match(/[a-z]+(?=@example\.org)/g))].sort();
}

async function rest(path: string, body?: object) {
  const headers = { 'content-type': 'application/json', 'x-holdfast-request': '1', 'sec-fetch-site': 'same-origin' };
  const request = body && { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await fetch(`${await app.getUrl()}/admin/api/v1/${path}`, request);
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as { planId: string; rows: { id: string }[]; filter: object };
}

async function compacted() {
  await eraseDeletedData(app.get(getStoreToken()));
  return addressesLeft();
}

async function search(address: string) {
  const { id } = await mail.enqueue('remind', { address }, { delayMs: 3_600_000 });
  return { id, ...(await rest(`jobs?q=${encodeURIComponent(`queue:mail text:${address}`)}`)) };
}

const dedupe = { key: 'customer-7', onConflict: 'replace' } as const;
await mail.enqueue('remind', { address: 'replaced@example.org' }, { dedupe });
await until(async () => (await mail.counts()).scheduled === 1);
await mail.enqueue('remind', { address: 'anonymous' }, { dedupe, delayMs: 3_600_000 });
const replaced = await compacted();

for (const name of ['ada', 'bob']) {
  const { id } = await mail.enqueue('ship', { customerId: name, address: `${name}@example.org` });
  await until(async () => (await mail.steps(id))?.length === 3);
  await mail.send(id, 'note', `${name}@example.org`);
}
await app.get(ErasureService).erase('ada');
const ofOthers = addressesLeft();
await app.get(ErasureService).erase('bob');

const options = { name: 'insert', maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 10 } } as const;
const addresses = ['chunk@example.org', 'completed@example.com', 'dead@example.com'];
await mail.enqueueMany(addresses.map((address) => ({ ...options, payload: { customerId: address[1], address } })));
await until(() => mail.counts().then(({ dead, completed }) => dead + completed === 3));
await app.get(ErasureService).erase('h');
const inChunk = addressesLeft();
for await (const job of mail.jobs()) if (JSON.stringify(job.attemptLog).includes('chunk@')) await mail.erase([job.id]);
const afterChunk = await compacted();

const { rows } = await search('ids@example.org');
await rest('erasures', { ids: rows.map(({ id }) => id), reason: 'Erasure request' });
const byIds = await compacted();

const { id, filter } = await search('filter@example.org');
const { planId } = await rest('bulk/plans', { act: { kind: 'remove' }, selection: { filter } });
await rest('bulk/operations', { planId, reason: 'Erasure request' });
await until(async () => (await mail.job(id)) === undefined);
const byFilter = await compacted();
console.log(`left ${JSON.stringify({ replaced, ofOthers, inChunk, afterChunk, byIds, byFilter })}`);
await app.close();

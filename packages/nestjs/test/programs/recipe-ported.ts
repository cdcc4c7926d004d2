// Runs the examples in docs/guides/moving-from-bullmq.md, and tries what that guide says about names and mocks.
import 'reflect-metadata';
import { inspect } from 'node:util';
import { getQueueToken, HoldfastModule, InjectQueue, logStore, Queue } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { allSchedules } from './all-schedules.js';
import { VideosProcessor } from './videos.processor.js';

const logged: string[] = [];
console.error = (line) => logged.push(line);
globalThis.fetch = () => Promise.reject(new Error('Unavailable'));

const eventJobs: object[] = [];
const app = await Test.createTestingModule({
  imports: [
    HoldfastModule.forRoot({
      store: logStore({ directory: 'unused' }),
      onFailure: ({ job }) => void eventJobs.push(job),
    }),
    HoldfastModule.registerQueue({ name: 'videos' }),
    HoldfastTestingModule,
  ],
  providers: [VideosProcessor],
}).compile();
await app.init();
const videos: Queue = app.get(getQueueToken('videos'));
await videos.enqueue('check', { url: 'a.mp4' }, { maxAttempts: 2 });
await app.get(HoldfastTesting).advance(3_600_000);
const showsPayload = eventJobs.map((job) => `${inspect(job)} ${JSON.stringify(job)}`.includes('a.mp4'));
const names = await Promise.allSettled([0, 100, 101].map((bytes) => videos.enqueue('n'.repeat(bytes), null)));

for (let customer = 0; customer < 110; customer++) await videos.schedule(`customer-${customer}`, { cron: '0 8 * * *' });
let removed = 0;
for await (const { key } of allSchedules(videos)) removed += Number(await videos.removeSchedule(key));
await app.close();

@Injectable()
class Producer {
  constructor(@InjectQueue('videos') readonly queue: Queue) {}
}
const mock = { provide: getQueueToken('videos'), useValue: { enqueue: async () => ({ id: 'mocked' }) } };
const unit = await Test.createTestingModule({ providers: [Producer, mock] }).compile();
const { id } = await unit.get(Producer).queue.enqueue('check', null);
const statuses = names.map(({ status }) => status);
console.log(`ported ${JSON.stringify({ logged, showsPayload, names: statuses, removed, id })}`);

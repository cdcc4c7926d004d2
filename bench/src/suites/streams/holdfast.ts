import type { JobStore } from '@holdfast/contract';
import { openLogStore, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { openPostgresStore } from '@holdfast/store-postgres';
import { JOB_NAME, QUEUE } from '../../peers/compared-queue.js';
import type { StoreLocation } from '../../runner/temporary-store.js';
import type { Transport } from './plan.js';

const JOBS_PER_CALL = 1000;
/** A fixed count, so that the memory trace shows the deletion of streams at any size. */
const retention = { completed: { count: 1000 } };

export function openStore(location: StoreLocation): Promise<JobStore> {
  return location.kind === 'log'
    ? openLogStore({ directory: location.directory, shared: true, retention })
    : openPostgresStore({ connectionString: location.url, retention });
}

export async function openHoldfast(location: StoreLocation): Promise<Transport> {
  const store = await openStore(location);
  const queue = new Queue(QUEUE, { store });
  return {
    work({ streams }, produce) {
      startWorker({
        store,
        queue: QUEUE,
        concurrency: streams,
        handler: ({ payload }, { stream }: StreamContext<string>) => produce(payload as number, stream),
      });
    },
    async enqueue(jobs) {
      const inputs = Array.from({ length: jobs }, (_, payload) => ({ name: JOB_NAME, payload }));
      const ids: string[] = [];
      while (inputs.length > 0) {
        for (const { id } of await queue.enqueueMany(inputs.splice(0, JOBS_PER_CALL))) ids.push(id);
      }
      return ids;
    },
    async *read(id) {
      for await (const { values } of queue.stream(id)) yield values as readonly string[];
    },
  };
}

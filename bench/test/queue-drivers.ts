// The steps that scenarios share, on each library. A step that takes a pair uses BullMQ's half or Holdfast's.
import type { JobStore } from '@holdfast/contract';
import { Flows, Queue, startWorker } from '@holdfast/core';
import * as bullmq from 'bullmq';
import { onTestFinished, vi } from 'vitest';

export const until = (condition) => vi.waitUntil(condition, { timeout: 20_000, interval: 10 });

const STATES = { waiting: 'ready', prioritized: 'ready', delayed: 'scheduled', active: 'leased', failed: 'dead' };

/** Resources close in reverse order. */
function closeAfterTest(resource, ...args) {
  onTestFinished(() => resource.close(...args));
  return resource;
}

export function bullmqDriver(name: string, port: number) {
  const connection = { host: '127.0.0.1', port };
  const queue = closeAfterTest(new bullmq.Queue(name, { connection }));
  return withSharedSteps({
    pick: (value) => value,
    call: async (action, _other, id) => action(queue, id && (await queue.getJob(id))),
    add: async (options, _other, payload = 1) => (await queue.add('job', payload, options)).id,
    state: (id) => queue.getJobState(id).then((state) => STATES[state] ?? state),
    payloads: async () => (await queue.getJobs()).map((job) => job.data).sort(),
    remove: (id) => queue.remove(id),
    work: (handler, options) => closeAfterTest(new bullmq.Worker(name, handler, { connection, ...options }), true),
    async retryDelay(id, attempts) {
      await until(async () => (await queue.getJob(id)).attemptsMade === attempts);
      return (await queue.getJob(id)).delay;
    },
    async schedule(options) {
      await queue.upsertJobScheduler('key', options);
      return (await queue.getJobScheduler('key'))?.next;
    },
    async flow(opts) {
      const flows = closeAfterTest(new bullmq.FlowProducer({ connection }));
      const child = { name: 'child', queueName: name, opts };
      const { job, children } = await flows.add({ name: 'parent', queueName: name, children: [child] });
      return { parent: job.id, child: children[0].job.id };
    },
  });
}

export function holdfastDriver(name: string, store: JobStore) {
  const queue = new Queue(name, { store, defaults: { maxAttempts: 1 } });
  return withSharedSteps({
    pick: (_other, value) => value,
    call: async (_other, action, id) => action(queue, id && (await queue.job(id))),
    add: async (_other, options, payload = 1) => (await queue.enqueue('job', payload, options)).id,
    state: async (id) => (await queue.job(id))?.state ?? 'unknown',
    async payloads() {
      const { rows } = await store.browse({ queue: name }, { limit: 10, withPayload: true });
      return rows.map((row) => JSON.parse(row.payload)).sort();
    },
    remove: (id) => queue.remove([id]),
    work: (handler, _other, options) =>
      closeAfterTest(startWorker({ store, queue: name, handler, concurrency: 1, graceMs: 0, ...options })),
    async retryDelay(id, attempts) {
      const endedAtMs = await until(async () => (await queue.job(id)).attemptLog[attempts - 1]?.endedAtMs);
      return (await queue.job(id)).runAtMs - endedAtMs;
    },
    schedule: async (_other, options) => (await queue.schedule('key', options)).nextAtMs,
    async flow(_other, options) {
      const parent = queue.draft('parent', 1, { after: ['child'], ...options });
      return (await new Flows({ store }).enqueue({ child: queue.draft('child', 1), parent })).jobs;
    },
  });
}

function withSharedSteps(driver) {
  const reach = (id, ...states) => until(async () => states.includes(await driver.state(id)));
  return {
    ...driver,
    reach,
    /** Runs a worker until the job has ended. */
    async finish(id, handler = async () => {}, ...options) {
      const worker = driver.work(handler, ...options);
      await reach(id, 'completed', 'dead', 'unknown');
      await worker.close();
    },
    /** Starts the job, and returns a function that lets it and all later jobs complete. */
    async hold(id) {
      let release: () => void;
      const released = new Promise<void>((resolve) => {
        release = resolve;
      });
      driver.work(() => released);
      await reach(id, 'leased');
      return release;
    },
  };
}

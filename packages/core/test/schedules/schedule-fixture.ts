import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { Queue } from '../../src/producer/queue.js';
import { Schedules } from '../../src/schedules/schedules.js';
import { createScheduler } from '../../src/schedules/start-scheduler.js';

export const START_MS = Date.parse('2027-01-01T00:00:00Z');
export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;
export const hourly = { cron: '@hourly' };

export const running = [];
export const closeRunning = () => Promise.all(running.splice(0).map((part) => part.close({ graceMs: 0 })));

export function setUp(queueOptions = {}) {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const queue = new Queue('reports', { store, ...queueOptions });
  const events = [];
  async function start(declared = {}, through = store) {
    const scheduler = createScheduler({ store: through, clock });
    for (const name of ['tick', 'clockReset', 'error']) scheduler.on(name, (event) => events.push({ name, ...event }));
    for (const [key, options] of Object.entries(declared)) await scheduler.declare(queue, key, options);
    running.push(scheduler);
    await scheduler.start();
    await settled();
    return scheduler;
  }
  /** All jobs, oldest first, with their ticks in minutes since the start. */
  async function jobs() {
    const { rows } = await store.browse({}, { limit: 200 });
    const details = await Promise.all(rows.toReversed().map(({ id }) => store.job(id)));
    return details.map((job) => ({ ...job, minute: (job.meta.schedule.tickAtMs - START_MS) / MINUTE_MS }));
  }
  async function completeOne() {
    const [job] = await store.claim({ queues: ['reports'], limit: 1, leaseMs: 1000, worker: 'test' });
    await store.ack([job]);
    await settled();
  }
  const minutes = async () => (await jobs()).map(({ minute }) => minute);
  return { clock, store, queue, events, start, jobs, minutes, completeOne, all: new Schedules(store) };
}

export function withCommit(store, commit) {
  return withMethods(store, { commit });
}

export function withMethods(store, methods) {
  return new Proxy(store, { get: (_, name) => methods[name] ?? store[name]?.bind?.(store) ?? store[name] });
}

/** Gives the first schedule a zone that this process does not know, as a newer version of Node might. */
export async function storeUnknownZone(store) {
  const namespace = 'holdfast.schedules';
  const [{ key, value, dueAtMs }] = (await store.entries({ namespace, prefix: '', limit: 1 })).entries;
  await store.commit({ writes: [{ namespace, key, dueAtMs, value: value.replace('UTC', 'Europe/Future') }] });
}

import { randomUUID } from 'node:crypto';
import { type LogStore, openLogStore, Queue } from '@holdfast/core';
import { makeOrder } from '../../load/order.js';
import { JOB_NAME, QUEUE } from '../../peers/compared-queue.js';
import { serveStep } from '../../runner/steps.js';

const BATCH = 1000;
/** Ten frames, which is V8's default limit, make a stack of about 1 kB. */
const FRAMES = Array.from(
  { length: 10 },
  (_, depth) =>
    `\n    at async PaymentsClient.request (/app/node_modules/@shop/payments/dist/client.js:${100 + 37 * depth}:21)`,
).join('');

const jobOf = (number: number) => ({ queue: QUEUE, name: JOB_NAME, payload: JSON.stringify(makeOrder(number)) });

const FILLS = {
  plain: (store, jobs) => store.enqueue(jobs),
  dedupeKeys: (store, jobs) => store.enqueue(jobs.map((job) => ({ ...job, dedupe: { key: randomUUID() } }))),
  requestIds: (store, jobs) => Promise.all(jobs.map((job) => store.enqueue([job], { requestId: randomUUID() }))),
  async dead(store, jobs) {
    await store.enqueue(jobs);
    const claimed = await store.claim({ queues: [QUEUE], limit: BATCH, leaseMs: 60_000, worker: 'scale' });
    // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
    await store.fail(claimed.map(({ id, token }) => ({ id, token, error: paymentError(), then: 'dead' })));
  },
} satisfies Record<string, (store: LogStore, jobs: ReturnType<typeof jobOf>[]) => Promise<unknown>>;

export type Contents = keyof typeof FILLS;

function paymentError() {
  const message = `Charge ${randomUUID()} failed with status 503`;
  return { class: 'PaymentError', message, stack: `PaymentError: ${message}${FRAMES}` };
}

/** Returns the size of the log in bytes. */
async function fill(directory: string, contents: Contents, jobs: number): Promise<number> {
  const store = await openLogStore({ directory, retention: { dead: { count: jobs }, requestIds: { count: jobs } } });
  for (let first = 0; first < jobs; first += BATCH) {
    const batch = Array.from({ length: Math.min(BATCH, jobs - first) }, (_, index) => jobOf(first + index));
    await FILLS[contents](store, batch);
  }
  const { segments } = await store.storage();
  await store.close();
  return segments.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** @throws Error if the log does not hold all the jobs, which would understate the time */
async function open(directory: string, contents: Contents, jobs: number) {
  const [before, startMs] = [process.cpuUsage(), performance.now()];
  const store = await openLogStore({ directory });
  const [{ user, system }, elapsedMs] = [process.cpuUsage(before), performance.now() - startMs];
  const found = (await new Queue(QUEUE, { store }).counts())[contents === 'dead' ? 'dead' : 'ready'];
  await store.close();
  if (found !== jobs) throw new Error(`The log holds ${found} jobs, not ${jobs}.`);
  return { cpuMs: (user + system) / 1000, elapsedMs };
}

const STEPS = { fill, open };

export type Steps = typeof STEPS;

await serveStep(STEPS);

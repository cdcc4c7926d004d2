// The writer or the reader of all streams. Its argument is a `Location` and a `Load` as JSON.
import { setTimeout as pause } from 'node:timers/promises';
import { latencyPercentiles, monotonicMs } from '../../load/measure.js';
import { forEachJob, type Load, type Location, type Transport, VALUES_PER_SECOND } from './plan.js';

/** `work` and `follow` prepare a role, `start` releases the writer, and `finish` waits for the reader's last value. */
export type Command = 'work' | 'follow' | 'start' | 'usage' | 'finish' | 'delays';

export interface Reply {
  /** Since the process started, in all threads. */
  readonly cpuMicroseconds: number;
  readonly residentBytes: number;
  /** Only in the reply to `delays`. */
  readonly delays?: ReturnType<typeof latencyPercentiles>;
}

const GAP_MS = 1000 / VALUES_PER_SECOND;

const [location, load] = JSON.parse(process.argv[2]!) as [Location, Load];
const transport: Transport =
  location.kind === 'redis'
    ? (await import('./redis.js')).openRedis(location.port)
    : await (await import('./holdfast.js')).openHoldfast(location);
const delaysMs: number[] = [];
let start = (): void => {};
const started = new Promise<void>((resolve) => {
  start = resolve;
});
let finished: Promise<void> | undefined;

process.on('disconnect', () => process.exit(1));
process.on('message', async (command: Command) => {
  if (command === 'work') transport.work(load, produce);
  if (command === 'follow') {
    const ids = await transport.enqueue(load.jobs);
    finished = forEachJob(load, (job) => follow(ids[job]!));
  }
  if (command === 'start') start();
  if (command === 'finish') await finished;
  process.send?.({ ...usage(), ...(command === 'delays' && { delays: latencyPercentiles(delaysMs) }) });
});
process.send?.(usage());

function usage(): Reply {
  const { user, system } = process.cpuUsage();
  return { cpuMicroseconds: user + system, residentBytes: process.memoryUsage.rss() };
}

/** Each value has its number and the time at which it was due, so a writer that falls behind adds to the delay. */
async function produce(job: number, write: (value: string) => void): Promise<void> {
  await started;
  // The offset keeps the streams from all writing at the same instant.
  const firstMs = monotonicMs() + (GAP_MS * (job % load.streams)) / load.streams;
  for (let index = 0; index < load.valuesPerJob; index++) {
    const dueMs = firstMs + index * GAP_MS;
    const waitMs = dueMs - monotonicMs();
    if (waitMs > 0) await pause(waitMs);
    // A timer can fire slightly early.
    write(`${index} ${Math.min(dueMs, monotonicMs()).toFixed(1)}`);
  }
}

/** @throws Error if a value is lost, repeated or out of order */
async function follow(id: string): Promise<void> {
  let received = 0;
  for await (const values of transport.read(id)) {
    const atMs = monotonicMs();
    for (const value of values) {
      const [index, dueMs] = value.split(' ');
      if (Number(index) !== received) throw new Error(`Job ${id} delivered value ${index} instead of ${received}.`);
      received++;
      delaysMs.push(atMs - Number(dueMs));
    }
  }
  if (received !== load.valuesPerJob) {
    throw new Error(`Job ${id} delivered ${received} of ${load.valuesPerJob} values.`);
  }
}

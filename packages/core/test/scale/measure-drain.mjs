// Measures the engine's CPU time to claim and ack a job, excluding thread messaging. CPU time is less sensitive to
// machine load, and the fastest slice of the run approximates the undisturbed cost. Build first, then run `node
// packages/core/test/scale/measure-drain.mjs [directory] [jobs]`.

import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DEFAULT_RETENTION } from '@holdfast/contract/rules';

const { inColumns } = await import(new URL('../../dist/engine/enqueue/engine-jobs.js', import.meta.url).href);
const { LogEngine } = await import(new URL('../../dist/engine/log-engine.js', import.meta.url).href);
const { storeCallHandlers } = await import(new URL('../../dist/host/store-call-handlers.js', import.meta.url).href);
const { NodeFileSystem } = await import(new URL('../../dist/log/index.js', import.meta.url).href);
const { systemClock } = await import(new URL('../../dist/system-clock.js', import.meta.url).href);
const JOBS = Number(process.argv[3] ?? 400_000);
const PER_ENQUEUE = 1000;
const PER_CLAIM = 100;
const PARTS = 20;
const PAYLOAD = JSON.stringify({ text: 'p'.repeat(88) });
const backoff = { kind: 'fixed', baseMs: 1000, maxMs: 1000, jitter: 'none' };
const shape = { queue: 'measure', name: 'job', priority: 0, maxAttempts: 3, backoff };
const root = mkdtempSync(join(process.argv[2] ?? tmpdir(), 'holdfast-drain-'));

const engine = LogEngine.open({
  log: { directory: join(root, 'store'), segmentBytes: 64 * 1024 * 1024 },
  fileSystem: new NodeFileSystem(),
  clock: systemClock,
  random: { fraction: Math.random, bytes: (/** @type {number} */ count) => new Uint8Array(randomBytes(count)) },
  retention: DEFAULT_RETENTION,
  compactionStepJobs: 0,
  onFatal: (/** @type {Error} */ failure) => {
    throw failure;
  },
  onLeasesDue: () => {},
});
const handlers = storeCallHandlers(engine, {
  monotonicMs: () => systemClock.monotonicMs(),
  applicationStallMsMax: () => 0,
  close: () => {},
});

async function enqueueAll() {
  const jobs = inColumns(Array.from({ length: PER_ENQUEUE }, () => ({ shape, payload: PAYLOAD })));
  for (let done = 0; done < JOBS; done += PER_ENQUEUE) {
    await new Promise((resolve, reject) => {
      engine.enqueue(jobs, (/** @type {Error | undefined} */ error) =>
        error === undefined ? resolve(0) : reject(error),
      );
      engine.endTurn();
    });
  }
}

/** Each job has four numbers; the first two are its ID and token. @param {{ numbers: Float64Array }} batch */
function leasesIn({ numbers }) {
  const leases = { ids: new Float64Array(numbers.length / 4), tokens: new Float64Array(numbers.length / 4) };
  for (let job = 0; job < leases.ids.length; job++) {
    leases.ids[job] = numbers[4 * job] ?? 0;
    leases.tokens[job] = numbers[4 * job + 1] ?? 0;
  }
  return leases;
}

function claimAndAck() {
  const claim = { queues: ['measure'], limit: PER_CLAIM, leaseMs: 30_000, waitMs: 0, worker: 'measure' };
  /** @type {any} */
  let batch;
  handlers.claim(claim, (/** @type {unknown} */ error, /** @type {any} */ result) => {
    if (error !== undefined) throw error;
    batch = result;
  });
  engine.endTurn();
  const leases = leasesIn(batch);
  if (leases.ids.length !== PER_CLAIM) throw new Error(`claimed ${leases.ids.length} jobs instead of ${PER_CLAIM}`);
  handlers.ack(leases, (/** @type {unknown} */ error) => {
    if (error !== undefined) throw error;
  });
  engine.endTurn();
}

try {
  await enqueueAll();
  const perPart = Math.floor(JOBS / PARTS / PER_CLAIM);
  const micros = Array.from({ length: PARTS }, () => {
    const before = process.cpuUsage();
    for (let turn = 0; turn < perPart; turn++) claimAndAck();
    const { user, system } = process.cpuUsage(before);
    return (user + system) / (perPart * PER_CLAIM);
  });
  // Skip the first quarter, which is JIT warm-up.
  const sorted = micros.slice(PARTS / 4).sort((one, other) => one - other);
  const [fastest] = sorted;
  const middle = sorted[Math.floor(sorted.length / 2)];
  console.log(`CPU time per job: ${fastest?.toFixed(2)} µs at best, ${middle?.toFixed(2)} µs median`);
} finally {
  await new Promise((resolve) => {
    engine.close(() => resolve(0));
    engine.endTurn();
  });
  rmSync(root, { recursive: true, force: true });
}

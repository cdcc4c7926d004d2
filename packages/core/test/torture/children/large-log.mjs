// <directory> fill <jobs>  enqueues jobs of 16 KiB and exits without closing the store
// <directory> drain        prints "open", waits for a line, then claims and acks all jobs and prints a JSON report
// <directory> hoard        loads all of the store's files into memory, which opening the store must not do
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { monotonicMs } from './journal.mjs';

const [directory = '', what, count] = process.argv.slice(2);
const PAYLOAD_BYTES = 16 * 1024;
const JOBS_PER_CALL = 64;

/** @param {number} number */
function payloadOf(number) {
  return Buffer.alloc(PAYLOAD_BYTES, `${number},`);
}

async function fill() {
  const store = await openLogStore({ directory });
  for (let first = 0; first < Number(count); first += JOBS_PER_CALL) {
    const payloads = Array.from({ length: JOBS_PER_CALL }, (_, index) => payloadOf(first + index));
    await store.enqueue(payloads.map((payload) => ({ queue: 'large', name: 'keep', payload })));
  }
  process.exit();
}

async function drain() {
  const startedMs = monotonicMs();
  const store = await openLogStore({ directory });
  const openMs = Math.round(monotonicMs() - startedMs);
  const { bytes } = await store.storage();
  console.log('open');
  await once(process.stdin, 'data');
  process.stdin.destroy();
  let intact = 0;
  for (let next = 0; ;) {
    const jobs = await store.claim({
      queues: ['large'],
      limit: JOBS_PER_CALL,
      leaseMs: 60_000,
      waitMs: 0,
      worker: 'w',
    });
    if (jobs.length === 0) break;
    for (const { payload } of jobs) if (payloadOf(next++).equals(Buffer.from(payload))) intact++;
    await store.ack(jobs);
  }
  await store.close();
  return { logMiB: Math.round(bytes / 2 ** 20), openMs, intact };
}

function hoard() {
  return readdirSync(directory).map((name) => readFileSync(join(directory, name))).length;
}

if (what === 'fill') await fill();
else console.log(JSON.stringify(what === 'drain' ? await drain() : hoard()));

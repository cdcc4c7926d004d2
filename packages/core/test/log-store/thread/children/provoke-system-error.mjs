// Provokes EMFILE or EACCES while enqueueing, then lifts the restriction. Prints the error and the number of confirmed
// jobs that are missing.
import { execFileSync } from 'node:child_process';
import { chmodSync, closeSync, openSync } from 'node:fs';
import { StoreFailedError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';

const [directory = '', code = ''] = process.argv.slice(2);
const JOB = { queue: 'mail', name: 'send', payload: 'x'.repeat(20_000) };
const NOBODY = 65_534;

const store = await openLogStore({ directory, segmentBytes: 65_536, diskReserveBytes: 0 });
const confirmed = await store.enqueue([JOB]);
const failed = new Promise((resolve) => store.onHealthChange(({ status }) => status === 'failed' && resolve(status)));
const giveBack = code === 'EMFILE' ? takeDescriptors() : takeRights();
const rejection = await enqueueUntilFailure();
// Nothing else keeps the process alive while the store has no engine and no pending call.
const hold = setInterval(() => {}, 1000);
await failed;
clearInterval(hold);
giveBack();
confirmed.push(...(await store.enqueue([JOB])));
const found = await Promise.all(confirmed.map(({ id }) => store.job(id)));
const missing = found.filter((job) => job?.payload !== JOB.payload).length;
console.log(
  JSON.stringify({ code: rejection.code, message: rejection.message, missing, health: store.health().status }),
);
await store.close();

async function enqueueUntilFailure() {
  try {
    for (;;) confirmed.push(...(await store.enqueue([JOB])));
  } catch (error) {
    if (error instanceof StoreFailedError) return error;
    throw error;
  }
}

function takeDescriptors() {
  execFileSync('prlimit', [`--pid=${process.pid}`, '--nofile=256']);
  /** @type {number[]} */
  const held = [];
  try {
    for (;;) held.push(openSync('/dev/null', 'r'));
  } catch {
    return () => {
      for (const descriptor of held) closeSync(descriptor);
    };
  }
}

function takeRights() {
  // File permissions do not apply to root.
  if (process.geteuid?.() === 0) {
    process.seteuid?.(NOBODY);
    return () => process.seteuid?.(0);
  }
  chmodSync(directory, 0o500);
  return () => chmodSync(directory, 0o700);
}

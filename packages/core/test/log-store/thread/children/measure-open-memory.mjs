// Opens a store and prints the number of ready jobs and the peak memory use.
import { readFileSync } from 'node:fs';
import { openLogStore, Queue } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2] ?? '' });
const { ready } = await new Queue('mail', { store }).counts();
console.log(JSON.stringify({ ready, residentMiB: mostKiB() / 1024 }));
await store.close();

/** On Linux, `maxRSS` is inherited from the parent process, so read VmHWM instead. */
function mostKiB() {
  if (process.platform !== 'linux') return process.resourceUsage().maxRSS;
  return Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]);
}

// Opens a shared directory and waits for a line of input. Once it is the owner, it runs a handler that kills it.
// A process that survives prints how the job ended.
//   node poisoned-owner.mjs <directory> <job id>
import { once } from 'node:events';
import { writeSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { openLogStore, startWorker } from '@holdfast/core';

const [directory = '', id = ''] = process.argv.slice(2);
const store = await openLogStore({ directory, shared: true });
const ended = store.waitForEnd?.('poison', id);
console.log('open');
await once(process.stdin, 'data');
process.stdin.destroy();

while ((await store.storage()).sharing?.processes[0]?.pid !== process.pid) await pause(10);
const worker = startWorker({
  store,
  queue: 'poison',
  handler({ attempt }) {
    writeSync(1, `attempt ${attempt}\n`);
    process.kill(process.pid, 'SIGKILL');
  },
});
console.log((await ended)?.state);
await worker.close();
await store.close();

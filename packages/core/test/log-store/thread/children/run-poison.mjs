// Runs a job that kills its own process. Prints each attempt, and exits normally once the job is dead.
import { writeSync } from 'node:fs';
import { openLogStore, Queue, startWorker } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2] ?? '' });
const { dead } = await new Queue('poison', { store }).counts();
if (dead === 0) {
  /** @param {{ attempt: number }} job */
  const handler = (job) => {
    writeSync(1, `attempt ${job.attempt}\n`);
    process.kill(process.pid, 'SIGKILL');
  };
  startWorker({ store, queue: 'poison', handler });
}

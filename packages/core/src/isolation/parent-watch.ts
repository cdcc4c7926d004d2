import { workerData } from 'node:worker_threads';
import { killGroup } from './process-group.js';

/** Entry point of a watchdog thread that kills its process once the parent process has exited. */
const EVERY_MS = 1000;
/** Passed in rather than read from `process.ppid`, because the parent may have exited before this thread started. */
const parent: number = workerData;

setInterval(() => {
  if (process.ppid !== parent) killGroup(process.pid);
}, EVERY_MS);

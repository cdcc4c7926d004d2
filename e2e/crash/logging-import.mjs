// Runs the job JOB_ID, an import that kills its process after each of its PAGES. Exits when the job has ended.
import { setTimeout as pause } from 'node:timers/promises';
import { openLogStore, startWorker } from '@holdfast/core';

const { JOB_ID = '', PAGES } = process.env;
/** More lines than a job keeps. */
const ROWS = 150;

const store = await openLogStore({ directory: 'queue' });
const worker = startWorker({
  store,
  queue: 'imports',
  maxCrashes: 2,
  async handler({ name, attempt }, { step, log }) {
    if (attempt === 1) throw Object.assign(new Error('Busy.'), { status: 503 });
    await step.run('import', async ({ cursor = 0, checkpoint }) => {
      if (cursor === Number(PAGES)) return;
      if (name === 'saving') await checkpoint(Number(cursor) + 1);
      for (let row = 1; row <= ROWS; row++) log(`Imported row ${row}.`);
      await until(({ attemptLog }) => attemptLog.at(-1)?.lines?.at(-1)?.text === `Imported row ${ROWS}.`);
      process.kill(process.pid, 'SIGKILL');
    });
  },
});
await until(({ state }) => state === 'completed' || state === 'dead');
await worker.close();
await store.close();

/** @param {(job: import('@holdfast/contract').JobDetail) => boolean} isReached */
async function until(isReached) {
  for (;;) {
    const job = await store.job(JOB_ID);
    if (job !== undefined && isReached(job)) return;
    await pause(10);
  }
}

// One process of the store under test. Its first argument is a ProcessPlan (machine/process-plan.ts) as JSON.
import { setTimeout as pause } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { Consumer } from './consumer.mjs';
import { Journal, monotonicMs } from './journal.mjs';
import { Producer } from './producer.mjs';
import { RecordedStore } from './recorded-store.mjs';

/** @type {import('../machine/process-plan.js').ProcessPlan} */
const plan = JSON.parse(process.argv[2] ?? '');
const random = new SeededRandom(plan.seed);
const journal = new Journal(plan.journal);

const DEAD_KEPT = 50;

/** @param {string} what */
function print(what) {
  process.stdout.write(`${what}\n`);
}

journal.note({ event: 'started', pid: process.pid, atMs: monotonicMs() });
print('opening');
const store = await RecordedStore.open(journal, plan);
print('open');
store.onHealth((status) => print(`health ${status}`));

const consumers = [1, 2, 3].map(() => new Consumer(store, new SeededRandom(random.below(2 ** 32))));
if (plan.what === 'work') await work();
else if (plan.what === 'drain') await Promise.all(consumers.map((consumer) => consumer.drain()));
await store.close();
print('closed');

/** Runs until the process is killed. */
async function work() {
  if (plan.ownEnd !== undefined) journal.endAfter(plan.ownEnd.afterLines, plan.ownEnd.by);
  const backlog = { jobs: await store.liveJobs(), jobsMax: plan.liveJobsMax };
  const producers = [1, 2, 3].map((each) => {
    return new Producer(store, new SeededRandom(random.below(2 ** 32)), `${plan.round}.${each}`, backlog);
  });
  // Every open lists dead and cancelled jobs, so limit their number by redriving or removing the excess.
  const running = [
    ...store.dead.splice(DEAD_KEPT).map((id) => store.act('redrive', id)),
    ...store.cancelled.splice(DEAD_KEPT).map((id) => store.act('remove', id)),
    ...producers.map((producer) => producer.run()),
    ...consumers.map((consumer) => consumer.run(plan.oldLeases)),
  ];
  setInterval(async () => {
    backlog.jobs = await store.liveJobs().catch(() => backlog.jobs);
    await store.noteSyncs().catch(() => {});
  }, 50);
  await Promise.all(running);
  await pause(2 ** 30);
}

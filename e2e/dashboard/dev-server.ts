import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AdminRole } from '@holdfast/contract';
import { startWorker } from '@holdfast/core';
import { DashboardApp } from './dashboard-app.js';
import { sampleJobs } from './sample-jobs.js';
import { SCENARIOS, type Scenario } from './scenarios.js';

const ROLES: readonly AdminRole[] = ['viewer', 'operator', 'admin'];
const BUSY_QUEUE = 'receipts';

const { values } = parseArgs({
  options: {
    // The dashboard's Vite server forwards API requests to this port.
    port: { type: 'string', default: '4600' },
    scenario: { type: 'string', default: 'seeded' },
    role: { type: 'string', default: 'admin' },
  },
});
const scenario = oneOf('scenario', values.scenario, Object.keys(SCENARIOS) as Scenario[]);
const role = oneOf('role', values.role, ROLES);

const app = await DashboardApp.start({ port: Number(values.port) });
await SCENARIOS[scenario](app);
app.role = role;
const stopTraffic = scenario === 'seeded' ? startTraffic(app) : undefined;
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, async () => {
    await stopTraffic?.();
    await app.stop();
  });
}
console.log(app.url);

function oneOf<Value extends string>(option: string, given: string, allowed: readonly Value[]): Value {
  const value = allowed.find((candidate) => candidate === given);
  if (value === undefined) throw new Error(`--${option} must be one of ${allowed.join(', ')}; got "${given}".`);
  return value;
}

/** Keeps one queue busy, so that charts and live updates have data. */
function startTraffic(app: DashboardApp): () => Promise<void> {
  const handler = () => sleep(Math.random() * 1000);
  const worker = startWorker({ store: app.store, queue: BUSY_QUEUE, concurrency: 4, handler });
  const timer = setInterval(() => void app.enqueue(BUSY_QUEUE, sampleJobs(BUSY_QUEUE, 2)), 500);
  return () => {
    clearInterval(timer);
    return worker.close();
  };
}

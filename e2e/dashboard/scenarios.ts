import { rm, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { JobStore } from '@holdfast/contract';
import type { DashboardApp } from './dashboard-app.js';
import { seed } from './seed.js';
import { seedHistory } from './seed-history.js';

/** Each puts an application with an empty log store into a state that the dashboard has to show. */
export const SCENARIOS = {
  empty: async () => {},
  seeded: seed,
  history: async (app) => void (await seedHistory(app)),
  'full-disk': (app) => seed(app).then(() => reportFullDisk(app.store)),
  'failed-store': corruptLog,
  'closed-store': (app) => app.store.close(),
} satisfies Record<string, (app: DashboardApp) => Promise<void>>;

export type Scenario = keyof typeof SCENARIOS;

/** Really filling a disk needs a mount, and so root. This fakes the results of `health()` and `storage()` instead. */
function reportFullDisk(store: JobStore): void {
  const storage = store.storage.bind(store);
  const diskReserve = { bytes: 16_777_216, heldBytes: 9_000_000, fullSinceMs: Date.now() };
  store.health = () => ({ status: 'full', reopened: 0, detail: 'Free some disk space to accept new jobs again.' });
  store.storage = async () => ({ ...(await storage()), diskFreeBytes: 1_200_000, diskReserve });
}

/** The store notices the replaced file on its next write, and cannot reopen. */
async function corruptLog(app: DashboardApp): Promise<void> {
  const { segments } = await app.store.storage();
  for (const { file } of segments) {
    await rm(file);
    await writeFile(file, Buffer.alloc(4096, 'not a log'));
  }
  while (app.store.health().status !== 'failed') {
    await app.enqueue('receipts', [{}]).catch(() => {});
    await sleep(20);
  }
}

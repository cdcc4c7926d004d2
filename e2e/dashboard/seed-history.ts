import type { Alert, EntryWrite, Incident } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { addValue, newDistribution } from '../../packages/core/src/history/distribution.js';
import { slotWrites } from '../../packages/core/src/history/history-table.js';
import { incidentWrite } from '../../packages/core/src/history/incidents/incident-table.js';
import { ALL, addFigures, Changes, MINUTE_MS, partOf, UNITS_PER_MS } from '../../packages/core/src/history/slots.js';
import type { DashboardApp } from './dashboard-app.js';
import { sampleJobs } from './sample-jobs.js';

const DAY_MINUTES = 1_440;
const JOBS_PER_MINUTE = { receipts: 30, webhooks: 45, thumbnails: 15, exports: 4 };
/** When things happened, in minutes before now. */
const AGO = { start: 2 * DAY_MINUTES, outage: 840, expiries: 820, recovery: 750, crash: 500, restart: 375 };
const EXPIRIES = 6;

/**
 * Gives the store two days of history, with a webhook outage and a crash in the last 24 hours. It calls the recorder's
 * storage code, because running that many jobs takes minutes. Returns a lookup of each queue's completions.
 */
export async function seedHistory(app: DashboardApp): Promise<(queue: string) => number> {
  const store = app.store;
  const shop = new SimulatedShop();
  for (let hourAgo = AGO.start; hourAgo > 0; hourAgo -= 60) {
    const changes = new Changes();
    for (let ago = hourAgo; ago > hourAgo - 60; ago--) shop.addMinute(changes, ago);
    const writes = await slotWrites(store, [...changes.minutes], 30 * DAY_MINUTES * MINUTE_MS);
    if (writes.length > 0) await store.commit({ writes });
  }
  const incidents = incidentsOf(shop).map((incident, index) => incidentWrite(incident, String(index)));
  await store.commit({ writes: [...incidents, outageAlertEntry(shop)] });
  for (const queue of Object.keys(JOBS_PER_MINUTE)) {
    await app.enqueue(queue, sampleJobs(queue, 2));
    await app.lease(queue, 2, 'shop-a:4388', 10 * MINUTE_MS);
  }
  return (queue) => shop.completed.get(queue) ?? 0;
}

class SimulatedShop {
  readonly completed = new Map<string, number>();
  readonly #endMs = Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS;
  readonly #random = new SeededRandom(17);
  readonly #retrying = new Map<string, number>();

  timeOf(minutesAgo: number): number {
    return this.#endMs - minutesAgo * MINUTE_MS;
  }

  addMinute(changes: Changes, ago: number): void {
    if (ago <= AGO.crash && ago > AGO.restart) return;
    const load = 1 + 0.5 * Math.cos((2 * Math.PI * (ago - 120)) / DAY_MINUTES);
    addFigures(changes.slot(this.timeOf(ago), ALL), this.#durations('sync', 100, load));
    for (const [queue, rate] of Object.entries(JOBS_PER_MINUTE)) {
      this.#addJobs(changes, ago, queue, Math.round(rate * load * (0.8 + 0.4 * this.#random.fraction())));
    }
  }

  #addJobs(changes: Changes, ago: number, queue: string, enqueued: number): void {
    const atMs = this.timeOf(ago);
    const isDown = queue === 'webhooks' && ago <= AGO.outage && ago > AGO.recovery;
    const due = enqueued + (this.#retrying.get(queue) ?? 0);
    const attempts = Math.min(due, 4 * enqueued);
    const outcomes = { completed: isDown ? 0 : attempts, failed: isDown ? attempts : 0 };
    const retrying = due - outcomes.completed;
    this.#retrying.set(queue, retrying);
    this.completed.set(queue, (this.completed.get(queue) ?? 0) + outcomes.completed);

    const waitMs = 20 + 10 * retrying;
    const ready = Math.round(due / 10);
    const backlog = {
      ready,
      scheduled: retrying,
      retrying,
      leased: Math.ceil(attempts / 8),
      dead: 0,
      oldestMs: waitMs,
    };
    for (const series of [ALL, queue]) {
      changes.count(atMs, series, 'enqueued', enqueued);
      changes.count(atMs, series, isDown ? 'failed' : 'completed', attempts);
      addFigures(changes.slot(atMs, series), { backlog, leaseExpiries: isDown && ago === AGO.expiries ? EXPIRIES : 0 });
    }
    addFigures(partOf(queue, changes.slot(atMs, queue), sampleJobs(queue, 1)[0]?.name ?? ''), {
      ...outcomes,
      ...this.#durations('wait', enqueued, waitMs),
      ...this.#durations('run', attempts, isDown ? 5_000 : 120),
    });
  }

  /** Durations with a long tail. */
  #durations(name: keyof typeof UNITS_PER_MS, count: number, shortestMs: number) {
    const values = Array.from({ length: count }, () => shortestMs / (1 - this.#random.fraction()) ** 0.2);
    return { [name]: values.reduce((all, ms) => addValue(all, ms * UNITS_PER_MS[name]), newDistribution()) };
  }
}

function incidentsOf(shop: SimulatedShop): Incident[] {
  const process = { pid: 4100, host: 'shop-a' };
  const expiry = (index: number): Incident => ({
    kind: 'leaseExpired',
    atMs: shop.timeOf(AGO.expiries),
    id: `k7vqm-${index + 1}`,
    queue: 'webhooks',
    name: 'deliver',
    worker: 'shop-a:4100',
    attempt: 1,
    lateMs: 3,
    // biome-ignore lint/suspicious/noThenProperty: `then` is a field of LeaseExpiry.
    then: 'scheduled',
  });
  const [crashMs, restartMs] = [shop.timeOf(AGO.crash), shop.timeOf(AGO.restart)];
  return [
    { kind: 'started', atMs: shop.timeOf(AGO.start), process },
    ...Array.from({ length: EXPIRIES }, (_, index) => expiry(index)),
    { kind: 'crashed', atMs: restartMs, lastSeenAtMs: crashMs, downMs: restartMs - crashMs, process },
    { kind: 'started', atMs: restartMs + 1, process: { ...process, pid: 4388 } },
  ];
}

function outageAlertEntry(shop: SimulatedShop): EntryWrite {
  const clearedAtMs = shop.timeOf(AGO.recovery - 5);
  const alert: Alert = {
    id: 'outage',
    key: 'outage',
    kind: 'newError',
    tone: 'danger',
    severity: 'warning',
    queue: 'webhooks',
    text: 'New error in webhooks: The receiver did not respond',
    firedAtMs: shop.timeOf(AGO.outage - 3),
    clearedAtMs,
  };
  const key = `cleared/${new Date(clearedAtMs).toISOString()}/${alert.id}`;
  return { namespace: 'holdfast.alerts', key, value: JSON.stringify(alert), dueAtMs: shop.timeOf(-DAY_MINUTES) };
}

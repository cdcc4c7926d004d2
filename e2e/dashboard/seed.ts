import { setTimeout as sleep } from 'node:timers/promises';
import type { FailItem, JobError } from '@holdfast/contract';
import type { DashboardApp } from './dashboard-app.js';
import { SAMPLE_FAILURES, SAMPLE_QUEUES, sampleJobs } from './sample-jobs.js';

const HOUR_MS = 3_600_000;
/** Longer than any test, so that running jobs stay running. */
const LEASE_MS = 600_000;
const EXPIRING_LEASE_MS = 100;

/**
 * Gives every page something to show: jobs in each state, workers, expired leases, a paused queue and an audit trail.
 */
export async function seed(app: DashboardApp): Promise<void> {
  await abandonJobs(app, 'thumbnails', 3);
  for (const [queue, count, error] of SAMPLE_FAILURES) {
    await app.enqueue(queue, sampleJobs(queue, count + 1));
    await failAttempts(app, queue, count + 1, error, { retryInMs: 0 });
    await failAttempts(app, queue, 1, error, { retryInMs: HOUR_MS });
    await failAttempts(app, queue, count, error, 'dead');
  }
  await Promise.all(SAMPLE_QUEUES.map((queue) => fillQueue(app, queue)));
  await takeActions(app);
  while ((await app.store.leaseExpiries()).length === 0) await sleep(20);
}

async function abandonJobs(app: DashboardApp, queue: string, count: number): Promise<void> {
  await app.enqueue(queue, sampleJobs(queue, count, { maxAttempts: 1 }));
  await app.lease(queue, count, 'shop-c:4100', EXPIRING_LEASE_MS);
}

async function failAttempts(app: DashboardApp, queue: string, count: number, error: JobError, then: FailItem['then']) {
  const leased = await app.lease(queue, count);
  await app.store.fail(leased.map(({ id, token }) => ({ id, token, error, then })));
}

/** Leaves completed, running, ready and scheduled jobs. */
async function fillQueue(app: DashboardApp, queue: string): Promise<void> {
  await app.enqueue(queue, [...sampleJobs(queue, 60), ...sampleJobs(queue, 12, { delayMs: HOUR_MS })]);
  const finished = await app.lease(queue, 40);
  await app.store.ack(finished.map(({ id, token }) => ({ id, token, result: '{"delivered":true}' })));
  const running = await app.lease(queue, 2, 'shop-b:4100', LEASE_MS);
  const lines = Array.from({ length: 20 }, (_, row) => ({ atMs: Date.now(), text: `Processed row ${row + 1}` }));
  await app.store.note?.(running.map(({ id, token }) => ({ id, token, progress: '0.42', lines })));
}

/** Uses the API, because only the API writes the audit trail. */
async function takeActions(app: DashboardApp): Promise<void> {
  const [id] = await app.enqueue('receipts', sampleJobs('receipts', 1));
  await post(app, `jobs/${id}/actions/cancel`, { reason: 'Ordered twice by mistake' });
  await post(app, 'queues/pause', { queue: 'exports', forMs: HOUR_MS, reason: 'The print shop is closed until noon' });
  const selection = { filter: { queue: 'thumbnails', state: 'scheduled' } };
  const { planId } = await post(app, 'bulk/plans', { act: { kind: 'runNow' }, selection });
  await post(app, 'bulk/operations', { planId, reason: 'The image server is back' });
}

async function post({ url }: DashboardApp, path: string, body: object): Promise<Record<string, unknown>> {
  const response = await fetch(`${url}api/v1/${path}`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`POST ${path} returned ${response.status}: ${await response.text()}`);
  return response.json();
}

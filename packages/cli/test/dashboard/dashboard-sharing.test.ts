import type { BulkOperationResponse, MetaResponse, OverviewResponse, StorageResponse } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { scratchDirectory, until } from '../harness/cli.js';
import { freeze, kill, shutDown, startSharing } from '../harness/sharing-process.js';
import { ServedDashboard } from './served-dashboard.js';

async function serve(directory: string): Promise<ServedDashboard> {
  const served = await ServedDashboard.start(directory);
  await served.enter();
  return served;
}

async function isReadOnly(served: ServedDashboard): Promise<boolean> {
  return (await served.json<MetaResponse>('meta')).readOnly !== undefined;
}

async function processesOf(served: ServedDashboard) {
  return (await served.json<StorageResponse>('storage')).report.sharing?.processes ?? [];
}

/** Cancels all ready jobs with a bulk operation, which only the dashboard's process can run here. */
async function cancelReady(served: ServedDashboard): Promise<number> {
  const plan = await served.post('bulk/plans', { act: { kind: 'cancel' }, selection: { filter: { state: 'ready' } } });
  const started = await served.post('bulk/operations', { planId: JSON.parse(plan.text).planId, reason: 'test' });
  let { operation } = JSON.parse(started.text) as BulkOperationResponse;
  await until(async () => {
    ({ operation } = await served.json<BulkOperationResponse>(`bulk/operations/${operation.id}`));
    return operation.status === 'done';
  });
  return operation.done;
}

it('follows takeovers, is read-only while the application is stopped, and never blocks its restart', async () => {
  const directory = scratchDirectory();
  const [first, second] = [await startSharing(directory), await startSharing(directory)];
  const served = await serve(directory);
  expect((await processesOf(served)).map(({ role }) => role)).toEqual(['owner', 'connected', 'tool']);
  expect(await cancelReady(served)).toBe(4);

  await kill(first);
  expect((await served.post('queues/pause', { queue: 'mail' })).status).toBe(200);
  expect(await processesOf(served)).toMatchObject([{ pid: second.pid, role: 'owner' }, { role: 'tool' }]);

  await shutDown(second);
  await until(() => isReadOnly(served));
  expect((await served.json<OverviewResponse>('overview')).queues).toMatchObject([{ counts: { cancelled: 4 } }]);
  expect((await served.post('queues/resume', { queue: 'mail' })).status).toBe(403);
  await (await openLogStore({ directory })).close();

  const third = await startSharing(directory);
  await until(async () => !(await isReadOnly(served)));
  expect(await processesOf(served)).toMatchObject([{ pid: third.pid, role: 'owner' }, { role: 'tool' }]);
  expect(await cancelReady(served)).toBeGreaterThanOrEqual(3);
  expect(await served.stop()).toBe(0);
  expect(served.err).toMatch(/Connected to the running.*Read-only.*Connected to the running/s);
});

it('hands a directory that was not in use over to an application that starts later', async () => {
  const directory = scratchDirectory();
  await shutDown(await startSharing(directory));
  const served = await serve(directory);
  expect(await cancelReady(served)).toBe(3);

  const application = await startSharing(directory);
  await until(() => served.err.includes('Connected to the running application'));
  expect(await processesOf(served)).toMatchObject([
    { pid: application.pid, role: 'owner', leases: 1 },
    { role: 'tool' },
  ]);
  expect(await cancelReady(served)).toBe(2);
  expect(await served.stop()).toBe(0);
});

it('is read-only while the owner does not respond, and can be stopped meanwhile', async () => {
  const directory = scratchDirectory();
  const owner = await startSharing(directory);
  const served = await serve(directory);
  await freeze(owner);
  await until(() => isReadOnly(served));
  expect((await served.json<MetaResponse>('meta')).readOnly?.because).toContain(String(owner.pid));
  expect((await served.json<OverviewResponse>('overview')).queues).toMatchObject([{ counts: { ready: 2 } }]);
  expect(await served.stop()).toBe(0);
});

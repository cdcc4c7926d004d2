import 'reflect-metadata';
import { join } from 'node:path';
import type { ActivityEntry, BulkOperation, JobStore } from '@holdfast/contract';
import * as current from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { RELEASES } from '../compatibility/release.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, whyNotBuildable } from './build-release.js';

/** The last release that kept the audit trail and bulk operations as jobs. */
const release = RELEASES.find(({ name }) => name === '6f373f23')!;
const HEADERS = { 'content-type': 'application/json', 'x-holdfast-request': '1', 'sec-fetch-site': 'same-origin' };
const JOBS = 30;

type App = Awaited<ReturnType<typeof startApp>>;

async function startApp(holdfast: typeof current, directory: string) {
  const imports = [
    holdfast.HoldfastModule.forRoot({ store: holdfast.logStore({ directory }) }),
    holdfast.HoldfastAdminModule.forRoot({ path: '/admin', authorize: () => ({ role: 'admin', actor: 'ada' }) }),
  ];
  const app = await NestFactory.create({ module: class AppModule {}, imports }, { logger: false, abortOnError: false });
  onTestFinished(() => app.close());
  await app.listen(0, '127.0.0.1');
  const api = `${await app.getUrl()}/admin/api/v1`;
  return {
    store: app.get<JobStore>(holdfast.HOLDFAST_STORE),
    close: () => app.close(),
    get: async (path: string) => (await fetch(`${api}/${path}`)).json(),
    async post(path: string, body = {}) {
      const response = await fetch(`${api}/${path}`, { method: 'POST', headers: HEADERS, body: JSON.stringify(body) });
      if (!response.ok) throw new Error(`POST ${path} failed: ${await response.text()}`);
      return response.json();
    },
  };
}

/** Starts cancelling new jobs in this queue, which takes 1.5 seconds. @returns the id of the operation */
async function startCancelling(app: App, queue: string): Promise<string> {
  await app.store.enqueue(Array.from({ length: JOBS }, () => ({ queue, name: 'send', payload: '{}' })));
  const { planId } = await app.post('bulk/plans', { act: { kind: 'cancel' }, selection: { filter: { queue } } });
  return (await app.post('bulk/operations', { planId, ratePerSecond: 20 })).operation.id;
}

function reached(app: App, id: string, status: BulkOperation['status']): Promise<BulkOperation> {
  return vi.waitFor(async () => {
    const { operation } = await app.get(`bulk/operations/${id}`);
    expect(operation.status).toBe(status);
    return operation;
  }, 30_000);
}

async function auditTrail(app: App, cursor?: string): Promise<ActivityEntry[]> {
  const { entries, next } = await app.get(`activity?limit=2${cursor === undefined ? '' : `&cursor=${cursor}`}`);
  return next === undefined ? entries : [...entries, ...(await auditTrail(app, encodeURIComponent(next)))];
}

it(`continues the audit trail and the bulk operations of ${release.name}`, async ({ skip }) => {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const released = loadRelease<typeof current>(release, 'nestjs');
  const directory = join(path, 'log');

  let app = await startApp(released, directory);
  const paused: string[] = [];
  for (const queue of ['resumed', 'aborted']) {
    paused.push(await startCancelling(app, queue));
    await app.post(`bulk/operations/${paused.at(-1)}/pause`);
  }
  const [resumed, aborted] = paused as [string, string];
  const interrupted = await startCancelling(app, 'interrupted');
  const before = (await auditTrail(app)).map(({ id, act }) => ({ id, act }));
  await app.close();

  app = await startApp(current, directory);
  expect(await reached(app, interrupted, 'done')).toMatchObject({ done: JOBS });
  await vi.waitFor(async () => expect((await auditTrail(app))[0]).toMatchObject({ status: 'done' }));
  expect(await auditTrail(app)).toMatchObject(before);

  await app.post(`bulk/operations/${resumed}/resume`);
  await app.post(`bulk/operations/${aborted}/abort`);
  const created = await startCancelling(app, 'created');
  for (const id of [resumed, created]) expect(await reached(app, id, 'done')).toMatchObject({ done: JOBS });
  await reached(app, aborted, 'aborted');
  const { operations } = await app.get('bulk/operations');
  expect(operations).toMatchObject([created, interrupted, aborted, resumed].map((id) => ({ id })));
  const added = ['bulk cancel', 'bulk abort', 'bulk resume'].map((act) => ({ act }));
  expect(await auditTrail(app)).toMatchObject([...added, ...before]);
}, 120_000);

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BulkOperation, BulkOperationResponse, JobStore, JobsResponse, NewJob } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { type AdminApp, type Platform, startAdminApp } from '../admin-app.js';

export const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
export const admin: HoldfastAdminSettings = {
  authorize: () => ({ role: 'admin', actor: 'ada@example.org' }),
  undoWindowMs: 0,
};

export let store: JobStore;
export let app: AdminApp;
let platform: Platform;

/** Opens a new log store for each test of the current suite, and closes it and the application afterwards. */
export function useLogStore(suitePlatform: Platform): void {
  let directory: string;

  beforeEach(async () => {
    platform = suitePlatform;
    directory = await mkdtemp(join(tmpdir(), 'holdfast-bulk-'));
    store = await openLogStore({ directory });
  });
  afterEach(async () => {
    await app.close();
    await store.close();
    await rm(directory, { recursive: true, force: true });
  });
}

export const start = async (settings: HoldfastAdminSettings, appStore = store) => {
  app = await startAdminApp(platform, { settings, store: appStore });
};
export const get = async <Body>(path: string): Promise<Body> => (await app.http.get(`${API}/${path}`).expect(200)).body;
export const post = (path: string, body: object = {}) => app.http.post(`${API}/${path}`).set(SAME_ORIGIN).send(body);
export const posted = async <Body>(path: string, body: object, status = 200): Promise<Body> => {
  const response = await post(path, body);
  expect([path, response.status, response.body]).toEqual([path, status, response.body]);
  return response.body;
};

export async function dead(count: number, message = 'mailbox 1 is full', job: Partial<NewJob> = {}): Promise<string[]> {
  const queue = job.queue ?? 'mail';
  const jobs = Array.from({ length: count }, () => ({ queue, name: 'send', payload: '{"to":"x"}', ...job }));
  await store.enqueue(jobs);
  const leased = await store.claim({ queues: [queue], limit: count, leaseMs: 30_000, waitMs: 5000, worker: 'w1' });
  const error = { class: 'TypeError', message };
  // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
  await store.fail(leased.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  return leased.map(({ id }) => id);
}

export async function ended(id: string): Promise<BulkOperation> {
  return vi.waitFor(
    async () => {
      const { operation } = await get<BulkOperationResponse>(`bulk/operations/${id}`);
      expect(['done', 'aborted', 'failed']).toContain(operation.status);
      return operation;
    },
    { timeout: 20_000, interval: 50 },
  );
}

export const count = async (state: string) => (await get<JobsResponse>(`jobs?state=${state}`)).total.value;

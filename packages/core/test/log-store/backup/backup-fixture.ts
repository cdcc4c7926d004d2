import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { backupAddress, restoreLog } from '@holdfast/core/internal/log-tools';
import { expect, onTestFinished } from 'vitest';

export const WITHIN = { timeout: 20_000 };

/** Log directories by name, which share one backup. By default, that is a directory too. */
export function backupFixture(bucket?: string) {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-backup-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const path = (...names: string[]) => join(root, ...names);
  mkdirSync(path('target'));
  const to = bucket ?? path('target');
  const warnings: string[] = [];
  const warn = (message: string) => void warnings.push(message);
  async function open(name: string, backup: object | null = {}, options = {}) {
    const store = await openLogStore({
      directory: path(name),
      segmentBytes: 65_536,
      diskReserveBytes: 0,
      logger: { warn },
      backup: backup === null ? undefined : { to, intervalMs: 20, ...backup },
      ...options,
    });
    store.backgroundTasks.logger = { log() {}, error: warn };
    onTestFinished(() => store.close());
    return store;
  }
  const restore = (name: string, atMs?: number, from = to) =>
    restoreLog({ address: backupAddress('from', from), directory: path(name), atMs });
  let drills = 0;
  /** The names of the waiting jobs in the backup. */
  async function backedUp(atMs?: number, from = to) {
    const name = `drill ${drills++}`;
    await restore(name, atMs, from);
    const store = await open(name, null);
    return (await claim(store).finally(() => store.close())).map((job) => job.name);
  }
  return { path, to, warnings, open, restore, backedUp };
}

export const add = (store, name: string, bytes = 1, queue = 'mail') =>
  store.enqueue([{ queue, name, payload: 'x'.repeat(bytes) }]);

export const claim = (store, queue = 'mail') =>
  store.claim({ queues: [queue], limit: 1000, leaseMs: 60_000, worker: 'one' });

export const problemOf = (store) => store.health().failingTasks?.find(({ task }) => task === 'backup')?.message ?? '';

export async function copied(store): Promise<void> {
  await expect.poll(() => store.health().backup.copiedAtMs, WITHIN).toBeGreaterThan(Date.now());
}

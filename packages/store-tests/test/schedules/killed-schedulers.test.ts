import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { chooseSeed } from '@holdfast/testing';
import { it, onTestFinished } from 'vitest';
import { KILLED_SCHEDULERS_TIMEOUT_MS, killSchedulers } from '../../src/schedules/killed-schedulers.js';

const seed = chooseSeed();

it(`each tick makes one job when two of four processes that share a directory are killed (seed ${seed})`, {
  timeout: KILLED_SCHEDULERS_TIMEOUT_MS,
}, async () => {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-schedules-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const options = { directory: join(root, 'log'), shared: true, diskReserveBytes: 0 };
  await killSchedulers({ module: '@holdfast/core', open: 'openLogStore', options }, () => openLogStore(options), seed);
});

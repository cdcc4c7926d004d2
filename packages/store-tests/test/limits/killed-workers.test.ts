import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { chooseSeed } from '@holdfast/testing/internal';
import { it, onTestFinished } from 'vitest';
import { KILLED_WORKERS_TIMEOUT_MS, killLimitedWorkers } from '../../src/limits/killed-workers.js';

const seed = chooseSeed();

it(`limits hold across four processes that share a directory, through takeovers and compaction (seed ${seed})`, {
  timeout: KILLED_WORKERS_TIMEOUT_MS,
}, async () => {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-limits-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const options = { directory: join(root, 'log'), shared: true, diskReserveBytes: 0, segmentBytes: 256 * 1024 };
  const opening = { module: '@holdfast/core', open: 'openLogStore', options };
  await killLimitedWorkers({ opening, open: () => openLogStore(options), compacts: true, seed });
});

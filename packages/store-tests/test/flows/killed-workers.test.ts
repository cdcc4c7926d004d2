import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { chooseSeed } from '@holdfast/testing';
import { it, onTestFinished } from 'vitest';
import { FLOW_TEST_TIMEOUT_MS } from '../../src/flows/acceptance.js';
import { KEEPS_ALL, killFlowWorkers } from '../../src/flows/killed-workers.js';

const seed = chooseSeed();

it(`each job is released once although processes that share a directory are killed (seed ${seed})`, {
  timeout: FLOW_TEST_TIMEOUT_MS,
}, async () => {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-flows-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const log = { directory: join(root, 'log'), shared: true, diskReserveBytes: 0, segmentBytes: 256 * 1024 };
  const options = { ...log, retention: KEEPS_ALL };
  await killFlowWorkers({ module: '@holdfast/core', open: 'openLogStore', options }, () => openLogStore(options), seed);
});

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { logStore } from '@holdfast/nestjs';
import { it, onTestFinished } from 'vitest';
import { checkAlertsAcrossApplications } from '../src/suites/alerts.js';

it('applications that share a store send an alert once, also after a restart', { timeout: 60_000 }, async () => {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-alerts-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  await checkAlertsAcrossApplications(() => logStore({ directory, shared: true }));
});

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { DashboardApp } from '../../dashboard/dashboard-app.js';
import { StandaloneDashboard } from '../../dashboard/standalone-dashboard.js';
import { temporaryDirectory } from '../../demo/temporary-directory.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { test as base, closePages, expect } from '../fixtures/base.js';
import { expectLoaded } from '../fixtures/page-load.js';

const PROGRAM = fileURLToPath(new URL('../../dashboard/sharing-process.mjs', import.meta.url));

interface SharedDirectory {
  readonly path: string;
  /** The first one owns the log. Each holds one long lease. */
  readonly processes: readonly ChildProcess[];
  readonly dashboard: StandaloneDashboard;
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

const test = base.extend<{ readonly shared: SharedDirectory }>({
  shared: async ({ context }, use) => {
    const directory = await temporaryDirectory();
    const processes: ChildProcess[] = [];
    try {
      while (processes.length < 3) {
        const child = spawn(process.execPath, [PROGRAM, directory.path], { stdio: ['ignore', 'pipe', 'inherit'] });
        processes.push(child);
        await once(createInterface({ input: child.stdout }), 'line');
      }
      const dashboard = await StandaloneDashboard.start(directory.path);
      await use({ path: directory.path, processes, dashboard });
      await closePages(context);
      await dashboard.stop();
    } finally {
      await Promise.all(processes.map(kill));
      await directory.remove();
    }
  },
});

test('the Storage page follows a takeover, and shows a process that does not respond', async ({ page, shared }) => {
  const [owner, ...others] = shared.processes as [ChildProcess, ...ChildProcess[]];
  let streams = 0;
  page.on('request', (request) => {
    if (request.url().includes('/api/v1/events')) streams++;
  });
  await page.goto(shared.dashboard.address);
  await page.getByRole('link', { name: 'Storage' }).click();
  const rows = page.getByRole('table', { name: 'Processes' }).locator('tbody tr');
  await expect(rows).toHaveText([new RegExp(`:${owner.pid}Owner`), /Connected/, /Connected/, /Tool/]);

  await kill(owner);
  const takeovers = page.getByRole('table', { name: 'Takeovers' }).locator('tbody tr');
  await expect(takeovers).toHaveText([new RegExp(`:${owner.pid}.*Crash`)]);
  await expect(rows).toHaveText([/Owner/, /Connected/, /Tool/]);
  await expect(page.getByRole('img', { name: /^fsync latency, last hour: at most/ })).toBeVisible();

  const connectedName = await rows.nth(1).locator('[title]').first().getAttribute('title');
  const connected = others.find(({ pid }) => connectedName?.endsWith(`:${pid}`))!;
  connected.kill('SIGSTOP');
  const alert = page.getByRole('alert').filter({ hasText: `:${connected.pid} is not responding` });
  await expect(alert).toBeVisible();
  await expect(rows.nth(1)).toContainText('No response for');
  await expectAccessible(page, 'Storage with several processes');
  await page.setViewportSize({ width: 375, height: 800 });
  await expectAccessible(page, 'Storage with several processes, narrow');
  connected.kill('SIGCONT');
  await expect(alert).toBeHidden();
  expect(streams, 'the event stream was never reopened').toBe(1);
});

function pauseQueue(page: Page) {
  return page.evaluate(async () => {
    const headers = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1' };
    const body = JSON.stringify({ queue: 'other', allowNewQueue: true });
    return (await fetch('api/v1/queues/pause', { method: 'POST', headers, body })).json();
  });
}

test.describe('while the owner is frozen', () => {
  test.use({ expectedErrors: [/ 503 /] });

  test("an application's routes return 503 with the cause, and the page shows it", async ({ page, shared }) => {
    const owner = shared.processes[0]!;
    const app = await DashboardApp.start({ directory: shared.path });
    try {
      await page.goto(app.url);
      await expectLoaded(page);
      owner.kill('SIGSTOP');
      expect(await pauseQueue(page)).toMatchObject({ status: 503, detail: expect.not.stringContaining('was not') });
      expect(await pauseQueue(page)).toMatchObject({ status: 503, detail: expect.stringContaining('was not') });
      expect((await fetch(`${app.url}api/v1/meta`)).status).toBe(200);
      const banner = page.getByRole('alert').filter({ hasText: 'Could not refresh' }).first();
      await expect(banner).toContainText(`Process ${owner.pid}`);
      owner.kill('SIGCONT');
      await expect(banner).toBeHidden();
    } finally {
      await closePages(page.context());
      await app.stop();
    }
  });

  test("the CLI's dashboard ends its pending requests, and continues read-only", async ({ page, shared }) => {
    const owner = shared.processes[0]!;
    await page.goto(shared.dashboard.address);
    await expectLoaded(page);
    owner.kill('SIGSTOP');
    expect(await pauseQueue(page)).toMatchObject({ status: 503, detail: expect.stringContaining(`${owner.pid}`) });
    await page.reload();
    await expect(page.getByText(/^Read-only: showing jobs/)).toBeVisible();
    owner.kill('SIGCONT');
  });
});

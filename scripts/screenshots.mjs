// npm run screenshots: runs the demo for five minutes, breaks its webhook receiver and kills one of its workers, then
// saves screenshots of the dashboard to docs/images.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { root } from './command.mjs';
import { installedChromium } from './find-chromium.mjs';

const IMAGES = join(root, 'docs', 'images');
const MINUTE_MS = 60_000;
const SETTLED_MS = 2_500;
const MOUNT = '/admin/queues';
// These replace the temporary data directory and the name of this machine.
const SHOWN_DIRECTORY = '/srv/shop';
const SHOWN_HOST = 'shop-1';

const pictures = [
  { name: 'overview-light', path: '/', theme: 'light', height: 900 },
  { name: 'leases-light', path: '/leases', theme: 'light', height: 900 },
  { name: 'dead-letters-light', path: '/dead', theme: 'light', keys: ['j', 'Enter'] },
  { name: 'jobs-light', path: '/jobs', theme: 'light' },
  { name: 'job-dark', path: '/jobs?state=completed&queue=receipts', theme: 'dark', keys: ['j', 'Enter'] },
  { name: 'storage-dark', path: '/storage', theme: 'dark' },
  // Wide enough for the list to keep all of its columns beside the panel.
  { name: 'waiting-job-light', path: placeLargeOrder, theme: 'light', width: 1640, height: 800 },
];

const data = await mkdtemp(join(tmpdir(), 'holdfast-screenshots-'));
const demo = spawn(process.execPath, [join(root, 'apps', 'demo', 'dist', 'main.js')], {
  cwd: data,
  env: {
    ...process.env,
    PORT: '0',
    DEMO_DATA: data,
    DEMO_CUSTOMER: 'on',
    DEMO_PROCESSES: '3',
    DEMO_SEED: '17',
    DEMO_SLOW_MS: '1500',
  },
  stdio: ['ignore', 'pipe', 'inherit'],
});
const exit = once(demo, 'exit');
try {
  const shop = await printedUrl(demo, /^ *Shop +(http:\S+)/m);
  await pause(2 * MINUTE_MS);
  await killBusyWorker(shop);
  await post(shop, '/receiver/break', { response: 'gone' });
  await pause(MINUTE_MS / 2);
  await post(shop, '/receiver/break', {});
  await pause(2.5 * MINUTE_MS);
  await take(shop);
} finally {
  demo.kill();
  await exit;
  await rm(data, { recursive: true, force: true });
}

/** @typedef {{ fetch(): Promise<{ text(): Promise<string> }>, fulfill(response: object): Promise<void> }} Route */

/** @param {string} shop */
async function take(shop) {
  const { chromium } = createRequire(join(root, 'e2e', 'package.json'))('@playwright/test');
  const executablePath = installedChromium();
  const browser = await chromium.launch({
    ...(executablePath === undefined ? {} : { executablePath }),
    chromiumSandbox: process.getuid?.() !== 0,
    args: [
      '--disable-gpu',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
  for (const { name, path, theme, width = 1280, height = 760, keys = [] } of pictures) {
    const page = await browser.newPage({
      viewport: { width, height },
      colorScheme: /** @type {'light' | 'dark'} */ (theme),
      reducedMotion: 'reduce',
    });
    await page.route(/\/api\/v1\/(?!events)/, async (/** @type {Route} */ route) => {
      const reply = await route.fetch();
      const text = (await reply.text()).replaceAll(data, SHOWN_DIRECTORY);
      await route.fulfill({ response: reply, body: text.replace(new RegExp(`\\b${hostname()}\\b`, 'g'), SHOWN_HOST) });
    });
    await page.goto(`${shop}${MOUNT}${typeof path === 'string' ? path : await path(shop)}`);
    await page.getByRole('heading', { level: 1 }).waitFor();
    await pause(SETTLED_MS);
    for (const key of keys) {
      await page.keyboard.press(key);
      await pause(SETTLED_MS / 5);
    }
    await page.screenshot({ path: join(IMAGES, `${name}.png`) });
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.close();
    console.log(`docs/images/${name}.png`);
  }
  await browser.close();
}

/** Places an order that waits for approval, and returns the path of its job's panel. @param {string} shop */
async function placeLargeOrder(shop) {
  await post(shop, '/orders', {
    customer: { name: 'Ada Lovelace', email: 'ada@example.org' },
    items: [{ sku: 'rope-20m', quantity: 100, unitPriceCents: 1999 }],
  });
  for (;;) {
    const [approval] = JSON.parse(await (await fetch(`${shop}/approvals`)).text());
    if (approval !== undefined) return `/jobs?job=${approval.jobId}`;
    await pause(50);
  }
}

/** Kills one of the demo's processes just after it has begun a receipt. @param {string} shop */
async function killBusyWorker(shop) {
  for (;;) {
    const { leases, serverTimeMs } = JSON.parse(await (await fetch(`${shop}${MOUNT}/api/v1/leases`)).text());
    for (const { queue, worker, leasedAtMs } of leases) {
      const pid = Number(/:(\d+)\//.exec(worker)?.[1]);
      if (queue === 'receipts' && pid !== demo.pid && serverTimeMs - leasedAtMs < 500)
        return process.kill(pid, 'SIGKILL');
    }
    await pause(200);
  }
}

/** @param {string} shop @param {string} path @param {object} body */
async function post(shop, path, body) {
  const response = await fetch(`${shop}${path}`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', Origin: shop },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`POST ${path} returned ${response.status}`);
}

/** @param {import('node:child_process').ChildProcess} child @param {RegExp} pattern @returns {Promise<string>} */
function printedUrl(child, pattern) {
  return new Promise((resolve, reject) => {
    let output = '';
    child.once('exit', (code) =>
      reject(new Error(`${child.spawnargs[1]} exited with code ${code} during startup:\n${output}`)),
    );
    child.stdout?.setEncoding('utf8').on('data', (text) => {
      output += text;
      const url = pattern.exec(output)?.[1];
      if (url !== undefined) resolve(url);
    });
  });
}

// npm run screenshots: runs the demo for a minute with a failing webhook receiver, then saves screenshots of the
// dashboard to docs/images. Pictures that need days of history use the `history` scenario of the browser tests.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { root } from './command.mjs';
import { installedChromium } from './find-chromium.mjs';

const IMAGES = join(root, 'docs', 'images');
const BUSY_MS = 60_000;
const SETTLED_MS = 2_500;
const MOUNT = '/admin/queues';
/** Replaces the temporary data directory in the screenshots. */
const SHOWN_DIRECTORY = '/srv/shop';

/** @param {number} ms */
const timeIn = (ms) => new Date(Date.now() + ms).toISOString();

const pictures = [
  { name: 'overview-light', path: '/?range=24h', theme: 'light', history: true },
  { name: 'dead-letters-light', path: '/dead', theme: 'light', keys: ['j', 'Enter'] },
  // A completed job, because a failed job's stack trace would show local paths.
  { name: 'job-dark', path: '/jobs?state=completed&queue=receipts', theme: 'dark', keys: ['j', 'Enter'] },
  { name: 'storage-dark', path: `/storage?from=${timeIn(0)}&to=${timeIn(BUSY_MS)}`, theme: 'dark' },
];

const data = await mkdtemp(join(tmpdir(), 'holdfast-screenshots-'));
const demo = spawn(process.execPath, [join(root, 'apps', 'demo', 'dist', 'main.js')], {
  cwd: data,
  env: { ...process.env, PORT: '0', DEMO_DATA: data, DEMO_CUSTOMER: 'on', DEMO_SEED: '17', DEMO_SLOW_MS: '1500' },
  // The demo logs every failure, and this script causes failures on purpose.
  stdio: ['ignore', 'pipe', 'ignore'],
});
const scenario = spawn(
  process.execPath,
  [join(root, 'e2e', 'dashboard', 'dev.mjs'), '--scenario=history', '--port=0'],
  { stdio: ['ignore', 'pipe', 'inherit'] },
);
const exits = [demo, scenario].map((child) => once(child, 'exit'));
try {
  const [shop, withHistory] = await Promise.all([
    printedUrl(demo, /^ *Shop +(http:\S+)/m),
    printedUrl(scenario, /^(http:\/\/[^/]+)\//m),
  ]);
  await post(shop, '/receiver/break', { response: 'gone' });
  await pause(BUSY_MS / 3);
  await post(shop, '/receiver/break', {});
  await pause((BUSY_MS / 3) * 2);
  await take(shop, withHistory);
} finally {
  demo.kill();
  scenario.kill();
  await Promise.all(exits);
  await rm(data, { recursive: true, force: true });
}

/** @typedef {{ fetch(): Promise<{ text(): Promise<string> }>, fulfill(response: object): Promise<void> }} Route */

/** @param {string} shop @param {string} withHistory */
async function take(shop, withHistory) {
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
  for (const { name, path, theme, history, keys = [] } of pictures) {
    const page = await browser.newPage({
      viewport: { width: 1280, height: 760 },
      colorScheme: /** @type {'light' | 'dark'} */ (theme),
      reducedMotion: 'reduce',
    });
    await page.route('**/api/v1/storage', async (/** @type {Route} */ route) => {
      const reply = await route.fetch();
      await route.fulfill({ response: reply, body: (await reply.text()).replaceAll(data, SHOWN_DIRECTORY) });
    });
    await page.goto(`${history ? withHistory : shop}${MOUNT}${path}`);
    await page.getByRole('heading', { level: 1 }).waitFor();
    await pause(SETTLED_MS);
    for (const key of keys) {
      await page.keyboard.press(key);
      await pause(SETTLED_MS / 5);
    }
    await page.screenshot({ path: join(IMAGES, `${name}.png`) });
    await page.close();
    console.log(`docs/images/${name}.png`);
  }
  await browser.close();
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

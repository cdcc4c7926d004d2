import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { OrderLoad } from './order-load.js';
import { PATIENCE_MS, SHOP, ShopSite, sharingAmong } from './shop-site.js';

const PM2 = createRequire(import.meta.url).resolve('pm2/bin/pm2');
/** Without these, PM2 asks its vendor's server for the latest version. */
const OFFLINE = { PM2_DISCRETE_MODE: 'true', PM2_DISABLE_VERSION_CHECK: 'true', PM2_NO_INTERACTION: 'true' };

/** Runs PM2 commands against a private daemon, which is stopped with its applications when the test ends. */
function privatePm2(site: ShopSite, port: number): (...args: string[]) => Promise<string> {
  const env = { ...process.env, ...site.environment, ...OFFLINE, PM2_HOME: join(site.path, 'pm2'), PORT: `${port}` };
  const pm2 = async (...args: string[]) =>
    (await promisify(execFile)(process.execPath, [PM2, ...args], { env, cwd: site.path })).stdout;
  onTestFinished(async () => void (await pm2('kill')));
  return pm2;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

it('pm2 reload replaces two instances under load with no failed request, and each job runs once', async (context) => {
  if (process.platform === 'win32') context.skip('On Windows all PM2 daemons use one named pipe, so none is private.');
  const [site, port] = await Promise.all([ShopSite.create(), freePort()]);
  const pm2 = privatePm2(site, port);
  const url = `http://127.0.0.1:${port}`;
  const timeouts = ['--listen-timeout', `${PATIENCE_MS}`, '--kill-timeout', '15000'];
  await pm2('start', join(SHOP, 'server.mjs'), '--name', 'shop', '-i', '2', '--wait-ready', ...timeouts);
  const before = await sharingAmong(url, 2);
  const load = new OrderLoad(url);
  await load.servedBy(before.processes);

  await pm2('reload', 'shop');
  const oldPids = before.processes.map(({ pid }) => pid);
  const after = await sharingAmong(url, 2, oldPids);
  await load.servedBy(after.processes);
  await load.stop();

  expect(load.failures).toEqual([]);
  await site.expectEachRanOnce(url, load.confirmed);
  expect(new Set(after.takeovers.map(({ cause }) => cause))).toEqual(new Set(['closed']));
  const instances: { pm2_env: object }[] = JSON.parse(await pm2('jlist'));
  // The reload is the only restart.
  const reloaded = { pm2_env: { status: 'online', restart_time: 1 } };
  expect(instances).toMatchObject([reloaded, reloaded]);
});

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { OrderLoad, ResponseError } from './order-load.js';
import { SHOP, ShopSite, sharingAmong, urlOf } from './shop-site.js';

const WORKERS = 3;

it('a cluster under load loses no confirmed order when its owner is stopped, and the next one is killed', async () => {
  const site = await ShopSite.create();
  const cluster = site.start(join(SHOP, 'cluster.mjs'), { WORKERS: String(WORKERS) });
  const url = await urlOf(cluster);
  const load = new OrderLoad(url);
  let sharing = await sharingAmong(url, WORKERS);
  await load.servedBy(sharing.processes);
  const endOwner = async (signal: NodeJS.Signals) => {
    const { pid } = sharing.processes[0]!;
    process.kill(pid, signal);
    sharing = await sharingAmong(url, WORKERS, [pid]);
    await load.servedBy(sharing.processes);
    return pid;
  };

  const stopped = await endOwner('SIGTERM');
  expect(load.failures).toEqual([]);
  const killed = await endOwner('SIGKILL');
  await load.stop();
  // Requests to the killed process lose their connection. Those to the others must succeed.
  expect(load.failures.filter((failure) => failure instanceof ResponseError)).toEqual([]);
  expect(sharing.takeovers).toMatchObject([
    { from: { pid: killed }, cause: 'crashed' },
    { from: { pid: stopped }, cause: 'closed' },
  ]);

  const runs = await site.runsOnceDrained(url, load.confirmed);
  const bySurvivors = runs.filter(({ pid }) => pid !== killed).map(({ order }) => order);
  expect(new Set(bySurvivors).size).toBe(bySurvivors.length);
  expect(new Set(runs.map(({ pid }) => pid)).size).toBeGreaterThanOrEqual(WORKERS);
  expect(cluster.output).not.toMatch(/ERROR|Recovered the job store/);
});

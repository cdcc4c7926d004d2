import { join } from 'node:path';
import { expect, it } from 'vitest';
import { OrderLoad } from './order-load.js';
import { SHOP, ShopSite, sharingAmong, urlOf } from './shop-site.js';

it('a seed script enqueues and exits, both alone and beside an application under load', async () => {
  const site = await ShopSite.create();
  const seed = async (ORDERS: string) => {
    const script = site.start(join(SHOP, 'seed.mjs'), { ORDERS });
    expect(await script.ended, script.output).toBe(0);
    return script.output;
  };
  expect(await seed('a,b')).toContain('Created a new job store');

  const url = await urlOf(site.start(join(SHOP, 'server.mjs')));
  const { processes } = await sharingAmong(url, 1);
  const load = new OrderLoad(url);
  const output = await seed('c,d');
  expect(output).toContain(`which process ${processes[0]?.pid} owns`);
  expect(output).not.toMatch(/Created|Opened|Recovered|WARN/);
  await load.servedBy(processes);
  await load.stop();

  expect(load.failures).toEqual([]);
  await site.expectEachRanOnce(url, ['a', 'b', 'c', 'd', ...load.confirmed]);
  expect((await sharingAmong(url, 1)).takeovers).toEqual([]);
});

import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { buildRelease, PREVIOUS_RELEASE, whyNotBuildable } from '../upgrades/build-release.js';
import { keepingFormat } from '../upgrades/deployment.js';
import { OrderLoad } from './order-load.js';
import { SHOP, ShopSite, sharingAmong, urlOf } from './shop-site.js';

/** @returns the script of a shop server that imports the release's packages */
async function releasedServer(): Promise<string> {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  symlinkSync(join(buildRelease(PREVIOUS_RELEASE), 'node_modules'), join(path, 'node_modules'), 'junction');
  cpSync(SHOP, join(path, 'shop'), { recursive: true });
  return join(path, 'shop', 'server.mjs');
}

it.for([{}, { edition: 2027 }])(
  'an application with the options %j is upgraded under load and rolled back, and runs each order once',
  async (options, { skip }) => {
    const unbuildable = whyNotBuildable(PREVIOUS_RELEASE);
    if (unbuildable !== undefined) skip(unbuildable);
    const released = await releasedServer();
    const site = await ShopSite.create();
    const startReleased = () => site.start(released, { ROOT_OPTIONS: JSON.stringify(options) });
    let owner = startReleased();
    let url = await urlOf(owner);
    const confirmed: string[] = [];
    // A rollback is possible as long as one process of the previous release has the log open.
    await using _ = await keepingFormat(site.environment.QUEUE_DIRECTORY);
    for (const start of [() => site.start(join(SHOP, 'server.mjs')), startReleased]) {
      const successor = start();
      url = await urlOf(successor);
      await sharingAmong(url, 3);
      // The successor takes orders through the other version's owner, during the takeover, and as the owner.
      const load = new OrderLoad(url);
      await load.servedBy([successor]);
      await owner.stop();
      await sharingAmong(url, 2, [owner.pid]);
      await load.servedBy([successor]);
      await load.stop();
      expect(load.failures).toEqual([]);
      confirmed.push(...load.confirmed);
      owner = successor;
    }
    await site.expectEachRanOnce(url, confirmed);
  },
);

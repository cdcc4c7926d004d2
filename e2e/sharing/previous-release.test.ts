import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import type * as core from '@holdfast/core';
import { openLogStore } from '@holdfast/core';
import { examineLog, NodeFileSystem } from '@holdfast/core/log';
import { beforeEach, describe, expect, it, onTestFinished, type TestContext } from 'vitest';
import { RELEASES, Release } from '../compatibility/release.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { buildRelease, loadRelease, whyNotBuildable } from '../upgrades/build-release.js';
import { OrderLoad, send } from './order-load.js';
import { SHOP, ShopSite, sharingAmong, urlOf } from './shop-site.js';

/** The last release in which only one process could open a log directory. */
const UNSHARED = new Release('6f373f23');
/** The record that confirms a write of a connected process. That release does not know it. */
const RECEIPT_KIND = 23;
/** 185cc95f shares a log too, but its Nest package imports a generated file that `buildRelease` does not create. */
const WITH_SHARING_SHOP = RELEASES.filter(({ name }) => name !== UNSHARED.name && name !== '185cc95f');

function skipUnlessBuildable(release: Release, { skip }: TestContext): void {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
}

/** @returns the script of a shop server that imports the release's packages */
async function releasedServer(release: Release): Promise<string> {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  symlinkSync(join(buildRelease(release), 'node_modules'), join(path, 'node_modules'), 'junction');
  cpSync(SHOP, join(path, 'shop'), { recursive: true });
  return join(path, 'shop', 'server.mjs');
}

async function connectToOlderOwner(context: TestContext) {
  const release = new Release('185cc95f');
  skipUnlessBuildable(release, context);
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const released = loadRelease<typeof core>(release, 'core');
  const options = { directory: join(path, 'queue'), shared: true };
  const [owner, connected] = [await released.openLogStore(options), await openLogStore(options)];
  for (const store of [owner, connected]) onTestFinished(() => store.close());
  return { owner, connected };
}

it.for(WITH_SHARING_SHOP)(
  'an application under load is upgraded from $name and rolled back, and runs each order once',
  async (release, context) => {
    skipUnlessBuildable(release, context);
    const released = await releasedServer(release);
    const site = await ShopSite.create();
    let owner = site.start(released);
    let url = await urlOf(owner);
    const confirmed: string[] = [];
    for (const script of [join(SHOP, 'server.mjs'), released]) {
      const successor = site.start(script);
      url = await urlOf(successor);
      await sharingAmong(url, 2);
      // The successor takes orders through the other version's owner, during the takeover, and as the owner.
      const load = new OrderLoad(url);
      await load.servedBy([successor]);
      await owner.stop();
      await sharingAmong(url, 1, [owner.pid]);
      await load.servedBy([successor]);
      await load.stop();
      expect(load.failures).toEqual([]);
      confirmed.push(...load.confirmed);
      owner = successor;
    }
    await site.expectEachRanOnce(url, confirmed);
  },
);

it('rejects a key that an owner of 185cc95f would release early, until that owner has stopped', async (context) => {
  const { owner, connected } = await connectToOlderOwner(context);
  const jobs = [{ queue: 'mail', name: 'send', payload: '', dedupe: { key: 'k', until: 'deleted' } }] as const;
  await expect(connected.enqueue(jobs)).rejects.toThrow('older version');
  await owner.close();
  await connected.queues();
  expect(await connected.enqueue(jobs)).toMatchObject([{ outcome: 'created' }]);
});

it('rejects a compaction while the owner is a release that cannot compact on request', async (context) => {
  const { owner, connected } = await connectToOlderOwner(context);
  await expect(connected.compact()).rejects.toThrow('its owner runs an earlier release');
  await owner.close();
  expect(await connected.compact()).toEqual({ skippedFiles: [] });
});

describe(`with release ${UNSHARED.name}`, () => {
  beforeEach((context) => skipUnlessBuildable(UNSHARED, context));

  it('new applications wait for a released owner, and share the directory once it has stopped', async () => {
    const released = await releasedServer(UNSHARED);
    const site = await ShopSite.create();
    const directory = site.environment.QUEUE_DIRECTORY;
    const old = site.start(released);
    const oldLoad = new OrderLoad(await urlOf(old));
    await expect(openLogStore({ directory, shared: true })).rejects.toMatchObject({
      code: 'STORE_LOCKED',
      holderPid: old.pid,
    });

    const servers = [1, 2].map(() => site.start(join(SHOP, 'server.mjs'), { GRACE_MS: '60000' }));
    await Promise.all(servers.map((server) => server.waitForLine(new RegExp(`process ${old.pid}\\. Waiting up to`))));
    await oldLoad.servedBy([old]);
    await oldLoad.stop();
    await old.stop();
    const urls = await Promise.all(servers.map(urlOf));
    await sharingAmong(urls[0]!, 2);
    await Promise.all(urls.map((url, index) => send('POST', `${url}/orders/new-${index}`)));

    expect(oldLoad.failures).toEqual([]);
    await site.expectEachRanOnce(urls[0]!, [...oldLoad.confirmed, 'new-0', 'new-1']);
  });

  it('the release is locked out of a shared directory, and later opens it with nothing lost', async () => {
    const openReleasedStore = loadRelease<typeof core>(UNSHARED, 'core').openLogStore;
    const directory = (await ShopSite.create()).environment.QUEUE_DIRECTORY;
    const owner = await openLogStore({ directory, shared: true });
    const connected = await openLogStore({ directory, shared: true });
    for (const store of [owner, connected]) onTestFinished(() => store.close());
    await expect(openReleasedStore({ directory })).rejects.toMatchObject({ code: 'STORE_LOCKED' });
    const ids = await writeJobsInSeveralStates(connected);
    await owner.close();
    ids.push(...(await writeJobsInSeveralStates(connected)));
    const jobs = await Promise.all(ids.map((id) => connected.job(id)));
    await connected.close();
    expect(countReceipts(directory)).toBeGreaterThan(0);

    const released = await openReleasedStore({ directory });
    onTestFinished(() => released.close());
    expect((await released.storage()).recovery.kind).toBe('clean');
    expect(jobs).toMatchObject(await Promise.all(ids.map((id) => released.job(id))));
    expect(jobs.slice(0, 4).map((job) => job?.state)).toEqual(['completed', 'dead', 'cancelled', 'scheduled']);
  });
});

function countReceipts(directory: string): number {
  const kinds: number[] = [];
  examineLog(new NodeFileSystem(), directory, { record: ({ kind }) => void kinds.push(kind) });
  return kinds.filter((kind) => kind === RECEIPT_KIND).length;
}

async function writeJobsInSeveralStates(store: JobStore): Promise<string[]> {
  const job = { queue: 'mail', name: 'send', payload: '"ada"' };
  const later = { ...job, delayMs: 3_600_000 };
  const ids = (await store.enqueue([job, job, later, later])).map(({ id }) => id);
  const [first, second] = await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, waitMs: 5000, worker: 'w' });
  await store.ack([{ id: first!.id, token: first!.token }]);
  const error = { class: 'Error', message: 'no such mailbox' };
  // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
  await store.fail([{ id: second!.id, token: second!.token, error, then: 'dead' }]);
  await store.cancel({ ids: ids.slice(2, 3) }, { actor: 'ada' });
  return ids;
}

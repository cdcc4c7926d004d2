import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { Flows, Queue, startWorker } from '@holdfast/core';
import { expect, it, vi } from 'vitest';
import { add, backupFixture, claim, copied } from './backup-fixture.js';

it('continues steps, flows and schedules on another machine after a clean stop', async () => {
  const { open, warnings } = backupFixture();
  const charge = vi.fn(() => 42);
  const handler = async ({ name }, { step }) =>
    name !== 'order' || [
      await step.run('charge', charge),
      (await step.receive('review', { messages: ['yes'], timeoutMs: 60_000 })).name,
    ];
  async function start(machine) {
    const store = await open(machine, { intervalMs: 30_000, restoreIfEmpty: true }, { shared: true });
    const worker = startWorker({ store, queue: 'orders', handler });
    return { store, queue: new Queue('orders', { store }), stop: () => worker.close().then(() => store.close()) };
  }
  const { store, queue, stop } = await start('old');
  const { jobs } = await new Flows({ store }).enqueue({
    order: queue.draft('order', null),
    mail: queue.draft('mail', null, { after: ['order'] }),
  });
  await queue.schedule('report', { everyMs: 86_400_000 });
  await expect.poll(() => queue.steps(jobs.order), { timeout: 10_000 }).toHaveLength(2);
  await stop();

  const next = await start('new');
  await next.queue.send(jobs.order, 'yes');
  expect([await next.queue.waitFor(jobs.order), await next.queue.waitFor(jobs.mail)]).toEqual([[42, 'yes'], true]);
  expect(await next.queue.getSchedule('report')).toBeDefined();
  expect(charge).toHaveBeenCalledOnce();
  expect(warnings).toEqual([
    expect.stringContaining('There is no backup'),
    expect.stringContaining('was restored from'),
  ]);
  await next.stop();
});

it('restores one time twice with fresh ids and tokens, keeps later states, and reuses the extents', async () => {
  const { open, restore, backedUp, path } = backupFixture();
  const first = await open('first');
  for (let count = 0; count < 20; count++) await add(first, 'ballast', 70_000, 'other');
  await first.close();
  const times = [Date.now()];
  const leases = [];
  for (const name of ['first', 'second', 'third']) {
    if (name !== 'first') await restore(name, times[0]);
    const store = await open(name);
    await add(store, name);
    leases.push(...(await claim(store)));
    await store.release(leases.slice(-1));
    await store.close();
    times.push(Date.now());
  }
  expect(new Set(leases.map(({ id }) => id)).size).toBe(3);
  expect(leases[0].token < leases[1].token && leases[1].token < leases[2].token).toBe(true);
  expect([await backedUp(times[1]), await backedUp()]).toEqual([['first'], ['third']]);
  expect(readdirSync(path('target/data')).filter((name) => Number.parseInt(name, 10) > times[0]).length).toBeLessThan(
    9,
  );
  expect(statSync(path('target/head')).mode & 0o777).toBe(0o600);
});

it('merges the small extents of a large segment', async () => {
  const { open, backedUp } = backupFixture();
  const store = await open('log', {}, { segmentBytes: 2 ** 26 });
  for (let count = 0; count < 12; count++) await add(store, 'large', 900_000).then(() => copied(store));
  await add(store, 'small').then(() => copied(store));
  expect(await backedUp()).toHaveLength(13);
});

it.each([
  ['is missing', rmSync],
  ['is empty', (file) => writeFileSync(file, '')],
  ['cannot be decompressed', (file) => writeFileSync(file, 'noise')],
  ['does not match its checksum', (file) => writeFileSync(file, gzipSync('noise'))],
])('creates no store from an extent that %s', async (problem, damage) => {
  const { open, restore, path } = backupFixture();
  const store = await open('log', { intervalMs: 30_000 });
  await add(store, 'send', 40_000).then(() => store.close());
  const [extent] = readdirSync(path('target/data'));
  damage(path('target/data', extent));
  await expect(restore('new')).rejects.toThrow(`${extent} ${problem}`);
  await expect(open('new', null)).rejects.toMatchObject({
    code: 'LOG_CORRUPT',
    message: expect.stringContaining('or empty the directory'),
  });
  await expect(open('new', { restoreIfEmpty: true })).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
});

it('restores only a given time if the head is missing, and then continues', async () => {
  const { open, restore, path, backedUp } = backupFixture();
  const store = await open('log');
  await add(store, 'send').then(() => store.close());
  rmSync(path('target/head'));
  await expect(open('empty')).rejects.toMatchObject({ code: 'BACKUP_CONFLICT' });
  await expect(restore('new')).rejects.toThrow('head is missing');
  await restore('new', Date.now());
  await (await open('new')).close();
  expect(await backedUp()).toEqual(['send']);
});

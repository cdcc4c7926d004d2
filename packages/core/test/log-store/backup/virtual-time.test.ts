import { HEARTBEAT_NAMESPACES } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { SimDisk } from '../../sim/sim-disk.js';
import { add, claim } from './backup-fixture.js';
import { jobsOn, MINUTE_MS, SimulatedBackup } from './simulated-backup.js';

const backedUp = async (backup: SimulatedBackup) =>
  (await jobsOn((await backup.restore()).disk)).map(({ name }) => name);

describe('a replacement machine', () => {
  const RESTORE = { restoreIfEmpty: true };

  async function secondsOf(backup: SimulatedBackup, work: () => Promise<unknown>): Promise<number> {
    const startMs = backup.clock.now();
    await work();
    return (backup.clock.now() - startMs) / 1000;
  }

  it.each([
    [0, 90, 'restoreIfEmpty'],
    [60, 30, 'restoreIfEmpty'],
    [60, 30, 'holdfast restore'],
    [600, 7.5, 'restoreIfEmpty'],
  ])('that starts %i s after a kill waits %d s, with %s', async (passed, left, how) => {
    const backup = new SimulatedBackup();
    (await backup.start(new SimDisk())).kill();
    await backup.clock.advance(passed * 1000);
    const disk = how === 'restoreIfEmpty' ? new SimDisk() : (await backup.restore()).disk;
    const waited = await secondsOf(backup, () => backup.start(disk, RESTORE));
    expect(waited).toBeGreaterThan(left - 1);
    expect(waited).toBeLessThan(left + 3);
  });

  it.each([
    ['stops cleanly', 'close', 43],
    ['is killed', 'kill', 133],
  ])('continues with all jobs if the old one keeps working and then %s', async (_, end, secondsMax) => {
    const backup = new SimulatedBackup();
    const old = await backup.start(new SimDisk());
    for (const seconds of [10, 30]) backup.clock.setTimer(seconds * 1000, () => void add(old.store, `at ${seconds}`));
    backup.clock.setTimer(40_000, end === 'kill' ? old.kill : old.stop);
    const disk = new SimDisk();
    expect(await secondsOf(backup, async () => (await backup.start(disk, RESTORE)).close())).toBeLessThan(secondsMax);
    expect((await jobsOn(disk)).map(({ name }) => name)).toEqual(['at 10', 'at 30']);
  });

  it.each([0, 10])('is rejected if the old one is running, after an outage of %i minutes', async (minutes) => {
    const backup = new SimulatedBackup();
    const { store } = await backup.start(new SimDisk());
    backup.faultFor = () => 'rejected';
    await backup.clock.advance(minutes * MINUTE_MS);
    backup.faultFor = () => undefined;
    await expect(backup.start(new SimDisk(), RESTORE)).rejects.toThrow('is still running');
    await add(store, 'send').then(() => backup.clock.advance(6000));
    expect(await backedUp(backup)).toEqual(['send']);
  });

  it('does not continue from a restore that was made before the old one stopped', async () => {
    const backup = new SimulatedBackup();
    const old = await backup.start(new SimDisk());
    const { disk } = await backup.restore();
    backup.clock.setTimer(2000, old.stop);
    await expect(backup.start(disk)).rejects.toThrow(/later than the state in .* run holdfast restore/);
  });
});

describe('unreadable objects', () => {
  /** Each job has a point and an extent of its own. */
  async function withJobs(names: string[], options = {}) {
    const backup = new SimulatedBackup();
    const process = await backup.start(new SimDisk(), options);
    for (const name of names) await add(process.store, name, 40_000).then(() => backup.clock.advance(2 * MINUTE_MS));
    return { backup, ...process };
  }
  const listedTimes = async (backup: SimulatedBackup) => (await backup.states()).states.map(({ atMs }) => atMs);
  const timeOf = (point: string) => Number(point.split('/')[1]);

  it.each(['deleted', 'emptied'])('replaces %s extents within ten minutes, and warns', async (how) => {
    const { backup } = await withJobs(['old']);
    for (const name of backup.list('data')) how === 'deleted' ? backup.objects.delete(name) : backup.empty(name);
    await expect(backup.restore()).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
    expect(await backup.states()).toMatchObject({ hasLatest: false, unreadable: 1 });
    await backup.clock.advance(10 * MINUTE_MS);
    expect(await backedUp(backup)).toEqual(['old']);
    expect(backup.warnings).toEqual(['BACKUP_REPAIRED']);
  });

  it('replaces an emptied head, and does not take it for an unused location', async () => {
    const { backup, kill } = await withJobs(['old']);
    backup.empty('head');
    await backup.clock.advance(MINUTE_MS);
    expect(await backedUp(backup)).toEqual(['old']);
    expect(backup.warnings).toEqual(['BACKUP_RESTARTED']);
    kill();
    for (const name of backup.objects.keys()) backup.empty(name);
    for (const restoreIfEmpty of [true, false])
      await expect(backup.start(new SimDisk(), { restoreIfEmpty })).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  });

  it('reports lost points once, and leaves them out of the times that can be restored', async () => {
    const { backup, status } = await withJobs(['one', 'two', 'three', 'four']);
    const points = backup.list('points');
    for (const name of points.slice(0, 3)) backup.empty(name);
    await backup.clock.advance(5 * MINUTE_MS);
    expect(status()).toMatchObject({ newLoss: expect.stringContaining(points[0]), oldestAtMs: timeOf(points[3]) });
    expect((await listedTimes(backup))[0]).toBe(timeOf(points[3]));
    for (const atMs of await listedTimes(backup)) expect((await backup.restore(atMs)).atMs).toBe(atMs);
    await backup.clock.advance(10 * MINUTE_MS);
    expect(status().newLoss).toBeUndefined();
  });

  it('reports the points that a lifecycle rule has left without their extents', async () => {
    const { backup, store, status } = await withJobs(['one']);
    const [[first, second], [extent]] = [backup.list('points'), backup.list('data')];
    await store.ack(await claim(store));
    for (const name of ['two', 'three']) await add(store, name, 70_000);
    await backup.clock.advance(MINUTE_MS);
    for (const name of [first, extent]) backup.objects.delete(name);
    await backup.clock.advance(10 * MINUTE_MS);
    expect(status().newLoss).toContain(extent);
    expect(status().oldestAtMs).toBeGreaterThan(timeOf(second));
    expect((await listedTimes(backup))[0]).toBe(status().oldestAtMs);
  });

  it('keeps pruning', async () => {
    const { backup, status } = await withJobs(['one', 'two', 'three'], { keepMs: 10 * MINUTE_MS });
    const points = backup.list('points');
    backup.empty(points.at(-1));
    await backup.clock.advance(15 * MINUTE_MS);
    expect(status().pruningProblem).toBeUndefined();
    expect(backup.list('points').filter((name) => points.includes(name))).toEqual([]);
  });
});

it('uploads an extent again after the target was rolled back to an earlier state', async () => {
  const backup = new SimulatedBackup();
  const { store } = await backup.start(new SimDisk());
  await backup.clock.advance(MINUTE_MS);
  const earlier = new Map(backup.objects);
  await add(store, 'send', 40_000);
  await backup.clock.advance(6000);
  backup.objects.clear();
  for (const [name, object] of earlier) backup.objects.set(name, object);
  await backup.clock.advance(MINUTE_MS);
  expect(await backedUp(backup)).toEqual(['send']);
});

it('uploads an extent again after its upload failed', async () => {
  const backup = new SimulatedBackup();
  const { store } = await backup.start(new SimDisk());
  await backup.clock.advance(MINUTE_MS);
  backup.faultFor = (_, name) => (name.startsWith('data/') ? 'rejected' : undefined);
  await add(store, 'send', 40_000);
  await backup.clock.advance(MINUTE_MS);
  expect(await backedUp(backup)).toEqual([]);
  backup.faultFor = () => undefined;
  await backup.clock.advance(6000);
  expect(await backedUp(backup)).toEqual(['send']);
});

it('writes twice a minute while the processes only renew their entries', async () => {
  const backup = new SimulatedBackup();
  const { store } = await backup.start(new SimDisk());
  const writes = Object.values(HEARTBEAT_NAMESPACES).map((namespace) => ({ namespace, key: 'one', value: '{}' }));
  await store.commit({ writes });
  await backup.clock.advance(3 * MINUTE_MS);
  const written = [];
  backup.faultFor = (method, name) => void (method === 'put' && written.push(name));
  for (let count = 0; count < 30; count++) await store.commit({ writes }).then(() => backup.clock.advance(10_000));
  expect(written).toEqual(Array(10).fill('head'));
});

it('continues its backup after a power failure', async () => {
  // Each seed keeps other unsynced changes.
  for (let seed = 0; seed < 8; seed++) {
    const [backup, disk] = [new SimulatedBackup(seed), new SimDisk()];
    (await backup.start(disk)).kill();
    disk.crash(backup.random);
    const { store, close } = await backup.start(disk);
    await add(store, 'send').then(close);
    expect(await backedUp(backup)).toEqual(['send']);
  }
});

it('does not take a directory for newly restored after a power failure', async () => {
  for (let seed = 0; seed < 8; seed++) {
    const backup = new SimulatedBackup(seed);
    await (await backup.start(new SimDisk())).close();
    const { disk } = await backup.restore();
    (await backup.start(disk)).kill();
    disk.crash(backup.random);
    backup.faultFor = () => 'rejected';
    await backup.start(disk);
    expect(backup.warnings).toEqual(['BACKUP_RESTORED', 'BACKUP_UNREACHABLE']);
  }
});

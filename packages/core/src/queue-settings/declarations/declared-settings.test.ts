import { StoreFailedError, StoreFullError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it } from 'vitest';
import { expectWarnings } from '../../../test/expect-warnings.js';
import { Limits } from '../limits/limits.js';
import { DeclaredSettings } from './declared-settings.js';
import { retentionSetting, SettingTable } from './setting-table.js';

const MINUTE_MS = 60_000;
const never = () => new Promise(() => {});

function cluster() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  async function boot(name, declaration = {}) {
    const process = { warnings: [], fault: undefined };
    const view = { capabilities: store.capabilities, health: () => store.health(), workers: () => store.workers() };
    for (const call of ['entries', 'commit'])
      view[call] = async (given) => process.fault?.(given) ?? store[call](given);
    const logger = { warn: (line) => process.warnings.push(line) };
    process.settings = new DeclaredSettings({ store: view, clock, logger, id: name, process: name });
    process.kill = () => Object.assign(process, { fault: never });
    await process.settings.declare(declaration);
    return process;
  }
  async function start(name, declaration) {
    const process = await boot(name, declaration);
    await process.settings.start();
    return process;
  }
  /** The number in a stored setting. */
  const read = async (setting) => (await new SettingTable(store).read([setting]))[setting]?.match(/\d+/)[0];
  const announcements = async () =>
    (await store.entries({ namespace: 'holdfast.announcements', prefix: '', limit: 10 })).entries.map(({ key }) => key);
  return { clock, store, boot, start, read, announcements };
}

const limit = (concurrency) => ({ queues: { q: { limits: { concurrency } } } });

describe.each([
  ['queue/q', limit],
  ['groups/q', (weight) => ({ queues: { q: { groups: { weight } } } })],
  ['limiter/crm', (concurrency) => ({ limiters: { crm: { concurrency } } })],
  [retentionSetting('q'), (count) => ({ queues: { q: { retention: { dead: { count } } } } })],
  [retentionSetting(), (count) => ({ retention: { dead: { count } } })],
])('%s', (setting, declaring) => {
  it('is never changed by a release that fails to start', async () => {
    const { clock, boot, start, read, announcements } = cluster();
    const old = await start('old', declaring(1));
    (await boot('new', declaring(10))).kill();
    expect(await read(setting)).toBe('1');
    await clock.advance(MINUTE_MS);
    expect([await read(setting), old.warnings, await announcements()]).toEqual(['1', [], ['old']]);
  });

  it('follows the newest process, and returns when that is killed', async () => {
    const { clock, start, read } = cluster();
    const old = await start('old', declaring(1));
    const next = await start('new', declaring(10));
    await clock.advance(5 * MINUTE_MS);
    expect(await read(setting)).toBe('10');
    expect(next.warnings).toEqual([expect.stringMatching(/^Changed .*:1}.* to .*:10}.*as this process declares/)]);
    expect(old.warnings).toEqual([expect.stringMatching(/declares .*:1}.* but .*:10}+ from new applies/)]);
    next.kill();
    await clock.advance(MINUTE_MS);
    expect([await read(setting), old.warnings.length]).toEqual(['1', 2]);
  });

  it('is handed over at a clean stop, and outlasts the last process', async () => {
    const { clock, start, read, announcements } = cluster();
    await start('producer');
    const old = await start('old', declaring(1));
    await (await start('new', declaring(10))).settings.close();
    expect(await read(setting)).toBe('1');
    await old.settings.close();
    await clock.advance(MINUTE_MS);
    expect([await read(setting), await announcements()]).toEqual(['1', []]);
  });

  it('is removed again if only failed startups have added it', async () => {
    const { clock, boot, start, read } = cluster();
    for (const name of ['first', 'second']) {
      (await boot(name, declaring(10))).kill();
      expect(await read(setting)).toBe('10');
      await clock.advance(MINUTE_MS);
    }
    const rollback = await start('rollback');
    await clock.advance(MINUTE_MS);
    expect(await read(setting)).toBeUndefined();
    expect(rollback.warnings).toEqual([expect.stringMatching(/^Removed .* to undo a startup that failed/)]);
  });
});

it('reports, but does not undo, a value from a process that announces nothing', async () => {
  const { clock, store, start, read } = cluster();
  const { warnings } = await start('app', limit(1));
  await new Limits(store).declare(limit(5));
  await clock.advance(MINUTE_MS);
  expect([await read('queue/q'), warnings]).toEqual(['5', [expect.stringContaining('from another process')]]);
});

it('does not change the limits of such a process during startup', async () => {
  const { store, boot, read } = cluster();
  await new Limits(store).declare(limit(5));
  await store.enqueue([{ queue: 'q', name: 'x', payload: '' }]);
  await store.claim({ queues: ['q'], limit: 1, leaseMs: 1000, worker: 'older release' });
  await boot('new', limit(10));
  expect(await read('queue/q')).toBe('5');
});

it.each([
  [
    'an outage',
    () => Promise.reject(new StoreFailedError('rejected', 'unreachable')),
    ['unreachable', 'unreachable', 'has recovered', 'has recovered'],
  ],
  [
    'a full disk',
    ({ writes, essential }) => (writes && !essential ? Promise.reject(new StoreFullError('full')) : undefined),
    [],
  ],
])('changes nothing during or after %s', async (_, fault, logged) => {
  expectWarnings(...logged);
  const { clock, start, read } = cluster();
  const both = [await start('old', limit(1)), await start('new', limit(10))];
  for (const current of [undefined, fault, undefined]) {
    for (const process of both) process.fault = current;
    await clock.advance(2 * MINUTE_MS);
  }
  expect([await read('queue/q'), ...both.map(({ warnings }) => warnings.length)]).toEqual(['10', 1, 1]);
});

it('agrees on one value when processes start at the same time', async () => {
  const { clock, boot, read } = cluster();
  const booted = [await boot('a', limit(1)), await boot('b', limit(2)), await boot('c', limit(3))];
  await Promise.all(booted.map(({ settings }) => settings.start()));
  await clock.advance(MINUTE_MS);
  expect(await read('queue/q')).toBe('1');
});

it('closes although the store does not respond', async () => {
  const { clock, start, announcements } = cluster();
  const closed = (await start('app', limit(1))).kill().settings.close();
  await clock.advance(2000);
  await closed;
  expect(await announcements()).toEqual(['app']);
});

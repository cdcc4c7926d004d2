import { describe, expect, it } from 'vitest';
import { PLATFORMS } from '../admin-app.js';
import { start } from './limits-fixture.js';

/** Decoding it twice, or treating it as a path, gives another key. */
const KEY = '../eu/acme %41+&#';
const GROUP = { queue: 'sync', group: KEY };
const QUEUE = { kind: 'queue', queue: 'sync' };

describe.each(PLATFORMS)('on %s', (platform) => {
  it('overrides a limit and resets it, with audit entries', async () => {
    const { limits, add, claim, get, post } = await start(platform);
    await limits.declare({ queues: { sync: { limits: { concurrency: 1 } } } });
    for (let count = 0; count < 3; count++) await add();
    await claim();
    const raise = { target: QUEUE, limits: { concurrency: 2 }, reason: 'backlog' };
    expect((await post('limits/set', raise).expect(200)).body.changed).toBe(true);
    expect([(await claim()).length, (await claim()).length]).toEqual([1, 0]);
    expect((await get('limits?queue=sync')).body.queue).toMatchObject({
      declared: { concurrency: 1 },
      override: { actor: 'olga', reason: 'backlog' },
      limits: { concurrency: 2 },
      use: { leased: 2 },
    });
    await post('limits/set', { target: QUEUE, limits: null }).expect(200);
    expect((await get('limits?queue=sync')).body.queue.limits).toEqual({ concurrency: 1 });
    expect((await get('activity')).body.entries).toMatchObject([
      { act: 'setLimits', target: { queue: 'sync' }, limits: null, status: 'done' },
      { act: 'setLimits', actor: 'olga', limits: { concurrency: 2 }, reason: 'backlog' },
    ]);
  });

  it('pauses, lists and resumes a group', async () => {
    const { add, claim, get, post } = await start(platform);
    const id = await add(GROUP);
    const listing = `groups?${new URLSearchParams({ queue: 'sync', prefix: KEY })}`;
    expect((await get(listing)).body.groups).toMatchObject([{ group: KEY, waiting: 1, head: { id } }]);
    await post('groups/pause', { ...GROUP, forMs: 60_000, reason: 'abuse' }).expect(200);
    expect((await get(listing)).body.groups).toMatchObject([{ paused: { actor: 'olga', reason: 'abuse' } }]);
    expect(await claim()).toEqual([]);
    expect((await post('groups/resume', GROUP).expect(200)).body.resumed).toBe(true);
    expect(await claim()).toMatchObject([{ id }]);
    expect((await get('activity')).body.entries).toMatchObject([
      { act: 'resumeGroup', target: GROUP },
      { act: 'pauseGroup', target: GROUP },
    ]);
  });
});

it('shows, pauses and limits a group without unfinished jobs, and rejects a misspelling of it', async () => {
  const { store, limits, add, claim, get, post } = await start();
  await limits.declare({ queues: { sync: { groups: { concurrency: 2 } } } });
  await add({ group: 'acme' });
  await store.ack(await claim());
  await add({ group: 'acme-eu' });
  const acme = { queue: 'sync', group: 'acme' };
  const find = async () => (await get('groups?queue=sync&prefix=acme&exact=true&limit=1').expect(200)).body;
  expect(await find()).toMatchObject({
    groups: [{ group: 'acme-eu' }],
    exact: { group: 'acme', waiting: 0, leased: 0, limits: { concurrency: 2 } },
  });
  expect((await post('groups/pause', { ...acme, group: 'Acme' }).expect(400)).body.detail).toContain('mean "acme"?');
  await post('limits/set', { target: { kind: 'group', ...acme }, limits: { concurrency: 1 } }).expect(200);
  expect((await find()).exact).toMatchObject({ override: { actor: 'olga' }, limits: { concurrency: 1 } });
  await post('groups/pause', acme).expect(200);
  expect((await find()).exact).toMatchObject({ paused: { actor: 'olga' } });
  expect((await get('groups?queue=sync&prefix=acme')).body).not.toHaveProperty('exact');
});

it('clears a hold', async () => {
  const { store, add, claim, get, post } = await start();
  await add(GROUP);
  const [job] = await claim();
  await store.release([{ id: job!.id, token: job!.token, hold: { forMs: 60_000 } }]);
  const body = { scope: { kind: 'group', ...GROUP } };
  expect((await post('limits/clearHold', body).expect(200)).body.changed).toBe(true);
  expect(await claim()).toHaveLength(1);
  expect((await get('activity')).body.entries).toMatchObject([{ act: 'clearHold', target: GROUP }]);
});

it('rejects invalid requests without an audit entry', async () => {
  const { user, add, get, post } = await start();
  await add();
  const requests: [path: string, body: object, status: number, detail: string][] = [
    ['limits/set', { target: QUEUE }, 400, 'limits must be an object'],
    [
      'limits/set',
      { target: QUEUE, limits: { concurrency: 0 } },
      400,
      'limits.concurrency must be an integer from 1 to 4294967295, but received 0.',
    ],
    ['limits/set', { target: QUEUE, limits: { rate: { max: 1 } } }, 400, 'limits.rate.perMs must be'],
    ['limits/set', { target: QUEUE, limits: { weight: 2 } }, 400, 'weight'],
    ['limits/set', { target: { kind: 'tenant' }, limits: null }, 400, 'queue, groups, group or limiter'],
    ['limits/set', { target: { ...QUEUE, queue: 'Sync' }, limits: null }, 400, 'Did you mean "sync"?'],
    ['limits/set', { target: { ...QUEUE, queue: 'holdfast.activity' }, limits: {} }, 403, 'internal'],
    ['limits/clearHold', { scope: { kind: 'group', queue: 'sync' } }, 400, 'scope.group must be'],
    ['groups/pause', { ...GROUP, group: 'ü'.repeat(200) }, 400, '255'],
    ['groups/pause', { ...GROUP, queue: 'holdfast.activity' }, 403, 'internal'],
  ];
  for (const [path, body, status, detail] of requests) {
    expect((await post(path, body)).body).toMatchObject({ status, detail: expect.stringContaining(detail) });
  }
  user.role = 'viewer';
  for (const path of new Set([...requests.map(([each]) => each), 'groups/resume'])) await post(path, {}).expect(403);
  expect((await get('activity')).body.entries).toEqual([]);
});

it('selects the jobs of one group in lists, plans and exports', async () => {
  const { add, get, post } = await start();
  const [id] = [await add({ group: 'a' }), await add({ group: 'ab' }), await add()];
  expect((await get('jobs?q=group:a')).body.rows).toMatchObject([{ id, group: 'a' }]);
  expect(JSON.parse((await get('export?group=a').buffer()).text)).toMatchObject({ id, group: 'a' });
  const { body } = await post('bulk/plans', { act: { kind: 'cancel' }, selection: { filter: { group: 'a' } } });
  expect(body.plan).toMatchObject({ eligible: 1, samples: [id] });
});

it('shares a listing between requests for two seconds', async () => {
  const { clock, faults, get } = await start();
  await Promise.all([get('groups?queue=sync'), get('groups?queue=sync')]);
  expect(faults.callsTo('groups')).toHaveLength(1);
  await clock.advance(2000);
  await get('groups?queue=sync');
  expect(faults.callsTo('groups')).toHaveLength(2);
});

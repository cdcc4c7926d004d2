import type { AttentionResponse } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { BY, start } from './limits-fixture.js';

type App = Awaited<ReturnType<typeof start>>;

const HOURLY = { max: 10, perMs: 3_600_000 };

async function attention({ get }: App): Promise<AttentionResponse['items']> {
  return (await get('attention').expect(200)).body.items;
}

/** Runs one job, which uses up `cost` of the hourly rates. */
async function complete({ add, claim, store }: App, cost: number): Promise<void> {
  await add({ cost, group: 'a' });
  await store.ack((await claim()).map(({ id, token }) => ({ id, token })));
}

describe('why a job is not running', () => {
  it('names the limit instead of calling the job next', async () => {
    const { limits, add, claim, why } = await start();
    await limits.declare({ queues: { sync: { limits: { concurrency: 1 } } } });
    const [running, waiting] = [await add(), await add()];
    await claim();
    const [first, ...others] = await why(waiting);
    expect(first).toMatchObject({ kind: 'concurrencyFull', scope: { kind: 'queue' }, jobId: running });
    expect(others.map(({ kind }) => kind)).not.toContain('next');
  });

  it('does not count the backlog of another group as being ahead', async () => {
    const { add, claim, why } = await start();
    await claim();
    const first = await add({ group: 'large' });
    expect(await why(first)).toEqual([{ kind: 'next' }]);
    for (const id of [await add({ group: 'small' }), await add(), first]) {
      expect(await why(id)).toEqual([{ kind: 'awaitsTurn' }]);
    }
  });

  it('names the job that a follower waits for, and does not run the follower now', async () => {
    const { add, claim, why, post } = await start();
    const dedupe = { key: 'k', onConflict: 'debounce' } as const;
    const running = await add({ dedupe });
    await claim();
    const follower = await add({ dedupe });
    expect(await why(follower)).toEqual([{ kind: 'followsJob', jobId: running }]);
    const { body } = await post(`jobs/${follower}/actions/runNow`, {}).expect(409);
    expect(body.detail).toContain('waiting for another job to end');
  });
});

describe('the plan of a bulk action', () => {
  it('says how many followers "run now" may skip', async () => {
    const { add, claim, post } = await start();
    const plan = async (kind: string, selection: object) =>
      (await post('bulk/plans', { act: { kind }, selection }).expect(200)).body.plan;
    const scheduled = { filter: { state: 'scheduled' } };
    await add({ delayMs: 60_000 });
    expect((await plan('runNow', scheduled)).ineligible).toEqual({});

    const followers: string[] = [];
    for (const key of ['a', 'b']) {
      await add({ dedupe: { key, onConflict: 'debounce' } });
      await claim();
      followers.push(await add({ dedupe: { key, onConflict: 'debounce' } }));
    }
    expect(await plan('runNow', scheduled)).toMatchObject({ eligible: 1, ineligible: { dedupe: 2 } });
    expect(await plan('runNow', { ids: followers.slice(1) })).toMatchObject({ eligible: 0, ineligible: { dedupe: 1 } });
    expect((await plan('cancel', scheduled)).ineligible).toEqual({});
  });
});

describe('attention', () => {
  it('warns while a dead job holds an ordered group', async () => {
    const app = await start();
    await app.limits.declare({ queues: { sync: { groups: { ordered: true } } } });
    const [jobId] = [await app.add({ group: 'a' }), await app.add({ group: 'a' })];
    await app.killNext();
    await app.clock.advance(1_000_000);
    expect(await attention(app)).toMatchObject([
      { kind: 'groupsHeldByDeadJobs', queue: 'sync', groups: { value: 1 }, first: { group: 'a', jobId, waiting: 1 } },
      { kind: 'deadJobs' },
    ]);
    await app.post('redrives', { ids: [jobId] }).expect(200);
    expect((await attention(app)).map(({ kind }) => kind)).not.toContain('groupsHeldByDeadJobs');
  });

  it.each([
    ['queue', { queues: { sync: { limits: { rate: HOURLY } } } }],
    ['group', { queues: { sync: { groups: { rate: HOURLY } } } }],
    ['limiter', { limiters: { crm: { rate: HOURLY } }, queues: { sync: { limits: { limiters: ['crm'] } } } }],
  ])('reports an idle queue only once the rate of its %s allows a start', async (_, declaration) => {
    const app = await start();
    await app.limits.declare(declaration);
    await complete(app, HOURLY.max);
    await app.add({ group: 'a' });
    await app.clock.advance(120_000);
    expect(await attention(app)).toEqual([]);
    await app.clock.advance(HOURLY.perMs);
    expect(await attention(app)).toMatchObject([{ kind: 'nobodyWorks' }]);
  });

  it.each([{ group: 'b' }, {}])('reports an idle queue with a paused group only if %j could run', async (other) => {
    const app = await start();
    await app.limits.pauseGroup('sync', 'a', BY);
    await app.add({ group: 'a' });
    await app.clock.advance(120_000);
    expect(await attention(app)).toMatchObject([{ kind: 'pausedGroups' }]);
    await app.add(other);
    await app.clock.advance(120_000);
    expect(await attention(app)).toMatchObject([{ kind: 'nobodyWorks' }, { kind: 'pausedGroups' }]);
  });

  it.each([
    ['push', []],
    ['other', [{ kind: 'nobodyWorks' }]],
  ])('judges a costly job by whether its worker handles "%s"', async (name, items) => {
    const app = await start();
    await app.limits.declare({ queues: { sync: { limits: { rate: HOURLY } } } });
    await complete(app, 6);
    await app.add({ cost: 6 });
    await app.clock.advance(120_000);
    expect(await app.claim([name])).toEqual([]);
    expect(await attention(app)).toMatchObject(items);
  });
});

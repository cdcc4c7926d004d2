import { storeView } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { Operator } from '../../src/operator/start-operator.js';
import { Limits } from '../../src/queue-settings/limits/limits.js';
import { App, isCritical, isFiring, MINUTE, retryEvery, SECOND, STORY_OPTIONS, succeed } from './story-fixture.js';

const READS = ['browse', 'entries', 'groups', 'job', 'limitUsage', 'queues', 'workers'];
const tenants = (length: number) => Array.from({ length }, (_, tenant) => `tenant-${tenant}`);

function addJobs({ store }: App, queues: string[], options = {}) {
  const names = ['push', 'pull', 'notify'];
  return store.enqueue(queues.flatMap((queue) => names.map((name) => ({ queue, name, payload: '1', ...options }))));
}

function declare({ store }: App, queues: string[], settings: object) {
  return new Limits(store).declare({ queues: Object.fromEntries(queues.map((queue) => [queue, settings])) });
}

/** A dashboard whose reads are counted. */
function watch({ store, clock }: App) {
  const calls = [];
  const counted = READS.map((name) => [name, (...values) => calls.push(name) && store[name](...values)]);
  const view = storeView(store, Object.fromEntries(counted));
  return { calls, ...new Operator({ store: view, clock, warn: expect.unreachable }) };
}

const TROUBLES = {
  nobodyWorks: addJobs,
  async failingJobs(app: App, queues: string[]) {
    app.work(app.call, { queue: queues });
    await addJobs(app, queues, retryEvery(9 * MINUTE));
  },
  async groupsHeldByDeadJobs(app: App, queues: string[]) {
    await declare(app, queues, { groups: { ordered: true } });
    app.work(app.call, { queue: queues });
    await addJobs(app, queues, { group: 'account', maxAttempts: 1 });
  },
};

describe.each(Object.entries(TROUBLES))('with %s in every queue', (kind, stage) => {
  async function firstCheck(queues: number) {
    const app = Object.assign(new App({}), { isBroken: true });
    await stage(app, tenants(queues));
    await app.clock.advance(16 * MINUTE);
    const dashboard = watch(app);
    expect((await dashboard.warnings.list()).items[0]).toMatchObject({ kind, severity: 'critical' });
    return dashboard;
  }

  it('a check of ten times the queues reads about as much, and later ones find the rest', STORY_OPTIONS, async () => {
    const [few, many] = [await firstCheck(30), await firstCheck(300)];
    expect(many.calls.length).toBeLessThan(Math.min(300, 2 * few.calls.length));
    expect((await many.warnings.list()).unexaminedQueues).toBeGreaterThan(0);
    expect(await many.warnings.list('tenant-99')).not.toHaveProperty('unexaminedQueues');
    for (let check = 0; check < 20; check++) await many.warnings.list();
    expect(await many.warnings.list()).not.toHaveProperty('unexaminedQueues');
    const { queues } = await many.queueList.page({ limit: 300 });
    expect(queues.filter(({ problem }) => problem?.kind === kind)).toHaveLength(300);
  });
});

it('reports that all workers are down, across a restart, until they are back', STORY_OPTIONS, async () => {
  const app = new App({});
  app.monitor();
  await addJobs(app, tenants(120));
  await app.clock.advance(6 * MINUTE);
  const page = app.delivered.find(isCritical);
  expect(page?.plainText, app.explain('It pages')).toMatch(/^No worker is running, and 120 queues have ready jobs\./);
  expect(await watch(app).warnings.list()).toMatchObject({ total: 120, problems: { critical: 1, warning: 0 } });

  await app.restart();
  await app.clock.advance(4 * MINUTE);
  expect(app.delivered.every(isFiring), app.explain('Nothing clears')).toBe(true);
  app.work(succeed, { queue: tenants(120) });
  await app.clock.advance(MINUTE);
  expect((await watch(app).warnings.list()).problems).toEqual({ critical: 1, warning: 0 });
  await app.clock.advance(4 * MINUTE);
  expect(app.openAlerts()).toEqual([]);
});

it('reports a small stall among many queues that wait as intended, and none of those', STORY_OPTIONS, async () => {
  const app = new App({});
  await declare(app, tenants(100), { limits: { rate: { max: 1, perMs: 30 * MINUTE } } });
  await addJobs(app, tenants(100));
  app.work(succeed, { queue: tenants(100) });
  await app.clock.advance(SECOND);
  await app.stopWorkers();
  await app.add(1, 'invoice');
  await app.clock.advance(6 * MINUTE);
  app.monitor();
  await app.clock.advance(2 * MINUTE);
  expect(app.delivered).toMatchObject([{ key: 'nobodyWorks:shop' }]);
});

it('pages nobody if the first check of a boot runs before the workers', STORY_OPTIONS, async () => {
  const app = new App({});
  await addJobs(app, tenants(100));
  await app.clock.advance(6 * MINUTE);
  app.monitor();
  await app.clock.advance(SECOND);
  const slow = app.takes(MINUTE);
  for (const queue of tenants(100)) app.work({ push: slow, pull: slow, notify: slow }, { queue, concurrency: 1 });
  await app.clock.advance(2 * MINUTE);
  expect(app.delivered).toEqual([]);
});

import { expect, it } from 'vitest';
import { Operator } from '../../src/operator/start-operator.js';
import { App, bounce, ERROR, isCritical, MINUTE, QUEUE, retryEvery, SECOND, succeed } from './story-fixture.js';

function setUp(options = {}) {
  const app = new App({});
  app.monitor();
  const operator = new Operator({ store: app.store, clock: app.clock, warn: expect.unreachable, ...options });
  const entries = async (queue?: string) => (await operator.warnings.list(queue)).items.filter(({ partOf }) => !partOf);
  return { app, entries, ...operator };
}

/** After the page, a third of the jobs keep failing. That is too few for a finding, and too many for a recovery. */
async function stageLingeringFailure(app: App) {
  app.isBroken = true;
  app.work(({ payload }) => (payload % 3 === 0 ? Promise.reject(new Error(ERROR)) : app.call()));
  app.addEvery(6 * SECOND, 'charge', retryEvery(10 * MINUTE));
  await app.clock.advance(6 * MINUTE);
  app.isBroken = false;
}

it('lists a failure once on every page for as long as its critical alert fires', async () => {
  const { app, entries, queueList } = setUp();
  await stageLingeringFailure(app);
  for (let minute = 0; minute < 8; minute++) {
    await app.clock.advance(MINUTE);
    expect(app.openAlerts().some(isCritical)).toBe(true);
    expect(await entries()).toMatchObject([{ severity: 'critical', text: expect.stringContaining(ERROR) }]);
    expect(await entries(QUEUE)).toEqual(await entries());
    expect((await queueList.page({})).queues).toMatchObject([
      { problem: { kind: 'failureRate', severity: 'critical' } },
    ]);
  }
  expect(await entries()).toMatchObject([{ kind: 'firingAlert', alertKind: 'failureRate', queue: QUEUE }]);
});

it('hides the text of an alert that was raised without the redaction of the dashboard', async () => {
  const { app, entries } = setUp({ redaction: { redactPaths: ['card'] } });
  await stageLingeringFailure(app);
  await app.clock.advance(8 * MINUTE);
  expect(await entries()).toMatchObject([{ text: expect.stringContaining('The details are hidden') }]);
});

it('counts the two alerts of a stall once, until they clear', async () => {
  const { app, entries, warnings } = setUp();
  app.work({ receipt: succeed });
  await app.add(1, 'invoice');
  await app.clock.advance(6 * MINUTE);
  expect(app.openAlerts()).toHaveLength(2);
  const problems = { critical: 1, warning: 0 };
  expect(await warnings.list()).toMatchObject({ items: [{ kind: 'nobodyWorks' }], total: 1, problems });

  await app.stopWorkers();
  await app.clock.advance(2 * MINUTE);
  expect(await entries()).toMatchObject([{ id: `nobodyWorks:${QUEUE}` }]);
  app.work(succeed);
  await app.clock.advance(MINUTE);
  expect(await entries()).toMatchObject([{ text: expect.stringMatching(/^Recovering from: /) }]);
  await app.clock.advance(3 * MINUTE);
  expect(await entries()).toEqual([]);
});

it('lists one death as one problem, and keeps its items for scripts', async () => {
  const { app, entries, warnings } = setUp();
  app.work(({ payload }) => (payload === 0 ? Promise.reject(new TypeError('No template')) : bounce()));
  await app.queue.schedule('digest', { everyMs: 10 * MINUTE });
  await app.clock.advance(11 * MINUTE);
  const { items, problems } = await warnings.list();
  const partOf = items[0].id;
  expect(items).toMatchObject([
    { kind: 'failingSchedule' },
    { kind: 'newError', partOf },
    { kind: 'deadJobs', partOf },
  ]);
  expect(problems).toEqual({ critical: 0, warning: 1 });

  await app.add(1, 'digest', { maxAttempts: 1 });
  await app.clock.advance(MINUTE);
  expect((await entries()).map(({ kind }) => kind)).toEqual(['failingSchedule', 'newError', 'deadJobs']);
});

it('still lists a death once when only its alert is left', async () => {
  const { app, entries } = setUp();
  app.work(bounce);
  await app.add(1, 'mail');
  await app.clock.advance(20 * MINUTE);
  expect(await entries()).toMatchObject([{ kind: 'firingAlert', alertKind: 'newError' }]);
});

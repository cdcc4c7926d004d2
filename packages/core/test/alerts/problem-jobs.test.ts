/** Which jobs a problem leads to, and the problems about a few failing jobs and about what waits for them. */
import { RetryAfter, Snooze } from '@holdfast/contract';
import { HISTORY_NAMESPACE } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { startHistory } from '../../src/history/start-history.js';
import { ALERTS_NAMESPACE, StoredAlerts } from '../../src/operator/alerts/alert-storage.js';
import { Operator } from '../../src/operator/start-operator.js';
import { Flows } from '../../src/producer/start-flows.js';
import {
  App,
  bounce,
  ERROR,
  HOUR,
  isCritical,
  MINUTE,
  QUEUE,
  retryEvery,
  SECOND,
  STORY_OPTIONS,
  succeed,
} from './story-fixture.js';

const NEXT_WEEK = { delayMs: 7 * 24 * HOUR };
const GROWING_BACKOFF = { maxAttempts: null, backoff: { kind: 'exponential', baseMs: 15 * SECOND, maxMs: HOUR } };
const idsOf = (jobs) => jobs.map(({ id }) => id).sort();

function setUp(options = {}) {
  const app = new App(options);
  app.monitor();
  app.isBroken = true;
  const operator = new Operator({ store: app.store, clock: app.clock, warn: expect.unreachable, ...options });
  const items = async () => (await operator.warnings.listAll()).items;
  return {
    app,
    operator,
    items,
    problem: async (kind: string) => (await items()).find((item) => item.kind === kind),
    /** The jobs that "Select all" selects on the linked page. */
    async linked({ path }) {
      const { state, queue, name, q } = Object.fromEntries(new URLSearchParams(path.split('?')[1]));
      const text = [state && `state:${state}`, queue && `queue:${queue}`, name && `name:${name}`, q].join(' ');
      return idsOf((await operator.views.jobs.list({ q: text, limit: 200 })).rows);
    },
  };
}

describe('the link of a problem and of its alert', STORY_OPTIONS, () => {
  it('selects the retrying jobs of a failing name, but no delayed job and no other name', async () => {
    const { app, problem, linked } = setUp();
    app.work(app.call);
    await app.add(5, 'confirmation', NEXT_WEEK);
    await app.add(1, 'receipt', retryEvery(HOUR));
    const failing = await app.add(30, 'confirmation', retryEvery(HOUR));
    await app.clock.advance(2 * MINUTE);
    expect(await linked(await problem('failureRate'))).toEqual(idsOf(failing));
    expect(await linked(app.delivered[0])).toEqual(idsOf(failing));
  });

  it('selects the retrying jobs while the example is running its retry', async () => {
    const { app, problem, linked } = setUp();
    const failing = await app.add(12, 'confirmation', retryEvery(HOUR));
    app.work((job, context) => (job.attempt === 1 ? app.call() : app.hang(job, context)));
    await app.clock.advance(2 * MINUTE);
    const { jobId } = await problem('failureRate');
    await app.store.runNow({ ids: [jobId] }, { actor: 'ada' });
    await app.clock.advance(2 * SECOND);
    expect(await app.queue.job(jobId)).toMatchObject({ state: 'leased' });
    expect(await linked(await problem('failureRate'))).toEqual(idsOf(failing).filter((id) => id !== jobId));
  });

  it('follows the jobs when they die, and leaves out older dead jobs', async () => {
    const { app, problem, linked } = setUp();
    app.work(app.call);
    await app.add(1, 'confirmation', { maxAttempts: 1 });
    await app.clock.advance(MINUTE);
    app.isBroken = false;
    await app.add(20, 'confirmation');
    await app.clock.advance(30 * MINUTE);
    app.isBroken = true;
    const failing = await app.add(30, 'confirmation', { ...retryEvery(6 * MINUTE), maxAttempts: 2 });
    await app.clock.advance(8 * MINUTE);
    expect(await linked(await problem('failureRate'))).toEqual(idsOf(failing));
    expect(await linked(await problem('newError'))).toEqual(idsOf(failing));
  });

  it.each([
    ['retries', { maxAttempts: null, backoff: { kind: 'fixed', baseMs: HOUR } }, {}],
    ['fails its job, which retries', undefined, retryEvery(HOUR)],
    ['kills its job', undefined, { maxAttempts: 1 }],
  ])('selects only the jobs at a step that %s', async (_, stepOptions, jobOptions) => {
    const { app, problem, linked } = setUp();
    const handler = ({ payload }, { step }) =>
      step.run(payload === 'other' ? 'bill' : 'ship it', app.call, stepOptions);
    app.work(handler);
    await app.queue.enqueue('order', 'other', jobOptions);
    const failing = await app.add(12, 'order', jobOptions);
    await app.clock.advance(2 * MINUTE);
    expect(await linked(await problem('failingSteps'))).toEqual(idsOf(failing));
  });

  it('selects the jobs of all numbered steps, and never names an address', async () => {
    const { app, problem, linked } = setUp();
    const handler = ({ payload }, { step }) => step.run(`to ada${payload}@example.com`, app.call, retryEvery(HOUR));
    app.work(handler);
    const failing = await app.add(12, 'order');
    await app.clock.advance(2 * MINUTE);
    expect((await problem('failingSteps')).path).not.toContain('ada');
    expect(await linked(await problem('failingSteps'))).toEqual(idsOf(failing));
  });

  it('selects only the waiting jobs of a name without a handler', async () => {
    const { app, problem, linked } = setUp();
    app.work({ receipt: app.hang }, { concurrency: 1 });
    await app.add(3, 'receipt');
    const unhandled = await app.add(2, 'invoice');
    await app.clock.advance(3 * MINUTE);
    expect(await linked(await problem('nobodyWorks'))).toEqual(idsOf(unhandled));
  });

  it.each([
    ['longRunning', (app) => app.hang],
    ['snoozingJobs', () => () => Promise.reject(new Snooze(MINUTE))],
    ['groupsHeldByDeadJobs', () => bounce],
  ])('selects only the job that %s names', async (kind, handlerOf) => {
    const { app, problem, linked } = setUp({ thresholds: { runningMs: 5 * MINUTE, snoozingMs: 5 * MINUTE } });
    await app.limit({ groups: { ordered: true, onDead: 'hold' } });
    app.work({ poll: handlerOf(app), other: app.hang });
    await app.add(1, 'poll', NEXT_WEEK);
    const named = await app.add(1, 'poll', { group: 'a' });
    await app.clock.advance(6 * MINUTE);
    await app.add(1, 'other');
    await app.clock.advance(2 * SECOND);
    expect(await linked(await problem(kind))).toEqual(idsOf(named));
  });

  it('is narrowed if an earlier release has stored it', async () => {
    const { app, operator, linked } = setUp();
    app.work(() => Promise.reject(new RetryAfter(HOUR)));
    await app.add(5, 'reminder', NEXT_WEEK);
    const failing = await app.add(2, 'confirmation', retryEvery(HOUR));
    await app.clock.advance(SECOND);
    const path = `/jobs?queue=${QUEUE}&state=scheduled&job=${failing[0].id}`;
    const alert = { id: '1', key: 'k', kind: 'failureRate', queue: QUEUE, jobName: 'confirmation', path };
    const times = { firedAtMs: app.clock.now(), clearedAtMs: app.clock.now() };
    await new StoredAlerts(app.store).update(({ cleared }) => cleared.push({ ...alert, ...times }));
    const { alerts } = await operator.alerts.list({ limit: 1 });
    expect(await linked(alerts[0])).toEqual(idsOf(failing));
  });
});

describe('an outage with several errors', STORY_OPTIONS, () => {
  const RARE = 'No such mailbox';
  function start(options = {}) {
    const parts = setUp(options);
    parts.app.work(({ payload }) => Promise.reject(new Error(payload)));
    async function fail(length: number, payload: string, jobOptions: object = retryEvery(HOUR)) {
      const jobs = await parts.app.add(length, 'send', { payload, ...jobOptions });
      await parts.app.clock.advance(5 * SECOND);
      return jobs;
    }
    return { ...parts, fail, outage: () => parts.problem('failureRate') };
  }

  it.each([
    [retryEvery(HOUR), retryEvery(HOUR), 'are retrying. 3 more have other errors'],
    [retryEvery(HOUR), { maxAttempts: 1 }, 'are retrying. 3 more are dead'],
    [{ maxAttempts: 1 }, retryEvery(HOUR), 'died. 3 more are retrying'],
    [{ maxAttempts: 1 }, { maxAttempts: 1 }, 'died. 3 more have other errors'],
  ])('shows, counts and links to the commonest: %#', async (ofCommon, ofRare, impact) => {
    const { app, fail, outage, linked } = start();
    const beganAtMs = app.clock.now();
    const common = await fail(97, ERROR, ofCommon);
    await fail(3, RARE, ofRare);
    await app.clock.advance(6 * MINUTE);
    const row = await outage();
    const summary = {
      error: { message: ERROR },
      impact: `97 jobs (send) in shop ${impact}. 100% of recent jobs failed`,
    };
    expect(row).toMatchObject({ summary, beganAtMs: expect.closeTo(beganAtMs, -4.5) });
    const page = app.delivered.find(isCritical);
    expect(page).toMatchObject({ plainText: expect.stringContaining(ERROR), beganAtMs: row.beganAtMs });
    for (const each of [row, page]) expect(await linked(each)).toEqual(idsOf(common));
  });

  it('follows a change of the commonest error without another alert', async () => {
    const { app, operator, fail, outage } = start();
    await fail(20, RARE);
    await app.clock.advance(6 * MINUTE);
    const sent = app.delivered.length;
    await fail(30, ERROR);
    await app.clock.advance(2 * MINUTE);
    expect((await outage()).summary.error.message).toBe(ERROR);
    expect((await operator.alerts.list({ limit: 1 })).alerts[0].text).toContain(
      `30 jobs are retrying with Error: ${ERROR}`,
    );
    expect(app.delivered).toHaveLength(sent);
  });

  it('leaves out the jobs that failed before it', async () => {
    const { app, fail, outage, linked } = start({ thresholds: { backlogMs: Infinity } });
    await fail(8, RARE, retryEvery(2 * HOUR));
    await fail(1, ERROR, { maxAttempts: 1 });
    await app.stopWorkers();
    app.work(({ payload }) => payload === ERROR && Promise.reject(new Error(payload)));
    await fail(100, 'succeeds');
    await app.clock.advance(30 * MINUTE);
    const failing = await fail(12, ERROR, { maxAttempts: 1 });
    await app.clock.advance(2 * MINUTE);
    expect((await outage()).summary.impact).toBe('12 jobs (send) in shop died. 100% of recent jobs failed');
    expect(await linked(await outage())).toEqual(idsOf(failing));
  });

  it('reads a bounded number of jobs, and says so', async () => {
    const { app, fail, outage } = start();
    await fail(1200, ERROR);
    await fail(250, RARE);
    await app.clock.advance(2 * MINUTE);
    const impact = 'At least 750 jobs (send) in shop are retrying. At least 250 more have other errors';
    expect((await outage()).summary).toMatchObject({
      error: { message: ERROR },
      impact: expect.stringContaining(impact),
    });
  });

  it('keeps its start for longer than the tallies reach, although no process sends alerts', async () => {
    const app = new App({});
    const history = startHistory({ store: app.store, clock: app.clock });
    app.work(app.call);
    app.addEvery(10 * SECOND, 'send', retryEvery(HOUR));
    await app.clock.advance(3 * MINUTE);
    const beganAtMs = app.clock.now();
    app.isBroken = true;
    await app.clock.advance(25 * MINUTE + SECOND);
    const [row] = (await new Operator({ store: app.store, clock: app.clock }).warnings.listAll()).items;
    expect(Math.abs(row.beganAtMs - beganAtMs)).toBeLessThanOrEqual(30 * SECOND);
    expect(row.summary.impact).toContain(`${app.failedCalls} jobs (send) in shop are retrying`);
    await history.close();
  });

  it('hides what `redact` hides', async () => {
    const redact = (job) => ({ ...job, lastError: job.lastError && { ...job.lastError, message: 'Hidden' } });
    const { app, fail, outage } = start({ redaction: { redact } });
    await fail(20, ERROR);
    await fail(1, RARE);
    await app.clock.advance(2 * MINUTE);
    expect((await outage()).summary.error.message).toBe('Hidden');
    expect(JSON.stringify(await outage())).not.toMatch(/provider|mailbox/);
  });

  it('keeps no error of an erased job', async () => {
    const { app, fail } = start();
    const common = await fail(20, 'No account for Ada');
    await fail(3, RARE);
    await app.clock.advance(6 * MINUTE);
    const stored = async () => {
      const read = (namespace) => app.store.entries({ namespace, prefix: '', limit: 200 });
      return JSON.stringify([await read(ALERTS_NAMESPACE), await read(HISTORY_NAMESPACE)]);
    };
    expect(await stored()).toContain('Ada');
    await app.queue.erase(idsOf(common));
    expect(await stored()).not.toContain('Ada');
  });
});

it('counts the alerts of one error once for a reader with other thresholds', STORY_OPTIONS, async () => {
  const { app, operator } = setUp({ thresholds: { backlogMs: MINUTE } });
  app.work(app.call);
  for (const name of ['order', 'digest']) await app.add(1, name, retryEvery(20 * SECOND));
  await app.clock.advance(2.1 * MINUTE);
  const { items, problems } = await new Operator({ store: app.store, clock: app.clock }).warnings.listAll();
  expect(items).toMatchObject([{ kind: 'firingAlert' }, { kind: 'firingAlert' }]);
  expect(problems).toEqual((await operator.warnings.list()).problems);
});

describe('a few failing jobs', STORY_OPTIONS, () => {
  it.each([
    ['every minute', (app) => app.call, retryEvery(MINUTE)],
    ['once, before a long backoff', (app) => app.call, retryEvery(HOUR)],
    ['in a step', (app) => (_, context) => context.step.run('book', app.call, retryEvery(MINUTE)), {}],
  ])('that fail %s are listed after ten minutes, and send no alert', async (_, handlerOf, options) => {
    const { app, operator, items, linked } = setUp();
    app.work(handlerOf(app));
    const failing = await app.add(3, 'order', options);
    await app.clock.advance(9.5 * MINUTE);
    expect(await items()).toEqual([]);
    await app.clock.advance(MINUTE);
    const listed = await operator.warnings.list();
    expect(listed.items).toMatchObject([{ kind: 'retryingJobs', summary: { error: { message: ERROR } } }]);
    expect(listed.problems).toBeUndefined();
    expect(await linked(listed.items[0])).toEqual(idsOf(failing));
    await app.clock.advance(4 * MINUTE);
    expect(app.delivered).toEqual([]);
  });

  it.each([
    [3, 'failingJobs'],
    [30, 'failureRate'],
  ])('are listed once when %i of them have raised %s', async (count, kind) => {
    const { app, items } = setUp();
    app.work(app.call);
    await app.add(count, 'order', retryEvery(MINUTE));
    await app.clock.advance(16.5 * MINUTE);
    expect(await items()).toMatchObject([{ kind, severity: 'critical' }]);
  });

  it('name the flow that waits for them', async () => {
    const { app, problem } = setUp();
    app.work(app.call);
    const { id } = await new Flows({ store: app.store }).enqueue({
      a: app.queue.draft('order', 1, retryEvery(MINUTE)),
    });
    await app.clock.advance(10.5 * MINUTE);
    expect((await problem('retryingJobs')).summary.impact).toContain(`which the flow ${id} waits for`);
  });
});

describe('what waits for a failing job', STORY_OPTIONS, () => {
  const inJob = (app) => (job) => job.payload === 'bad' && app.call();
  const inStep = (app) => (job, context) => context.step.run('book', () => inJob(app)(job), GROWING_BACKOFF);
  const CASES = [
    ['job', inJob],
    ['step', inStep],
  ] as const;

  it.each(CASES)('pages for an ordered group until it moves, if its first %s retries', async (_, handlerOf) => {
    const { app, items, linked } = setUp();
    await app.limit({ groups: { ordered: true } });
    app.work(handlerOf(app));
    const { id } = await app.queue.enqueue('apply', 'bad', { group: 'a', ...GROWING_BACKOFF });
    for (const group of ['a', 'b']) app.addEvery(MINUTE, 'apply', { group });
    await app.clock.advance(80 * MINUTE);
    const pages = app.delivered.filter(isCritical);
    expect(pages).toMatchObject([{ kind: 'oldBacklog', plainText: expect.stringContaining(ERROR) }]);
    expect(await linked(pages[0])).toEqual([id]);
    const problems = (await items()).filter(({ partOf }) => !partOf);
    expect(problems).toMatchObject([{ severity: 'critical', summary: { error: { message: ERROR } } }]);
    expect(await linked(problems[0])).toEqual([id]);

    await app.queue.cancel([id]);
    await app.clock.advance(2 * MINUTE);
    expect(app.openAlerts()).toEqual([]);
  });

  it.each(CASES)('gives the error of the %s that blocks a schedule, and leads to its job', async (_, handlerOf) => {
    const { app, items, problem, linked } = setUp();
    app.work({ digest: handlerOf(app), other: succeed });
    await app.queue.schedule('digest', { everyMs: MINUTE, payload: 'bad', ...GROWING_BACKOFF });
    await app.clock.advance(6 * MINUTE);
    const skipping = await problem('skippingSchedules');
    expect(skipping).toMatchObject({ summary: { error: { message: ERROR } } });
    await app.clock.advance(14 * MINUTE);
    const [failing] = await items();
    const blocked = await problem('blockedSchedule');
    expect(blocked).toMatchObject({ summary: { error: { message: ERROR } }, partOf: failing.id });
    for (const each of [skipping, blocked]) expect(await linked(each)).toEqual([failing.jobId]);
  });

  it.each([
    ['child', 'skip', 'charge', ['skippingSchedules', 'blockedSchedule']],
    ['grandchild', 'wait', 'tenant', ['overdueSchedules']],
  ])('names the failing %s that makes a schedule lose ticks', async (_, overlap, child, kinds) => {
    const { app, operator, problem, linked } = setUp();
    const spawn =
      (name) =>
      (_, { step }) =>
        step.spawn('all', [app.queue.draft('other', 0), app.queue.draft(name, 0, GROWING_BACKOFF)]);
    app.work({ billing: spawn(child), tenant: spawn('charge'), charge: app.call, other: succeed });
    await app.queue.schedule('billing', { everyMs: MINUTE, overlap });
    await app.clock.advance(20 * MINUTE);
    const { failing, outcomes } = await operator.views.schedules.show({ queue: QUEUE, key: 'billing' });
    expect(failing).toMatchObject({ name: 'charge', error: { message: ERROR }, ancestorId: outcomes.at(-1).jobId });
    for (const kind of kinds) {
      const item = await problem(kind);
      expect(item.text).toContain(`waits for the spawned job ${failing.id} (charge), which keeps failing`);
      expect(await linked(item)).toEqual([failing.id]);
    }
  });
});

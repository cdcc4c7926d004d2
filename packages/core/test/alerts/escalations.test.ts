import { describe, expect, it } from 'vitest';
import {
  App,
  bounce,
  HOUR,
  isCritical,
  isFiring,
  MINUTE,
  retryEvery,
  SECOND,
  STORY_OPTIONS,
  succeed,
} from './story-fixture.js';

const sentBy = (app: App) => app.delivered.filter(isFiring);

describe('a warning about deaths', STORY_OPTIONS, () => {
  /** `kill` lets jobs die, and returns the counts in the warnings that follow. */
  function start(options = {}) {
    const app = new App({ thresholds: { failureRate: Infinity }, ...options });
    app.monitor();
    app.work(({ payload: name }) => name && Promise.reject(Object.assign(new Error(), { name })));
    app.every(MINUTE, () => app.queue.enqueue('mail', null));
    const kill = async (count: number, minutes = 1, error = 'Bounce') => {
      const before = sentBy(app).length;
      // The delay keeps the deaths away from a check, which would see only some of them.
      await app.add(count, 'mail', { payload: error, maxAttempts: 1, delayMs: SECOND });
      await app.clock.advance(minutes * MINUTE);
      return sentBy(app)
        .slice(before)
        .map(({ plainText }) => plainText.match(/(At least )?[\d,]+(?= jobs? \()/)[0]);
    };
    return { app, kill };
  }

  it('is sent again at ten times the number last sent, also after a restart', async () => {
    const { app, kill } = start();
    expect([await kill(2), await kill(17), await kill(1)]).toEqual([['2'], [], ['20']]);
    await app.restart();
    expect([await kill(179), await kill(1)]).toEqual([[], ['200']]);
    // A pager ignores an id that it knows, and keeps an incident open until its id has cleared.
    expect(new Set(sentBy(app).map(({ id }) => id)).size).toBe(3);
    expect(app.openAlerts()).toEqual([sentBy(app).at(-1)]);
    await app.clock.advance(20 * MINUTE);
    expect(app.openAlerts()).toEqual([]);
  });

  it('is sent at ten times the number although it is silenced', async () => {
    const { app, kill } = start();
    await kill(2);
    await app.silence(app.delivered[0], HOUR);
    expect([await kill(17), await kill(1)]).toEqual([[], ['20']]);
  });

  it('is sent at 100 deaths during a silence that has outlasted its day', async () => {
    const { app, kill } = start();
    await kill(2, 20);
    await app.silence(app.delivered[0], 48 * HOUR);
    await app.stopWorkers();
    app.clock.stall(24 * HOUR);
    await app.restart();
    app.work(({ payload: name }) => name && Promise.reject(Object.assign(new Error(), { name })));
    expect([await kill(2), await kill(97), await kill(1)]).toEqual([[], [], ['100']]);
  });

  it('is sent after an earlier one has cleared, and counts beyond one page', async () => {
    const { kill } = start();
    expect(await kill(1, 20)).toEqual(['1']);
    expect([await kill(300), await kill(900), await kill(900)]).toEqual([['At least 200'], [], ['At least 2,000']]);
  });

  it('is sent for delayed jobs that die behind many newer dead letters', async () => {
    const { app, kill } = start();
    await kill(1);
    await app.add(50, 'mail', { payload: 'Bounce', maxAttempts: 1, delayMs: 20 * MINUTE + SECOND });
    expect(await kill(1100, 21, 'Timeout')).toEqual(['1,100', '50']);
  });

  it('needs at most 100 deaths after a large incident', async () => {
    const { kill } = start();
    expect([await kill(300, 20), await kill(99), await kill(1)]).toEqual([['300'], [], ['100']]);
  });

  it('is sent for a burst while single deaths keep it open', async () => {
    const { app, kill } = start();
    expect([await kill(150, 10), await kill(1, 10), await kill(1, 10)]).toEqual([['150'], [], []]);
    expect(await kill(100)).toEqual(['252']);
    expect(sentBy(app)).toHaveLength(2);
  });

  it('is sent although ten rare errors of the name are open', async () => {
    const { kill } = start();
    for (const error of 'ABCDEFGHIJ') await kill(1, 0.5, error);
    expect([await kill(1), await kill(49)]).toEqual([[], ['50']]);
  });

  it.each([0, 5])('is sent again if only %d dead jobs are retained', async (count) => {
    const { kill } = start({ retention: { dead: { count } } });
    expect([await kill(1), await kill(99)]).toEqual([['1'], ['100']]);
  });
});

describe('a critical failure', STORY_OPTIONS, () => {
  type Phase = [percentFailing: number, minutes: number, jobsPerMinute?: number];

  /** @returns how many critical alerts are sent in each phase */
  async function run(app: App, phases: readonly Phase[]): Promise<number[]> {
    const pages = [];
    let job = 0;
    for (const [percent, minutes, jobsPerMinute = 12] of phases) {
      const before = sentBy(app).filter(isCritical).length;
      for (let index = 0; index < minutes * jobsPerMinute; index++) {
        await app.queue.enqueue('charge', (job++ * percent) % 100 < percent);
        await app.clock.advance(MINUTE / jobsPerMinute);
      }
      pages.push(sentBy(app).filter(isCritical).length - before);
    }
    return pages;
  }

  function start(): App {
    const app = new App({});
    app.monitor();
    app.work(({ payload }) => payload && bounce());
    return app;
  }

  // biome-ignore format: one story on each line
  it.each<[string, Phase[], number[]]>([
    ['pages once while it begins', [[0, 5, 60], [100, 10, 60]], [0, 1]],
    ['stays open above half its threshold', [[60, 5], [30, 20], [55, 6]], [1, 0, 0]],
    ['pages once while it comes and goes', [[100, 4], [0, 4], [100, 4], [0, 4], [100, 6]], [1, 0, 0, 0, 0]],
    ['pages again when a partial outage becomes total', [[55, 8], [100, 6], [100, 10]], [1, 1, 0]],
    ['pages again for a worse outage while it is clearing', [[55, 8], [0, 4], [100, 6]], [1, 0, 1]],
    ['pages again when ten times as many jobs fail', [[100, 8, 2], [100, 3, 60]], [1, 1]],
    ['pages for each return of a total outage', [[100, 6], [30, 16], [100, 8], [30, 16], [100, 5]], [1, 0, 1, 0, 1]],
  ])('%s', async (_title, phases, pages) => {
    const app = start();
    expect(await run(app, phases), app.explain('The pages in each phase')).toEqual(pages);
    await app.restart();
    await run(app, [[0, 5]]);
    const open = app.openAlerts().filter(isCritical);
    expect(open[0], app.explain('The first alert is still open')).toBe(app.delivered.find(isCritical));
    expect(open.length).toBeLessThanOrEqual(2);
    await run(app, [[0, 6]]);
    expect(app.openAlerts().filter(isCritical)).toEqual([]);
  });

  it('pages each time that it becomes worse than the alert that was silenced', async () => {
    const app = start();
    for (const phase of [
      [55, 8, 12],
      [100, 6, 12],
      [100, 4, 200],
    ] as const) {
      expect(await run(app, [phase]), app.explain(`The pages in the phase ${phase}`)).toEqual([1]);
      await app.silence(
        app.delivered.findLast((alert) => isFiring(alert) && isCritical(alert)),
        HOUR,
      );
    }
  });
});

describe('a silenced early warning', STORY_OPTIONS, () => {
  async function silenced(stage: (app: App) => unknown, durationMs: number): Promise<App> {
    const app = Object.assign(new App({}), { isBroken: true });
    app.monitor();
    await stage(app);
    await app.clock.advance(2 * MINUTE);
    expect(app.delivered).toMatchObject([{ severity: 'warning' }]);
    await app.silence(app.delivered[0], durationMs);
    return app;
  }

  it('pages only when the silence ends, also after a restart', async () => {
    const app = await silenced((app) => app.add(1, 'send'), 20 * MINUTE);
    await app.restart();
    await app.clock.advance(19 * MINUTE);
    expect(app.delivered).toHaveLength(1);
    await app.clock.advance(2 * MINUTE);
    expect(app.delivered.filter(isCritical)).toMatchObject([{ kind: 'nobodyWorks' }]);
  });

  it('never pages if the problem ends just before the silence', async () => {
    const app = await silenced((app) => app.add(1, 'send'), 10 * MINUTE);
    await app.clock.advance(9 * MINUTE);
    app.work(succeed);
    await app.clock.advance(5 * MINUTE);
    expect([app.delivered.filter(isCritical), app.openAlerts()]).toEqual([[], []]);
  });

  it('covers neither another job name nor new deaths', async () => {
    const app = await silenced((app) => {
      app.work(app.call);
      return app.add(20, 'send', { ...retryEvery(4 * MINUTE), maxAttempts: 2 });
    }, HOUR);
    await app.add(20, 'charge', retryEvery(HOUR));
    await app.clock.advance(7 * MINUTE);
    const paged = app.delivered.filter(isCritical).map(({ jobName }) => jobName);
    expect(paged.sort()).toEqual(['charge', 'send']);
    expect(app.delivered).toContainEqual(expect.objectContaining({ kind: 'newError', jobName: 'send' }));
  });

  it('covers an outage for as long as its jobs are retried, and pages when they begin to die', async () => {
    const app = await silenced((app) => {
      app.work(app.call);
      return app.add(20, 'send', retryEvery(HOUR));
    }, HOUR);
    await app.clock.advance(10 * MINUTE);
    expect(app.delivered.filter(isCritical)).toEqual([]);
    await app.add(20, 'send', { maxAttempts: 1 });
    await app.clock.advance(3 * MINUTE);
    expect(app.delivered.filter(isCritical)).toMatchObject([{ jobName: 'send' }]);
  });
});

it('pages for a process that keeps crashing soon after its start, although jobs advance', STORY_OPTIONS, async () => {
  const app = new App({});
  app.monitor();
  app.work(app.takes(20 * SECOND), { concurrency: 1 });
  await app.add(40, 'mail');
  app.every(40 * SECOND, (round) => round < 10 && app.crash(30 * SECOND));
  await app.clock.advance(4 * MINUTE);
  expect(app.delivered.filter(isCritical)).toEqual([]);
  await app.clock.advance(3 * MINUTE);
  expect(app.delivered.filter(isCritical)).toMatchObject([{ kind: 'crash' }]);
  await app.clock.advance(12 * MINUTE);
  expect(app.openAlerts().filter(isCritical)).toEqual([]);
});

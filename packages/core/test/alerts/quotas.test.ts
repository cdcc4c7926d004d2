import { RateLimited } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { Queue } from '../../src/producer/queue.js';
import { Limits } from '../../src/queue-settings/limits/limits.js';
import { App, isCritical, MINUTE, QUEUE, SECOND, STORY_OPTIONS, succeed } from './story-fixture.js';

/** `pull` makes a handler that throws `RateLimited` with the given options. */
const SCOPES = {
  queue(app: App, pull) {
    app.work({ pull: pull() });
    return app.add(250, 'pull');
  },
  'group, while others run and are limited briefly'(app: App, pull) {
    let calls = 0;
    app.work({ pull: pull(), push: () => ++calls % 5 === 0 && Promise.reject(new RateLimited(SECOND)) });
    app.addEvery(30 * SECOND, 'push', { group: 'small' });
    return app.add(250, 'pull', { group: 'large' });
  },
  async 'limiter of two queues'(app: App, pull) {
    const settings = { limits: { limiters: ['crm'] } };
    const queues = { [QUEUE]: settings, other: settings };
    await new Limits(app.store).declare({ limiters: { crm: { concurrency: 5 } }, queues });
    app.work({ pull: pull({ limiter: 'crm' }) });
    app.work(succeed, { queue: 'other' });
    await new Queue('other', { store: app.store }).enqueue('push', 1, { delayMs: MINUTE });
    return app.add(250, 'pull');
  },
};

describe.each(Object.entries(SCOPES))('RateLimited holds a %s', (_, stage) => {
  async function run(minutes: number, retryAfterMs: (call: number) => number) {
    const app = new App({});
    app.monitor();
    let [calls, resetAtMs] = [0, 0];
    await stage(app, (options) => () => {
      if (app.clock.now() >= resetAtMs) resetAtMs = app.clock.now() + retryAfterMs(++calls);
      if (app.clock.now() < resetAtMs) throw new RateLimited(resetAtMs - app.clock.now(), options);
    });
    await app.clock.advance(10 * MINUTE + 10 * SECOND);
    await app.restart();
    await app.clock.advance((minutes - 10) * MINUTE);
    return app;
  }

  it('waiting out an hourly quota is a warning', STORY_OPTIONS, async () => {
    const app = await run(85, (call) => (call % 20 === 0 ? 58 * MINUTE : 0));
    expect(app.delivered.some(isCritical), app.explain('Nobody is paged')).toBe(false);
    expect(app.delivered[0].plainText).toContain('(pull) is held by a rate limit');
  });

  it.each([
    [1, 19],
    [10, 24],
    [30, 34],
  ])('an endless 429 with waits of %i minutes pages within %i', STORY_OPTIONS, async (wait, minutes) => {
    const app = await run(minutes, (call) => (call > 20 ? wait * MINUTE : 0));
    const page = app.openAlerts().find((alert) => isCritical(alert) && alert.queue === QUEUE);
    expect(page?.plainText, app.explain('It pages')).toMatch(/rate limit/);
    await app.clock.advance(12 * MINUTE);
    expect(app.openAlerts()).toContainEqual(page);
  });
});

import { Limits, Queue } from '@holdfast/core';
import { expect, it, onTestFinished, type TestContext } from 'vitest';
import { SETUPS, serve } from './setups.js';

const RATE = { max: 5, perMs: 1000 };
const TARGETS = [
  { kind: 'queue', queue: 'sync' },
  { kind: 'groups', queue: 'sync' },
  { kind: 'group', queue: 'sync', group: 'acme' },
  { kind: 'limiter', limiter: 'crm' },
];

/** Two operators, each with an application of their own. A rejected request returns its problem document. */
async function start(deploy: (typeof SETUPS)[number]['deploy'], context: TestContext) {
  const deployment = await deploy(context);
  const store = await deployment.open();
  onTestFinished(() => store.close());
  await new Limits(store).declare({
    limiters: { crm: { concurrency: 9 } },
    queues: { sync: { limits: { limiters: ['crm'] } } },
  });
  const [ada, olga] = await Promise.all(
    ['ada', 'olga'].map(async (actor) => {
      const { post } = await serve(deployment);
      return (path: string, body: object) =>
        post(path, body, { 'x-actor': actor }).catch(({ message }) => JSON.parse(message.slice(message.indexOf('{'))));
    }),
  );
  return { store, ada: ada!, olga: olga! };
}

const conflict = (detail: string, current: unknown = expect.anything()) => ({
  ...{ status: 409, code: 'CHANGED_MEANWHILE', current },
  detail: `Meanwhile, ${detail} Your request was not applied.`,
});

it.for(SETUPS)('overwrites no change that the operator has not seen, on $kind', async ({ deploy }, context) => {
  const { store, ada, olga } = await start(deploy, context);
  for (const target of TARGETS) {
    const seen = { concurrency: 8 };
    const current = { ...seen, rate: RATE };
    expect(await ada('limits/set', { target, limits: seen, expected: null })).toMatchObject({ changed: true });
    await olga('limits/set', { target, limits: current, reason: 'slow' });
    const stale = conflict(
      'the rate limit was set to 5 per 1 s. The last change was by "olga", with the reason "slow".',
      current,
    );
    expect(await ada('limits/set', { target, limits: { concurrency: 2 }, expected: seen })).toMatchObject(stale);
    expect(await ada('limits/set', { target, limits: null, expected: seen })).toMatchObject(stale);

    const save = { target, limits: { concurrency: 2 }, expected: current };
    expect([await ada('limits/set', save), await ada('limits/set', save)]).toMatchObject([
      { changed: true },
      { changed: false },
    ]);
    await olga('limits/set', { target, limits: null });
    expect(await ada('limits/set', { target, limits: seen, expected: save.limits })).toMatchObject(
      conflict('the concurrency was reset to its default. The last change was by "olga".', null),
    );

    const race = [ada, olga].map((post, index) =>
      post('limits/set', { target, limits: { concurrency: index + 1 }, expected: null }),
    );
    expect((await Promise.all(race)).map(({ changed, code }) => code ?? changed).sort()).toEqual([
      'CHANGED_MEANWHILE',
      true,
    ]);
  }

  for (const [routes, target] of [
    ['queues', { queue: 'sync' }],
    ['groups', { queue: 'sync', group: 'acme' }],
  ] as const) {
    const pause = { ...target, forMs: 60_000, expected: null };
    await ada(`${routes}/pause`, pause);
    const { paused: own } = await ada(`${routes}/pause`, pause);
    expect(own).toMatchObject({ actor: 'ada' });
    await olga(`${routes}/pause`, target);
    const stale = conflict('"olga" has paused it until it is resumed.');
    expect(await ada(`${routes}/pause`, pause)).toMatchObject(stale);
    const undo = await ada(`${routes}/resume`, { ...target, expected: own });
    expect(undo).toMatchObject(stale);
    expect(await ada(`${routes}/resume`, { ...target, expected: undo.current })).toMatchObject({ resumed: true });
  }

  const [{ id }] = await store.enqueue([{ queue: 'sync', name: 'push', payload: '{}' }]);
  const raise = { priority: 1, expected: null };
  await olga(`jobs/${id}/actions/reprioritise`, raise);
  expect(await olga(`jobs/${id}/actions/reprioritise`, raise)).toMatchObject({ job: { priority: 1 } });
  const lower = await ada(`jobs/${id}/actions/reprioritise`, { priority: 9, expected: null });
  expect(lower).toMatchObject(conflict(`"olga" has set the job's priority to 1.`));
  expect(await ada(`jobs/${id}/actions/remove`, { expected: null })).toMatchObject({ code: 'CHANGED_MEANWHILE' });
  expect(await ada(`jobs/${id}/actions/cancel`, { expected: lower.current })).toMatchObject({
    job: { state: 'cancelled', priority: 1 },
  });

  const schedule = { queue: 'sync', key: 'yearly' };
  await new Queue('sync', { store }).schedule('yearly', { cron: '0 0 1 1 *' });
  await olga('schedules/pause', schedule);
  const resume = await ada('schedules/resume', { ...schedule, expected: { sinceMs: 1, actor: 'ada' } });
  expect(resume).toMatchObject(conflict('"olga" has paused it until it is resumed.'));
  expect(await ada('schedules/resume', { ...schedule, expected: resume.current })).toMatchObject({ changed: true });

  const { untilMs } = await olga('alerts/silence', { key: '*', durationMs: 3_600_000, expected: null });
  const shorten = { key: '*', durationMs: 60_000 };
  expect(await olga('alerts/silence', { ...shorten, expected: null })).toMatchObject({ status: 409 });
  expect(await ada('alerts/silence', { ...shorten, expected: null })).toMatchObject({
    status: 409,
    current: { untilMs },
  });
  expect((await ada('alerts/silence', { ...shorten, expected: { untilMs } })).untilMs).toBeLessThan(untilMs);
});

import { expect, it, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { Limits } from '../queue-settings/limits/limits.js';

const DEBOUNCED = { dedupe: { key: 'k', onConflict: 'debounce' } } as const;
const TWICE = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 60_000, jitter: 'none' } } as const;

/** Leaves the transfer 1 dead between its two steps. */
async function halfDoneTransfer() {
  const effects: string[] = [];
  const credit = vi.fn((amount) => effects.push(`credit ${amount}`)).mockImplementationOnce(fail);
  const script: Script = async ({ run }, { payload }) => {
    await run('debit', () => effects.push(`debit ${payload}`));
    await run('credit', () => credit(payload));
  };
  const f = stepFixture(script, { steps: { maxAttempts: 1 } });
  return { f, effects, id: await f.start(DEBOUNCED, 1) };
}

it('finishes a retried half-done job before a later debounced call', async () => {
  const { f, effects, id } = await halfDoneTransfer();
  await f.queue.pause();
  await f.redrive(id);
  await f.start(DEBOUNCED, 2);
  await f.queue.resume();
  await f.advance();
  expect(effects).toEqual(['debit 1', 'credit 1', 'debit 2', 'credit 2']);
});

it('finishes a half-done job by its id after a newer job has completed', async () => {
  const { f, effects, id } = await halfDoneTransfer();
  await f.start(DEBOUNCED, 2);
  expect(await f.queue.redrive('allDead')).toMatchObject({ done: 0 });
  await f.redrive(id);
  expect(effects).toEqual(['debit 1', 'debit 2', 'credit 2', 'credit 1']);
});

it.each<[string, string, Script]>([
  ['replaced', 'no other step', () => {}],
  ['replaced', 'a sleep', ({ sleep }) => sleep('settle', 10)],
  ['created', 'a completed step', ({ run }) => run('render', () => {})],
])('reports a debounced call as %s while a step that follows %s waits for its retry', async (outcome, _, before) => {
  const save = vi.fn(fail);
  const script: Script = async (step, ...rest) => {
    await before(step, ...rest);
    await step.run('save', save);
  };
  const f = stepFixture(script, { steps: TWICE });
  await f.start(DEBOUNCED);
  await f.advance(5000);
  expect(save).toHaveBeenCalledOnce();
  expect(await f.queue.enqueue('main', null, DEBOUNCED)).toMatchObject({ outcome });
});

it('blocks an ordered group while a first step waits for its retry', async () => {
  const save = vi.fn().mockImplementationOnce(fail);
  const f = stepFixture(({ run }, { payload }) => run('save', () => save(payload)), { steps: TWICE });
  await f.start({ group: 'g', delayMs: 1000 }, 'earlier');
  await f.start({ ...DEBOUNCED, group: 'g' }, 'started');
  await new Limits(f.store).declare({ queues: { work: { groups: { ordered: true } } } });
  await f.start({ group: 'g' }, 'later');
  await f.advance(61_000);
  expect(save.mock.calls.flat()).toEqual(['started', 'started', 'earlier', 'later']);
});

it('finds a sleeping job by its key before its follower', async () => {
  const f = stepFixture(({ run, sleep }) => run('welcome', () => {}).then(() => sleep('trial', 60_000)), {
    steps: TWICE,
  });
  const options = { dedupe: { key: 'k', onConflict: 'runOnceMore' } } as const;
  const id = await f.start(options);
  expect(await f.queue.job(await f.start(options))).toMatchObject({ follows: id });
  expect(await f.queue.jobByKey('k')).toMatchObject({ id });
});

it.each([false, true])('gets past a spawn during constant debounced calls (earlier step: %s)', async (prepares) => {
  const [rendered, published] = [[], []];
  const f = stepFixture(
    async ({ run, spawn }, { name, payload }) => {
      if (name === 'child') return rendered.push(payload);
      if (prepares) await run('prepare', () => {});
      await spawn('render', [f.queue.draft('child', payload, { delayMs: 3000 })]);
      await run('publish', () => published.push(payload));
    },
    { steps: TWICE },
  );
  for (let version = 1; version <= 22; version++) {
    await f.start({ delayMs: 2000, dedupe: { ...DEBOUNCED.dedupe, delayMsMax: 5000 } }, version);
    await f.advance(1000);
  }
  expect(published).toEqual([5, 10, 15]);
  await f.advance(10_000);
  expect(published).toEqual([5, 10, 15, 20, 22]);
  expect(rendered).toEqual(published);
});

it('replaces a debounced job that sleeps after a spawn', async () => {
  const f = stepFixture(
    ({ spawn, sleep }, { name }) =>
      name === 'main' && spawn('render', [f.queue.draft('child', null)]).then(() => sleep('settle', 60_000)),
    { steps: TWICE },
  );
  await f.start(DEBOUNCED);
  await f.advance(5000);
  expect(await f.queue.enqueue('main', null, DEBOUNCED)).toMatchObject({ outcome: 'replaced' });
});

const REPLACE = { dedupe: { key: 'k', onConflict: 'replace' } } as const;

it('uses a correction that arrives during a failing step', async () => {
  const tried: unknown[] = [];
  const script: Script = ({ run }, { payload }) =>
    run('send', async () => {
      tried.push(payload);
      if (payload === 'right') return;
      await f.queue.enqueue('main', 'right', REPLACE);
      fail();
    });
  const f = stepFixture(script, { steps: TWICE });
  const id = await f.start(REPLACE, 'wrong');
  await f.advance(1000);
  expect(tried).toEqual(['wrong', 'right']);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed', payload: 'right' });
});

it.each([
  ['an equal payload while the charge fails', 'a', 'charge'],
  ['another payload before a later step fails', 'b', 'ship'],
  ['another payload before a sleep', 'b', 'none'],
])('charges under one idempotency key after a call with %s', async (_, note, failing) => {
  const keys = new Set<string>();
  const failOnce = vi.fn().mockImplementationOnce(fail);
  const script: Script = async ({ run, sleep }) => {
    await run('charge', async ({ key }) => {
      const isFirst = keys.size === 0;
      keys.add(key);
      if (isFirst) await f.queue.enqueue('main', note, REPLACE);
      if (failing === 'charge') failOnce();
    });
    if (failing === 'ship') await run('ship', () => failOnce());
    await sleep('settle', 60_000);
  };
  const f = stepFixture(script, { steps: TWICE });
  const id = await f.start(REPLACE, 'a');
  await f.advance(200_000);
  expect(keys.size).toBe(1);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed', payload: 'a' });
});

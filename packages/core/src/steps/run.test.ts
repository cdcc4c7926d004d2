import { type Commit, RetryAfter, StepFailedError, StoreFailedError, UnrecoverableError } from '@holdfast/contract';
import { STEPS_NAMESPACE } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { startWorker } from '../start-worker.js';

const TWICE = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 1000, jitter: 'none' } } as const;

describe('step.run', () => {
  it('matches steps by name after a deployment reorders them, and keeps their keys', async () => {
    const [a, b] = [vi.fn(() => 'A'), vi.fn<(run: { key: string }) => string>(fail)];
    const f = stepFixture(async ({ run }) => [await run('a', a), await run('b', b)]);
    const id = await f.start();
    expect(await f.queue.steps(id)).toMatchObject([
      { name: 'a', state: 'completed', result: 'A' },
      { name: 'b', state: 'failed', failures: 1, error: { class: 'RangeError', message: 'declined' } },
    ]);
    b.mockReturnValue('B');
    f.script = async ({ run }) => [await run('new', () => 1), await run('b', b), await run('a', a)];
    await f.redrive(id);
    expect(await f.queue.waitFor(id)).toEqual([1, 'B', 'A']);
    expect(a).toHaveBeenCalledOnce();
    expect(b.mock.calls[1]![0].key).toBe(b.mock.calls[0]![0].key);
  });

  it('passes a result through a binary codec on the first run too', async () => {
    const codec = {
      encode: (value: unknown) => Buffer.from(String(value)),
      decode: (bytes: string | Uint8Array) => Buffer.from(bytes).toString(),
    };
    const f = stepFixture(async ({ run }) => typeof (await run('a', () => 5)), { codec });
    expect(await f.queue.waitFor(await f.start())).toBe('string');
  });

  it('records a parallel step before another one fails the attempt', async () => {
    const f = stepFixture(({ run }) => Promise.all([run('slow', f.slowly(500, 1)), run('bad', fail)]));
    const id = await f.start();
    expect(await f.queue.job(id)).toMatchObject({ state: 'leased' });
    await f.advance(500);
    expect(await f.queue.job(id)).toMatchObject({ state: 'dead', lastError: { class: 'StepFailedError' } });
    expect(await f.queue.steps(id)).toMatchObject([
      { result: 1, endedAtMs: f.clock.now() },
      { error: { class: 'RangeError' } },
    ]);
  });

  it('keeps each write small, replays from pages, and deletes them with the job', async () => {
    const work = vi.fn(() => 'x'.repeat(100));
    const f = stepFixture(async ({ run, sleep }) => {
      for (let index = 0; index < 999; index++) await run(`step ${index}`, work);
      await sleep('nap', 100);
    });
    const id = await f.start();
    await f.advance(100);
    expect(work).toHaveBeenCalledTimes(999);
    expect(await f.queue.steps(id)).toHaveLength(1000);
    const writes = f.faults.calls.flatMap(({ method, args }) =>
      method === 'commit' ? (args[0] as Commit).writes : [],
    );
    expect(Math.max(...writes.map(({ value }) => value?.length ?? 0))).toBeLessThan(6000);
    await f.queue.remove([id]);
    await f.advance(15_000);
    expect(await f.keys()).toEqual([]);
  });

  it('does not repeat the steps of a lost page', async () => {
    const work = vi.fn(() => 'x'.repeat(10_000));
    const f = stepFixture(({ run }) => run('a', work).then(fail));
    const id = await f.start();
    const key = (await f.keys()).find((one) => one.startsWith('p/'))!;
    await f.store.commit({ writes: [{ namespace: STEPS_NAMESPACE, key, value: null }] });
    await f.redrive(id);
    expect((await f.queue.job(id))?.lastError?.message).toContain('are lost');
    expect(work).toHaveBeenCalledOnce();
  });

  it.each(['before', 'after'] as const)('waits through a failure of the store %s its commit', async (when) => {
    const work = vi.fn(() => 7);
    const f = stepFixture(({ run }) => run('a', work).catch(() => 'caught'));
    f.faults.fail('commit', new StoreFailedError('unknown', 'Connection lost.'), { when, times: 2 });
    const id = await f.start();
    await f.advance(1000);
    expect(await f.queue.waitFor(id)).toBe(7);
    expect(work).toHaveBeenCalledOnce();
    expect(f.errors).toEqual(['step']);
  });

  it('records nothing once a later lease has recorded a step', async () => {
    const f = stepFixture(
      ({ run }, _, context) => {
        // The worker is not notified that its lease has ended.
        Object.assign(context, { loseLease: () => false });
        return run('charge', f.slowly(1000, 'stale'));
      },
      { concurrency: 1, leaseMs: 600_000 },
    );
    const id = await f.start();
    await f.store.release((await f.store.leases(1)).map(({ token }) => ({ id, token })));
    const handler = (_, { step }) =>
      step.run('reserve', () => {}).then(() => step.run('charge', f.slowly(2000, 'current')));
    startWorker({ store: f.store, clock: f.clock, queue: 'work', handler, scheduler: false });
    await f.advance(1000);
    await f.advance(2000);
    expect(await f.queue.job(id)).toMatchObject({ state: 'completed', result: 'current' });
  });

  it('does not start over if its job and steps are deleted before it notices', async () => {
    const work = vi.fn();
    const f = stepFixture(async ({ run, sleep }) => [await run('a', work), await sleep('nap', 1000)], {
      leaseMs: 600_000,
    });
    const id = await f.start();
    const { script } = f;
    f.script = (step, job, context) => {
      // The notification of the cancellation is lost.
      Object.assign(context, { loseLease: () => false });
      return f
        .slowly(60_000)()
        .then(() => script(step, job, context));
    };
    await f.advance(1000);
    await f.queue.cancel([id]);
    await f.queue.remove([id]);
    await f.advance(60_000);
    expect(work).toHaveBeenCalledOnce();
  });

  it('frees its slot at a checkpoint once it has written 64 KiB to a full disk', async () => {
    const f = stepFixture(({ run }) =>
      run('loop', async ({ cursor, checkpoint }) => {
        for (let page = 1; cursor === undefined; page++) await checkpoint({ page, text: 'x'.repeat(10_000) });
        return cursor.page;
      }),
    );
    f.faults.inner.health = () => ({ status: 'full', reopened: 0 });
    const id = await f.start();
    expect(await f.queue.job(id)).toMatchObject({ state: 'scheduled', attempts: 0 });
    await f.advance(30_000);
    expect(await f.queue.waitFor(id)).toBe(7);
    await f.queue.remove([id]);
    await f.advance(60_000);
    expect(await f.keys()).toEqual([]);
  });

  it('releases the job between steps at shutdown, even if the handler ignores errors', async () => {
    const next = vi.fn();
    const f = stepFixture(async ({ run }) => {
      await run('a', f.slowly(200, 1));
      // The rejection of a step that is not awaited yet must not crash the process.
      const [b] = [run('b', next), run('c', next)];
      await b.catch(() => {});
    });
    const id = await f.start();
    await Promise.all([f.worker.close({ graceMs: 100 }), f.advance(300)]);
    expect(await f.queue.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
    expect(await f.queue.steps(id)).toMatchObject([{ name: 'a', result: 1 }]);
    expect(next).not.toHaveBeenCalled();
  });
});

describe('a caught error', () => {
  it.each<Script>([({ sleep }) => sleep('nap', 100), ({ run }) => run('refund', fail, TWICE).catch(() => {})])(
    'is final once the job waits (%#)',
    async (wait) => {
      const charge = vi.fn(() => 'charged').mockImplementationOnce(fail);
      const f = stepFixture((step, ...rest) => step.run('charge', charge).catch(() => wait(step, ...rest)));
      const id = await f.start();
      await f.advance(1000);
      expect(await f.queue.waitFor(id)).toBeUndefined();
      expect(charge).toHaveBeenCalledOnce();
    },
  );
});

describe('a step with its own attempts', () => {
  it('does not start its fallback because the step around it has failed', async () => {
    const [charge, mail] = [vi.fn().mockImplementationOnce(fail), vi.fn(async () => {})];
    mail.mockImplementationOnce(() => f.slowly(100)().then(fail));
    const invoice = vi.fn();
    const f = stepFixture(({ run }) => {
      const pay = () => run('charge', charge, TWICE).catch(() => run('invoice', invoice));
      return run('order', () => Promise.all([pay(), mail()]).then(() => 'done'), TWICE);
    });
    const id = await f.start();
    await f.advance(5000);
    expect(await f.queue.job(id)).toMatchObject({ result: 'done' });
    expect(charge).toHaveBeenCalledTimes(2);
    expect(invoice).not.toHaveBeenCalled();
  });

  it('replays its inner steps when it is retried in place', async () => {
    const [inner, flaky] = [vi.fn(), vi.fn(() => 2).mockImplementationOnce(fail)];
    const f = stepFixture(({ run }) =>
      Promise.all([run('slow', f.slowly(2000, 1)), run('outer', () => run('inner', inner).then(flaky), TWICE)]),
    );
    const id = await f.start();
    await f.advance(2000);
    expect(await f.queue.waitFor(id)).toEqual([1, 2]);
    expect(inner).toHaveBeenCalledOnce();
  });

  it('is retried by a redrive, but not by a retry of the job', async () => {
    const charge = vi.fn(fail);
    const f = stepFixture(({ run }) => run('charge', charge, TWICE).catch(fail));
    const id = await f.start(TWICE);
    await f.advance(5000);
    expect(await f.queue.job(id)).toMatchObject({ state: 'dead', attempts: 2 });
    expect(charge).toHaveBeenCalledTimes(2);
    await f.redrive(id);
    await f.advance(5000);
    expect(charge).toHaveBeenCalledTimes(4);
  });

  it('stays failed once a compensation has started', async () => {
    const charge = vi.fn(() => Promise.reject(new UnrecoverableError('stolen')));
    const caught: unknown[] = [];
    const f = stepFixture(({ run }) =>
      run('charge', charge, TWICE).catch((error) => caught.push(error) && run('refund', fail)),
    );
    await f.redrive(await f.start());
    expect(charge).toHaveBeenCalledOnce();
    expect(caught[1]).toBeInstanceOf(StepFailedError);
    expect(caught[1]).toMatchObject({ code: 'STEP_FAILED', step: 'charge', cause: { message: 'stolen' } });
  });

  it('suspends the job once parallel steps have finished, and honours RetryAfter', async () => {
    const flaky = vi.fn(async () => 2).mockRejectedValueOnce(new RetryAfter(3000));
    const f = stepFixture(({ run }) => Promise.all([run('slow', f.slowly(500, 1)), run('flaky', flaky, TWICE)]));
    const id = await f.start();
    await f.advance(500);
    expect(await f.queue.job(id)).toMatchObject({ state: 'scheduled', attempts: 0, runAtMs: f.clock.now() + 2500 });
    await f.advance(2500);
    expect(await f.queue.waitFor(id)).toEqual([1, 2]);
  });

  it('is retried in place while another step awaits it', async () => {
    const flaky = vi.fn(() => 2).mockImplementationOnce(fail);
    const f = stepFixture(({ run }) => run('outer', () => run('inner', flaky, TWICE)));
    const id = await f.start();
    await f.advance(1000);
    expect(await f.queue.waitFor(id)).toBe(2);
  });
});

describe('misuse', () => {
  const many = (count: number, work: (name: string) => unknown) =>
    Promise.all(Array.from({ length: count }, (_, index) => work(`s${index}`)));
  const child = { queue: 'work', name: 'child', payload: null };
  it.each<[string, Script]>([
    ['"first" was called twice', ({ run }) => run('first', () => 1)],
    ['"x" was called while "outer" was unfinished', ({ run, sleep }) => run('outer', () => sleep('x', 5))],
    ['"x" was called while "nap" was unfinished', ({ run, sleep }) => Promise.all([sleep('nap', 5), run('x', fail)])],
    ['"x" has a value that cannot be stored: ', ({ run }) => run('x', () => new Map())],
    ['"x" has a value that cannot be stored: result', ({ run }) => run('x', () => 'x'.repeat(300_000))],
    ['"s999" exceeds the limit of 1000 steps', ({ run }) => many(1000, (name) => run(name, () => 1))],
    ['"s16" cannot be recorded', ({ run }) => many(17, (name) => run(name, () => 'x'.repeat(250_000)))],
    ['"x" is invalid: maxAttempts', ({ run }) => run('x', fail, { maxAttempts: 0 })],
    ['"x" is invalid: callback', ({ run }) => run('x', Promise.resolve() as never)],
    ['"" is invalid: name', ({ run }) => run('', fail)],
    ['"x" is invalid: The duration', ({ sleep }) => sleep('x', '1M')],
    ['"x" is invalid: The duration', ({ sleep }) => sleep('x', '14')],
    ['"x" is invalid: key', ({ receive }) => receive('x', { messages: ['a'], timeoutMs: 5, key: undefined as never })],
    ['"x" is invalid: jobs.length', ({ spawn }) => spawn('x', Array(1001).fill(child))],
    ['dedupe is not allowed', ({ spawn }) => spawn('x', [{ ...child, dedupe: { key: 'k' } } as never])],
    ['"x" is invalid', ({ transaction }) => transaction('x', ({ record }) => record(1, { transaction: {} }))],
    ['"x" returned without calling record', ({ transaction }) => transaction('x', () => {})],
  ])('is fatal even if caught: %s', async (message, misuse) => {
    const f = stepFixture(async (step, ...rest) => {
      await step.run('first', () => 1);
      await Promise.allSettled([misuse(step, ...rest)]);
    });
    const id = await f.start({ maxAttempts: 5 });
    const lastError = { class: 'StepUsageError', message: expect.stringContaining(message) };
    expect(await f.queue.job(id)).toMatchObject({ state: 'dead', attempts: 1, lastError });
    expect((await f.queue.steps(id))?.[0]).toMatchObject({ name: 'first', result: 1 });
  });

  it('ends a handler that calls a failed step again in a loop', async () => {
    const f = stepFixture(async ({ run }) => {
      for (;;) await run('x', fail).catch(() => {});
    });
    expect(await f.queue.job(await f.start())).toMatchObject({ lastError: { class: 'StepUsageError' } });
  });

  it('rejects a step that was recorded as another kind', async () => {
    const f = stepFixture(({ sleep }) => sleep('x', 100));
    const id = await f.start();
    f.script = ({ run }) => run('x', fail);
    await f.advance(100);
    expect((await f.queue.job(id))?.lastError?.message).toContain('recorded as step.sleep, but is now step.run');
  });
});

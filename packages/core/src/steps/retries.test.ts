import { RateLimited, RetryAfter, StepFailedError, UnrecoverableError } from '@holdfast/contract';
import { STEPS_ACTOR } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';

const HOUR_MS = 3_600_000;
const fixed = (baseMs) => ({ kind: 'fixed', baseMs, jitter: 'none' });
const hang = () => new Promise(() => {});

it("treats a step's failure as its first error says, if a disposal has failed too", async () => {
  let calls = 0;
  const f = stepFixture(async (step) => {
    const ship = async () => {
      calls++;
      await using _connection = { [Symbol.asyncDispose]: () => Promise.reject(new Error('closed')) };
      throw new UnrecoverableError('rejected');
    };
    return step.run('ship', ship, { maxAttempts: 5 }).catch(({ cause }) => [cause.code, cause.message]);
  });
  const id = await f.start();
  const result = ['UNRECOVERABLE', 'UNRECOVERABLE: rejected; then a disposal failed: closed'];
  expect([await f.queue.job(id), calls]).toMatchObject([{ state: 'completed', result }, 1]);
});

describe('what the options of a step omit', () => {
  it.each([
    [true, undefined, [0, 700, 1400]],
    [{ timeoutMs: 100 }, undefined, [0, 700, 1400]],
    [{ maxAttempts: 2 }, undefined, [0, 700]],
    [{ maxAttempts: 2 }, { backoff: fixed(50) }, [0, 50]],
    [{ backoff: fixed(50) }, { maxAttempts: 4 }, [0, 50, 100, 150]],
  ])('comes from the worker (%j), then from the job (%j)', async (steps, options, expected) => {
    const times = [];
    const f = stepFixture(({ run }) => run('pay', () => times.push(f.clock.now()) && fail(), options), { steps });
    const id = await f.start({ maxAttempts: 3, backoff: fixed(700) });
    await f.advance(5000);
    expect(times.map((atMs) => atMs - times[0])).toEqual(expected);
    expect(await f.queue.job(id)).toMatchObject({ state: 'dead', attempts: 1 });
  });

  it('includes a named backoff, which receives the original error', async () => {
    const slow = vi.fn((attempt) => attempt * 100);
    const f = stepFixture(({ run }) => run('pay', fail), { backoffs: { slow } });
    const id = await f.start({ maxAttempts: 3, backoff: { kind: 'named', name: 'slow' } });
    await f.advance(100);
    expect(await f.queue.job(id)).toMatchObject({ runAtMs: f.clock.now() + 200 });
    expect(slow).toHaveBeenLastCalledWith(2, expect.any(RangeError), expect.objectContaining({ id }));
  });

  it('includes retryOnError, which still honours RetryAfter', async () => {
    const pay = vi.fn(async () => fail()).mockRejectedValueOnce(new RetryAfter(100));
    const f = stepFixture(({ run }) => run('pay', pay), { retryOnError: false });
    await f.start({ maxAttempts: 5 });
    await f.advance(60_000);
    expect(pay).toHaveBeenCalledTimes(2);
  });
});

describe('a backoff', () => {
  it('is ended once by "Run now", and not by a wake-up', async () => {
    const [slow, quick] = [vi.fn(fail), vi.fn(fail)];
    const f = stepFixture(({ run }) => Promise.all([run('slow', slow), run('quick', quick, { backoff: fixed(100) })]), {
      steps: { maxAttempts: 9, backoff: fixed(HOUR_MS) },
    });
    const id = await f.start();
    await f.store.runNow({ ids: [id] }, { actor: STEPS_ACTOR });
    await f.advance();
    expect(slow).toHaveBeenCalledOnce();
    await f.queue.runNow([id]);
    await f.advance(200);
    expect([slow.mock.calls.length, quick.mock.calls.length]).toEqual([2, 4]);
  });

  it('counts against no timeout', async () => {
    const ship = vi.fn(() => 'shipped').mockImplementationOnce(fail);
    const f = stepFixture(({ run }) => run('a', () => run('b', () => run('ship', ship)), { timeoutMs: 200 }), {
      timeoutMs: 300,
      steps: { maxAttempts: 2, backoff: fixed(5000), timeoutMs: 100 },
    });
    const id = await f.start();
    await f.advance(5000);
    expect(await f.queue.job(id)).toMatchObject({ result: 'shipped' });
  });

  it('does not hide a parallel step that hangs', async () => {
    const f = stepFixture(({ run }) => Promise.all([run('a', () => run('ship', fail)), run('b', hang)]), {
      timeoutMs: 300,
      steps: { maxAttempts: 2, backoff: fixed(HOUR_MS) },
    });
    const id = await f.start();
    await f.advance(1000);
    expect(await f.queue.job(id)).toMatchObject({ lastError: { class: 'JobTimeoutError' } });
  });
});

it("restarts a step's timeout at each checkpoint", async () => {
  const loop = async ({ checkpoint }) => {
    for (let page = 1; page <= 5; page++) await checkpoint(await f.slowly(200, page)());
    await hang();
  };
  const f = stepFixture(({ run }) => run('loop', loop), { steps: { timeoutMs: 300 } });
  const id = await f.start();
  await f.advance(2000);
  expect(await f.queue.steps(id)).toMatchObject([{ state: 'failed', cursor: 5 }]);
});

it.each(['RATE_LIMITED', 'SNOOZE', 'CANCEL_JOB', 'STEP_FAILED', 'STEP_TIMEOUT'])(
  "does not take a provider's code %s for its own",
  async (code) => {
    const error = Object.assign(new Error('No.'), { code, name: RateLimited.name, outcome: 'rejected' });
    const caught = [];
    const f = stepFixture(({ run }) => run('call', () => Promise.reject(error)).catch((one) => caught.push(one)));
    await f.start();
    expect(caught).toMatchObject([{ outcomeUnknown: false, cause: { code } }]);
    expect(Object.getPrototypeOf(caught[0].cause)).toBe(Error.prototype);
  },
);

describe('the outcome of a step', () => {
  it.each([
    ['the step', { steps: { timeoutMs: 100 } }],
    ['the job', { timeoutMs: 100 }],
  ])('is unknown in every run if %s timed out in any attempt', async (_, options) => {
    const [ship, seen] = [vi.fn(fail).mockImplementationOnce(hang), []];
    const f = stepFixture(async ({ run, sleep }) => {
      await run('fulfil', () => run('ship', ship)).catch((error) =>
        seen.push(error instanceof StepFailedError && error.outcomeUnknown),
      );
      await sleep('nap', 100);
    }, options);
    const id = await f.start({ maxAttempts: 2, backoff: fixed(50) });
    await f.advance(2000);
    expect(seen).toEqual([true, true]);
    expect((await f.queue.steps(id))[1]).toMatchObject({ outcomeUnknown: true, error: { class: 'RangeError' } });
  });

  it('stays unknown after a retry of the dead job, until the step completes', async () => {
    const ship = vi.fn().mockImplementationOnce(hang).mockImplementationOnce(fail);
    const f = stepFixture(({ run }) => run('ship', ship), { steps: { timeoutMs: 100 } });
    const id = await f.start();
    await f.advance(1000);
    await f.redrive(id);
    expect(await f.queue.steps(id)).toMatchObject([{ outcomeUnknown: true, error: { class: 'RangeError' } }]);
    await f.redrive(id);
    expect((await f.queue.steps(id))[0]).not.toHaveProperty('outcomeUnknown');
  });
});

describe('a callback that outlives its timeout', () => {
  it('has 500 ms to stop before the handler continues', async () => {
    const did = [];
    const ship = async () => did.push(await f.slowly(400, 'stopped')());
    const f = stepFixture(({ run }) => run('ship', ship).catch(() => did.push('caught')), {
      steps: { timeoutMs: 100 },
    });
    f.worker.on('runaway', () => did.push('runaway'));
    await f.start();
    await f.advance(1000);
    expect(did).toEqual(['stopped', 'caught']);
  });

  it('is then a runaway until it ends', async () => {
    const f = stepFixture(({ run }) => run('outer', () => run('ship', f.slowly(3000)), { timeoutMs: 100 }));
    const events = [];
    for (const name of ['runaway', 'runawayEnded']) f.worker.on(name, ({ step }) => events.push(`${name} ${step}`));
    await f.start();
    await f.advance(2000);
    expect(f.worker.runaways()).toMatchObject([{ step: 'ship', timeoutMs: 100, runningMs: 2000 }]);
    await f.advance(1000);
    expect(events).toEqual(['runaway ship', 'runawayEnded ship']);
    expect(f.worker.runaways()).toEqual([]);
  });
});

it('holds no slot during a backoff, and does not wake the branches beside it', async () => {
  const [crm, read] = [vi.fn().mockImplementationOnce(fail), vi.fn()];
  const copy = async ({ run }) => {
    for (let page = 0; page < 10; page++)
      await f
        .slowly(100)()
        .then(() => run(`page-${page}`, () => 1, read()));
  };
  const main = (step) => Promise.all([step.run('crm', crm), copy(step)]);
  const f = stepFixture((step, { payload }) => payload ?? main(step), { concurrency: 1, timeoutMs: 5000 });
  const id = await f.start({ maxAttempts: 2, backoff: fixed(60_000) });
  expect(await f.queue.job(await f.start({}, 'other'))).toMatchObject({ state: 'completed' });
  await f.advance(70_000);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed', attempts: 1 });
  expect(read.mock.calls.length).toBeLessThanOrEqual(11);
});

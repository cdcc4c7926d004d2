import { CancelJob, RateLimited, Snooze, StepFailedError, UnrecoverableError } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { Queue } from '../producer/queue.js';

const RETRIES = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 1000, jitter: 'none' } } as const;
const ONCE = { maxAttempts: 1 };

class Declined extends Error {
  code = 'declined';
  response = { status: 402, data: { reason: 'funds' }, socket: new Map() };
}

const failsOnce = (error: unknown = new Declined('No.')) => vi.fn(async () => 'done').mockRejectedValueOnce(error);

async function finish(f: ReturnType<typeof stepFixture>, options = {}) {
  const warn = vi.fn();
  backgroundTasksOf(f.faults.store).logger = { log() {}, warn, error() {} };
  const id = await f.start({ ...RETRIES, ...options });
  for (let second = 0; second < 8; second++) await f.advance(1000);
  return { ...(await f.queue.job(id)), warnings: warn.mock.calls.flat() };
}

describe('a step whose error led to a fallback', () => {
  it.each([
    ['a later step fails', ({ run }, pay, flaky) => pay().then(() => run('mail', flaky))],
    ['the handler throws', (_, pay, flaky) => pay().then(flaky)],
    ['a parallel step failed first', ({ run }, pay, flaky) => Promise.all([run('mail', flaky), pay()])],
    ['a parallel step fails', ({ run }, pay, flaky) => Promise.all([pay(), run('mail', flaky)])],
    ['the step around both is retried', ({ run }, pay, flaky) => run('all', () => pay().then(flaky))],
    [
      'the job times out',
      (_, pay, flaky) =>
        pay()
          .then(flaky)
          .catch(() => new Promise(() => {})),
    ],
    [
      'a later step is rate limited',
      ({ run }, pay, flaky) =>
        pay().then(() => run('mail', () => flaky().catch(() => Promise.reject(new RateLimited(500))))),
    ],
    ['the job sleeps', ({ sleep }, pay) => pay().then(() => sleep('nap', 100))],
  ])('does not run again if %s', async (_, script) => {
    const [primary, fallback, flaky, seen] = [failsOnce(), vi.fn(), failsOnce(), []];
    const f = stepFixture((step) => {
      const pay = () =>
        step.run('primary', primary, ONCE).catch(({ cause: { name, message, code, response } }) => {
          seen.push([name, message, code, response.status, response.data.reason]);
          return step.run('fallback', fallback);
        });
      return script(step, pay, flaky);
    });
    expect(await finish(f, { timeoutMs: 500 })).toMatchObject({ state: 'completed' });
    expect([primary.mock.calls.length, fallback.mock.calls.length]).toEqual([1, 1]);
    expect(seen).toEqual(Array(2).fill(['Declined', 'No.', 'declined', 402, 'funds']));
  });

  it('does not run again if the fallback failed after one of its inner steps', async () => {
    const [primary, mail] = [failsOnce(), failsOnce()];
    const f = stepFixture(({ run }) =>
      run('primary', primary, ONCE).catch(() => run('fallback', () => run('charge', () => {}).then(mail))),
    );
    expect(await finish(f)).toMatchObject({ state: 'completed' });
    expect(primary).toHaveBeenCalledOnce();
  });

  it('stores the properties of the error through the codec, and does not list them', async () => {
    const codec = {
      encode: (value) => Buffer.from(JSON.stringify(value)).toString('hex'),
      decode: (text) => JSON.parse(Buffer.from(text, 'hex').toString()),
    };
    const f = stepFixture(({ run }) => run('a', failsOnce(), ONCE).catch(({ cause }) => cause.response), {
      codec,
    });
    const { id, result } = await finish(f);
    expect(result).toEqual({ status: 402, data: { reason: 'funds' } });
    expect(JSON.stringify(f.faults.callsTo('commit'))).not.toContain('funds');
    expect((await f.queue.steps(id))[0]).not.toHaveProperty('errorProperties');
  });
});

describe('parallel steps', () => {
  it.each(['all', 'allSettled'])('retry all failed branches of Promise.%s in one attempt', async (combine) => {
    const callbacks = Array.from({ length: 10 }, (_, index) => (index % 2 ? failsOnce() : vi.fn()));
    const f = stepFixture(async ({ run }) => {
      const branches = callbacks.map((callback, index) =>
        run(`a${index}`, callback).then(() => run(`b${index}`, () => {})),
      );
      await Promise[combine](branches);
      await Promise.all(branches);
    });
    expect(await finish(f)).toMatchObject({ state: 'completed', attempts: 1 });
    expect(callbacks.map(({ mock }) => mock.calls.length)).toEqual([1, 2, 1, 2, 1, 2, 1, 2, 1, 2]);
  });

  it.each([
    [50, 'chain'],
    [150, 'single'],
  ])('keep the winner of a race (%i ms)', async (ms, winner) => {
    const seen = [];
    const f = stepFixture(async ({ run, sleep }) => {
      const quotes = [
        run('c', f.slowly(200, 'single')),
        run('a', f.slowly(ms)).then(() => run('b', f.slowly(ms, 'chain'))),
      ];
      seen.push(await Promise.race(quotes));
      await sleep('nap', 100);
    });
    await finish(f);
    expect(seen).toEqual([winner, winner]);
  });

  it.each([
    ['completes', () => 'second'],
    ['fails', fail],
  ])('keep the winner of a race after a crash, if the other step %s while progress is saved', async (_, second) => {
    const seen = [];
    const f = stepFixture(async ({ run, sleep }) => {
      const quotes = [run('a', () => 'first'), run('b', () => f.slowly(10)().then(second), ONCE)];
      seen.push(await Promise.race(quotes).catch(() => 'failure'));
      await Promise.allSettled(quotes);
      await sleep('nap', 100);
    });
    // The lease expires in a queue that the fixture's worker does not claim from.
    const { id } = await new Queue('other', { store: f.store }).enqueue('main', null, RETRIES);
    await f.store.claim({ queues: ['other'], limit: 1, leaseMs: 1000, worker: 'crashing' });
    await f.advance(5000);
    f.faults.delay('note', 100, f.clock);
    await f.store.transfer({ ids: [id] }, 'work', { actor: 'ada' });
    await f.advance(60_000);
    expect(seen).toEqual(['first', 'first']);
  });

  it('keep the failures that Promise.any has passed over', async () => {
    const [first, mail] = [failsOnce(), failsOnce()];
    const f = stepFixture(({ run }) =>
      Promise.any([run('a', first, ONCE), run('b', f.slowly(100))]).then(() => run('mail', mail)),
    );
    expect(await finish(f)).toMatchObject({ state: 'completed' });
    expect(first).toHaveBeenCalledOnce();
  });

  it('end before the wait that follows a failure', async () => {
    const confirm = vi.fn();
    const f = stepFixture(({ run, sleep }) =>
      Promise.all([run('hotel', f.slowly(500)).then(() => run('confirm', confirm)), run('flight', fail, ONCE)]).catch(
        () => sleep('nap', 100),
      ),
    );
    expect(await finish(f)).toMatchObject({ state: 'completed', attempts: 1 });
    expect(confirm).toHaveBeenCalledOnce();
  });

  it('can be awaited late', async () => {
    const book = failsOnce();
    const f = stepFixture(async ({ run, sleep }) => {
      const flight = run('flight', book);
      await run('hotel', f.slowly(500));
      await run('car', f.slowly(500));
      await flight;
      await sleep('nap', 100);
    });
    expect(await finish(f)).toMatchObject({ state: 'completed', attempts: 1, warnings: [] });
    expect(book).toHaveBeenCalledTimes(2);
  });
});

it('replays a CancelJob that the handler has caught as what it was, and does not run its step again', async () => {
  const check = failsOnce(new CancelJob('Withdrawn.'));
  const f = stepFixture(({ run, sleep }) =>
    run('check', check).catch((error) => sleep('nap', 100).then(() => Promise.reject(error))),
  );
  expect(await finish(f)).toMatchObject({ state: 'cancelled' });
  expect(check).toHaveBeenCalledOnce();
});

describe('the steps option', () => {
  it.each([new Declined(), new RateLimited(500), new Snooze(500)])(
    'keeps a catch from acting on %s',
    async (thrown) => {
      const [ship, refund] = [failsOnce(thrown), vi.fn()];
      const f = stepFixture(({ run }) => run('ship', ship).catch(() => run('refund', refund)), { steps: RETRIES });
      expect(await finish(f)).toMatchObject({ result: 'done', attempts: 1, warnings: [] });
      expect(refund).not.toHaveBeenCalled();
    },
  );

  it.each(['run', 'transaction'])('is overridden by the options of a step.%s', async (kind) => {
    const ship = vi.fn(fail);
    const f = stepFixture(
      (step) => step[kind]('ship', ship, { maxAttempts: 2 }).catch((error) => error instanceof StepFailedError),
      { steps: RETRIES },
    );
    expect(await finish(f)).toMatchObject({ result: true });
    expect(ship).toHaveBeenCalledTimes(2);
  });

  it.each([
    [{ maxAttempts: 0 }, 'steps.maxAttempts'],
    [{ timeoutMs: '5s' }, 'steps.timeoutMs'],
    [{ attempts: 3 }, 'attempts'],
    ['yes', 'steps'],
  ])('rejects %j', (steps, message) => {
    expect(() => stepFixture(fail, { steps })).toThrow(message);
  });
});

it('does not blame the end of a retried job on an earlier failure that its run has not reached', async () => {
  const f = stepFixture(({ run }) => run('pay', fail));
  const id = await f.start();
  f.script = ({ run }) => run('check', () => {}).then(() => Promise.reject(new UnrecoverableError('No order.')));
  await f.redrive(id);
  const { attemptLog } = await f.store.job(id);
  expect(attemptLog.map(({ error }) => error.endedBy)).toEqual(['maxAttempts', 'unrecoverable']);
});

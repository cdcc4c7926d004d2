import { Snooze } from '@holdfast/contract';
import { describe, expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { defaultCodec } from '../codecs/default-codec.js';
import { Queue } from '../producer/queue.js';

const fixed = (baseMs) => ({ kind: 'fixed', baseMs, jitter: 'none' });
const DOUBLING = { kind: 'exponential', baseMs: 100, jitter: 'none' };

/** Runs one step in a queue that has no defaults. */
async function runStep(callback, { job = {}, step = {}, worker = {}, forMs = 60_000 } = {}) {
  const spy = vi.fn(callback);
  const f = stepFixture(({ run }) => run('rows', spy, step), { queue: 'plain', ...worker });
  const failures = [];
  f.worker.on('stepFailed', (event) => failures.push(event));
  const queue = new Queue('plain', { store: f.store, codec: worker.codec ?? defaultCodec });
  const { id } = await queue.enqueue('import', null, { backoff: fixed(100), ...job });
  await f.advance(forMs);
  const { state, attemptLog } = await queue.job(id);
  const [recorded] = await queue.steps(id);
  return { state, endedBy: attemptLog.at(-1).error?.endedBy, calls: spy.mock.calls.length, failures, recorded };
}

const advancesTo =
  (pages) =>
  ({ cursor = 0, checkpoint }) =>
    cursor < pages && checkpoint(cursor + 1).then(fail);

describe("a step's progress", () => {
  it('restores its built-in attempts and its first backoff', async () => {
    const { state, failures, recorded } = await runStep(advancesTo(30), { job: { backoff: DOUBLING } });
    expect(state).toBe('completed');
    expect(failures.map(({ retryInMs }) => retryInMs)).toEqual(Array(30).fill(100));
    expect(failures.at(-1)).toMatchObject({ failures: 30, maxAttempts: 49 });
    expect(Object.keys(recorded).filter((key) => /excused|restored|hasAdvanced/.test(key))).toEqual([]);
  });

  it('leaves it 20 attempts from the last advance', async () => {
    const stuckAt = (run) => advancesTo(10)(run) || fail();
    expect(await runStep(stuckAt)).toMatchObject({ state: 'dead', endedBy: 'maxAttempts', calls: 29 });
  });

  it('counts although the call that made it was released', async () => {
    let calls = 0;
    const callback = async ({ checkpoint }) => {
      if (++calls === 15) await checkpoint(1).then(() => Promise.reject(new Snooze(100)));
      fail();
    };
    expect(await runStep(callback)).toMatchObject({ state: 'dead', calls: 35 });
  });

  it('restores them only 100 times, because a cursor can change without progress', async () => {
    expect(await runStep(advancesTo(1000))).toMatchObject({ state: 'dead', endedBy: 'maxAttempts', calls: 120 });
  });

  it('restores the attempts that the timeout of its job has used', async () => {
    const slow = ({ cursor = 0, checkpoint, signal }) =>
      checkpoint(cursor + 1).then(() =>
        cursor === 15
          ? new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
          : fail(),
      );
    const { failures } = await runStep(slow, { job: { timeoutMs: 50 }, forMs: 2000 });
    expect(failures.find((event) => event.failures === 17)).toMatchObject({ maxAttempts: 36 });
  });

  it.each([
    ['the step', { step: { maxAttempts: 3 } }],
    ['the worker', { worker: { steps: { maxAttempts: 3 } } }],
    ['the job', { job: { maxAttempts: 3 } }],
  ])('restores neither the attempts that %s has set, nor then the backoff', async (_, options) => {
    const { state, failures } = await runStep(advancesTo(30), {
      ...options,
      job: { ...options.job, backoff: DOUBLING },
    });
    expect([state, failures.map(({ retryInMs }) => retryInMs)]).toEqual(['dead', [100, 200, undefined]]);
  });

  it('restores the first backoff of a step without a limit', async () => {
    const { failures } = await runStep(advancesTo(3), { step: { maxAttempts: null, backoff: DOUBLING } });
    expect(failures.map(({ retryInMs }) => retryInMs)).toEqual([100, 100, 100]);
  });

  let nonce = 0;
  const salted = { encode: (value) => JSON.stringify([value, nonce++]), decode: (text) => JSON.parse(text)[0] };

  it.each([
    ['saves the same cursor', [5], {}],
    ['starts from the top', [1, 2, 3], {}],
    ['saves the same cursor in another encoding', [{ row: 5 }], { codec: salted }],
  ])('a step that %s in every call dies after 20 calls', async (_, cursors, worker) => {
    const stuck = async ({ checkpoint }) => {
      for (const cursor of cursors) await checkpoint(cursor);
      fail();
    };
    expect(await runStep(stuck, { worker })).toMatchObject({ state: 'dead', calls: 20 });
  });
});

describe("with the job's retryForMs", () => {
  const job = { retryForMs: 10_000 };

  it.each([
    ['its failures', fail],
    ['failures that each save the same cursor', ({ checkpoint }) => checkpoint(20).then(fail)],
  ])('a step is retried for that long, and a row of %s uses one attempt', async (_, callback) => {
    const { calls, failures, ...end } = await runStep(callback, { job });
    expect(end).toMatchObject({ state: 'dead', endedBy: 'retryForMs' });
    expect(calls).toBeGreaterThan(85);
    expect(failures[0]).not.toHaveProperty('maxAttempts');
  });

  it('a step ends after 20 rows', async () => {
    let calls = 0;
    const callback = () => (++calls % 4 === 0 ? Promise.reject(new Snooze(100)) : fail());
    expect(await runStep(callback, { job })).toMatchObject({ state: 'dead', endedBy: 'maxAttempts', calls: 77 });
  });

  it.each([
    [3, { job, step: { maxAttempts: 3 } }],
    [20, { job, step: { maxAttempts: 20 } }],
    [20, { job: { ...job, maxAttempts: 20 } }],
  ])('a step has only the %i attempts of %j', async (calls, options) => {
    expect(await runStep(fail, options)).toMatchObject({ state: 'dead', endedBy: 'maxAttempts', calls });
  });
});

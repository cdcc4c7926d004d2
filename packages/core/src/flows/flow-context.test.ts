import { inspect } from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import { stepFixture } from '../../test/steps/step-fixture.js';
import { Flows } from '../producer/start-flows.js';

const RETRIES = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 100, jitter: 'none' } };

/** Runs `read` in a job that follows one whose result is lost. */
async function afterLostResult(read, render = vi.fn(() => 'x'.repeat(300_000))) {
  const f = stepFixture((_, { name }, context) => (name === 'render' ? render() : read(context, f.queue)));
  const { jobs } = await new Flows({ store: f.store }).enqueue({
    render: f.queue.draft('render', null, RETRIES),
    mail: f.queue.draft('mail', null, { ...RETRIES, after: ['render'] }),
  });
  await f.advance(10_000);
  const job = await f.queue.job(jobs.mail);
  return { ...job, error: job.attemptLog.at(-1).error };
}

describe.each([
  ['dependencies', async ({ dependencies }) => (await dependencies()).render],
  ['eachDependency', async ({ eachDependency }) => (await Array.fromAsync(eachDependency()))[0][1]],
  ['step.spawn', async ({ step }, queue) => (await step.spawn('render', [queue.draft('render', null)]))[0]],
])('an outcome from %s whose result is lost', (_, outcomeOf) => {
  it('makes the job that reads the result dead at once', async () => {
    const job = await afterLostResult(async (...args) => (await outcomeOf(...args)).result?.length ?? 'nothing');
    const message = expect.stringContaining('Check resultLost');
    const error = { class: 'ResultLostError', endedBy: 'unrecoverable', message };
    expect(job).toMatchObject({ state: 'dead', attempts: 1, error });
  });

  it('can be checked, logged, copied and returned', async () => {
    const job = await afterLostResult(async (...args) => {
      const outcome = await outcomeOf(...args);
      JSON.stringify([outcome, inspect(outcome, { showHidden: true })]);
      return [outcome, { ...outcome }, structuredClone(outcome)];
    });
    const outcome = { jobId: expect.any(String), state: 'completed', resultLost: true };
    expect(job.result).toEqual([outcome, outcome, outcome]);
  });
});

it('does not retry a step that reads a result which could not be encoded', async () => {
  const mail = vi.fn(({ result }) => result);
  const read = ({ step, dependencies }) => step.run('mail', async () => mail((await dependencies()).render));
  expect(await afterLostResult(read, () => () => {})).toMatchObject({ error: { endedBy: 'unrecoverable' } });
  expect(mail).toHaveBeenCalledOnce();
});

it('retries a job that gets ResultLostError from waitFor', async () => {
  const render = vi.fn(() => (render.mock.calls.length < 3 ? 'x'.repeat(300_000) : 'link'));
  const wait = async (_, queue) => queue.waitFor((await queue.enqueue('render', null)).id);
  expect(await afterLostResult(wait, render)).toMatchObject({ result: 'link', attempts: 2 });
});

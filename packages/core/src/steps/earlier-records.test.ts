// See "Steps that earlier releases recorded" in README.md.
import { type JobId, StepFailedError } from '@holdfast/contract';
import { STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import type { Head, StepRecord } from './storage/step-records.js';

type Fixture = ReturnType<typeof stepFixture>;

const RETRIES = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 1000, jitter: 'none' } } as const;

const decline = () => Promise.reject(Object.assign(new Error('No.'), { code: 'DECLINED' }));

/** Turns the record of the job's first step, which has failed, into one that left its retry to the job. */
async function leaveToJob({ store }: Fixture, id: JobId, fields: Partial<StepRecord>): Promise<void> {
  const [namespace, key] = [STEPS_NAMESPACE, stepKeys.head(id)];
  const head: Head = JSON.parse((await store.entries({ namespace, keys: [key] })).entries[0]!.value);
  const { endedAtMs, isFinal: _, isRethrown: __, retries: ___, ...step } = head.steps[0]!;
  const steps = head.steps.with(0, { ...step, state: 'started', position: endedAtMs, ...fields });
  await store.commit({ writes: [{ namespace, key, value: JSON.stringify({ ...head, steps }) }] });
}

describe('a pinned error', () => {
  async function pinned() {
    const [charge, invoice, caught] = [vi.fn(decline), vi.fn().mockImplementationOnce(fail), [] as unknown[]];
    const f = stepFixture(({ run }) =>
      run('charge', charge, { maxAttempts: 1 }).catch((error) => caught.push(error) && run('invoice', invoice)),
    );
    const id = await f.start();
    await leaveToJob(f, id, { pin: { next: 'invoice' } });
    return { f, id, charge, caught };
  }

  it('is not followed by its step, even after a retry of the dead job', async () => {
    const { f, id, charge } = await pinned();
    await f.redrive(id);
    expect(await f.queue.job(id)).toMatchObject({ state: 'completed' });
    expect(charge).toHaveBeenCalledOnce();
  });

  it('passes the tests of a catch for the error itself, and those for a final failure', async () => {
    const { f, id, caught } = await pinned();
    await f.redrive(id);
    expect(caught[1]).toBeInstanceOf(StepFailedError);
    expect(caught[1]).toMatchObject({ code: 'DECLINED', message: 'No.', cause: { code: 'DECLINED' } });
  });

  it('is listed as a final failure', async () => {
    const { f, id } = await pinned();
    expect((await f.queue.steps(id))![0]).toMatchObject({ name: 'charge', state: 'failed', isFinal: true });
  });
});

it.each([
  ['some of the attempts of a job that is retried', 2, 1000],
  ['all attempts of a job that is retried', 3, 1000],
  ['more than all attempts, because its job was retried before', 4, 0],
])('gives all attempts to a step that has used %s', async (_, failures, laterMs) => {
  const ship = vi.fn(fail);
  const f = stepFixture(({ run }) => run('ship', ship, { maxAttempts: 1 }));
  const id = await f.start(RETRIES);
  await leaveToJob(f, id, { failures });
  await f.advance(laterMs);
  f.script = ({ run }) => run('ship', ship);
  ship.mockClear();
  await f.redrive(id);
  for (let second = 0; second < 5; second++) await f.advance(1000);
  expect(ship).toHaveBeenCalledTimes(3);
  expect(await f.queue.job(id)).toMatchObject({ state: 'dead' });
});

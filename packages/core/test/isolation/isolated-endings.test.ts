import { Flows, Queue, startWorker, type Worker } from '@holdfast/core';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { systemClock } from '../../src/runtime/system-clock.js';

const file = new URL('handlers/endings.mjs', import.meta.url);

describe.each(['thread', 'process'])('in a %s', { timeout: 60_000 }, (isolation) => {
  const store = memoryStore({ clock: systemClock, random: new SeededRandom(1) });
  const queue = new Queue('work', { store });
  const flows = new Flows({ store });
  const errors = [];
  let worker: Worker;

  beforeAll(() => {
    const retryOnError = (error) => error.response.status >= 500;
    worker = startWorker({ store, queue: 'work', isolation, file, concurrency: 1, retryOnError });
    worker.on('error', ({ during }) => during !== 'result' && errors.push(during));
  });
  afterAll(() => worker.close().then(() => store.close()));

  async function deathOf(id) {
    await expect(queue.waitFor(id)).rejects.toThrow('is dead');
    expect(errors).toEqual([]);
    return (await queue.job(id)).attemptLog.at(-1).error;
  }

  it.each([
    ['reject', 422, 'retryOnError', 'Failed'],
    ['reject', 503, 'maxAttempts', 'Failed'],
    ['rejectInStep', 422, 'retryOnError', 'Failed'],
    ['rejectInStep', 503, 'maxAttempts', 'Failed'],
    ['generator', null, 'unrecoverable', 'a generator'],
    ['unawaited', null, 'maxAttempts', 'never awaited'],
    ['spawn', null, 'unrecoverable', 'Check resultLost'],
  ])('the job %s (%s) is ended by %s', async (name, payload, endedBy, text) => {
    const { id } = await queue.enqueue(name, payload, { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 15 } });
    expect(await deathOf(id)).toMatchObject({ endedBy, message: expect.stringContaining(text) });
  });

  it('reading the lost result of a dependency ends the job', async () => {
    const mail = queue.draft('mail', null, { after: ['render'] });
    const { jobs } = await flows.enqueue({ render: queue.draft('render', null), mail });
    expect(await deathOf(jobs.mail)).toMatchObject({ class: 'ResultLostError', endedBy: 'unrecoverable' });
  });

  it("progress restores a step's attempts", async () => {
    expect(await queue.waitFor((await queue.enqueue('import', null)).id)).toBe(21);
  });

  it('a replay gets the dependencies of the first run', async () => {
    const settle = queue.draft('settle', null, { after: ['ship'], ifFailed: 'run' });
    const { jobs } = await flows.enqueue({ ship: queue.draft('ship', null), settle });
    await expect.poll(async () => (await queue.steps(jobs.settle))?.[0]?.state).toBe('waiting');
    await queue.redrive([jobs.ship]);
    await queue.waitFor(jobs.ship);
    await queue.send(jobs.settle, 'go', null);
    expect(await queue.waitFor(jobs.settle)).toBe('dead');
  });
});

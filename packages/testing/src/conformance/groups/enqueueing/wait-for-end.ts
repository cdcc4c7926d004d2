import { type JobEnd, StoreClosedError } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { FAILURE, type Fixture, JOB, refOf, untyped } from '../../fixture.js';

const BY = { actor: 'olga' };
const MISSING = { state: 'missing' };

function waitForEnd(fixture: Fixture, id: string, queue = JOB.queue, signal?: AbortSignal): Promise<JobEnd> {
  return fixture.store.waitForEnd(queue, id, signal);
}

export const waitForEndRules: TestGroup = {
  async 'returns the result to callers that wait before and after completion'(fixture) {
    const job = await fixture.leased();
    const waits = [waitForEnd(fixture, job.id), waitForEnd(fixture, job.id)];
    await fixture.ack(job, '"sent"');
    const completed = { state: 'completed', result: '"sent"' };
    expect(await Promise.all([...waits, waitForEnd(fixture, job.id)])).toEqual([completed, completed, completed]);
  },

  async 'distinguishes no result, bytes and a lost result'(fixture) {
    for (const outcome of [{}, { result: Uint8Array.of(0, 255) }, { resultLost: true as const }]) {
      const job = await fixture.leased();
      const wait = waitForEnd(fixture, job.id);
      await fixture.store.ack([{ ...refOf(job), ...outcome }]);
      expect(await wait).toEqual({ state: 'completed', ...outcome });
    }
  },

  async 'waits through a retry and reports the last error of a dead job'(fixture) {
    const job = await fixture.leased();
    const wait = waitForEnd(fixture, job.id);
    await fixture.fail(job, 0, { class: 'Error', message: 'first' });
    await fixture.fail(await fixture.claimOne(), 'dead');
    expect(await wait).toEqual({ state: 'dead', lastError: FAILURE });
  },

  async 'reports a job that expires or is cancelled by its handler or an operator'(fixture) {
    for (const ending of ['cancel', 60_000] as const) {
      const job = await fixture.leased();
      const wait = waitForEnd(fixture, job.id);
      await fixture.fail(job, ending);
      await fixture.store.cancel({ ids: [job.id] }, BY);
      expect(await wait).toEqual({ state: 'cancelled', lastError: FAILURE });
    }
    const id = await fixture.add({ expiresInMs: 100 });
    const wait = waitForEnd(fixture, id);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('cancelled'));
    expect(await wait).toEqual({ state: 'cancelled' });
  },

  async 'reports missing for a job that is unknown, removed or in another queue'(fixture) {
    const id = await fixture.add();
    expect(await waitForEnd(fixture, 'nonsense')).toEqual(MISSING);
    expect(await waitForEnd(fixture, id, 'print')).toEqual(MISSING);
    const wait = waitForEnd(fixture, id);
    await fixture.store.remove({ ids: [id] }, BY);
    expect(await wait).toEqual(MISSING);
  },

  async 'returns results before retention deletes their jobs'(fixture) {
    fixture.needsRetention();
    const queue = 'keeps two';
    await fixture.enqueue(...Array.from({ length: 10 }, () => ({ queue })));
    const jobs = await fixture.claim({ queues: [queue], leaseMs: 60_000 });
    const waits = jobs.map(({ id }) => waitForEnd(fixture, id, queue));
    await fixture.store.ack(jobs.map((job) => ({ ...refOf(job), result: job.id })));
    expect(await Promise.all(waits)).toEqual(jobs.map(({ id }) => ({ state: 'completed', result: id })));
    await fixture.eventually(async () => expect((await fixture.store.queues())[0]?.counts.completed).toBe(2), 10_000);
  },

  async 'rejects with the reason of its signal without affecting other waits'(fixture) {
    const job = await fixture.leased();
    const controller = new AbortController();
    const [aborted, other] = [waitForEnd(fixture, job.id, JOB.queue, controller.signal), waitForEnd(fixture, job.id)];
    await fixture.store.queues();
    controller.abort(new Error('enough'));
    await expect(aborted).rejects.toThrow('enough');
    await expect(waitForEnd(fixture, job.id, JOB.queue, controller.signal)).rejects.toThrow('enough');
    await fixture.ack(job);
    expect(await other).toEqual({ state: 'completed' });
  },

  async 'rejects an id that is not a string'(fixture) {
    await expect(waitForEnd(fixture, untyped(7))).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  },

  async 'is rejected when the store closes, unless the job has ended'(fixture) {
    const job = await fixture.leased();
    const waits = Promise.allSettled([waitForEnd(fixture, job.id), waitForEnd(fixture, await fixture.add())]);
    await fixture.ack(job);
    await fixture.store.close();
    expect(await waits).toMatchObject([{ value: { state: 'completed' } }, { reason: expect.any(StoreClosedError) }]);
  },
};

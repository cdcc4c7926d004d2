import { type JobEnd, StoreClosedError } from '@holdfast/contract';
import { expect } from 'vitest';
import { FAILURE, type Fixture, JOB, refOf, untyped } from '../../fixture.js';
import type { TestGroup } from '../../rules.js';

const BY = { actor: 'olga' };
const MISSING = { state: 'missing' };

function waitForEnd(bench: Fixture, id: string, queue = JOB.queue, signal?: AbortSignal): Promise<JobEnd> {
  return bench.store.waitForEnd?.(queue, id, signal) ?? bench.skip('does not support waitForEnd');
}

export const waitForEndRules: TestGroup = {
  async 'returns the result to callers that wait before and after completion'(bench) {
    const job = await bench.leased();
    const waits = [waitForEnd(bench, job.id), waitForEnd(bench, job.id)];
    await bench.ack(job, '"sent"');
    const completed = { state: 'completed', result: '"sent"' };
    expect(await Promise.all([...waits, waitForEnd(bench, job.id)])).toEqual([completed, completed, completed]);
  },

  async 'distinguishes no result, bytes and a lost result'(bench) {
    for (const outcome of [{}, { result: Uint8Array.of(0, 255) }, { resultLost: true as const }]) {
      const job = await bench.leased();
      const wait = waitForEnd(bench, job.id);
      await bench.store.ack([{ ...refOf(job), ...outcome }]);
      expect(await wait).toEqual({ state: 'completed', ...outcome });
    }
  },

  async 'waits through a retry and reports the last error of a dead job'(bench) {
    const job = await bench.leased();
    const wait = waitForEnd(bench, job.id);
    await bench.fail(job, 0, { class: 'Error', message: 'first' });
    await bench.fail(await bench.claimOne(), 'dead');
    expect(await wait).toEqual({ state: 'dead', lastError: FAILURE });
  },

  async 'reports a job that expires or is cancelled by its handler or an operator'(bench) {
    for (const ending of ['cancel', 60_000] as const) {
      const job = await bench.leased();
      const wait = waitForEnd(bench, job.id);
      await bench.fail(job, ending);
      await bench.store.cancel({ ids: [job.id] }, BY);
      expect(await wait).toEqual({ state: 'cancelled', lastError: FAILURE });
    }
    const id = await bench.add({ expiresInMs: 100 });
    const wait = waitForEnd(bench, id);
    await bench.eventually(async () => expect(await bench.state(id)).toBe('cancelled'));
    expect(await wait).toEqual({ state: 'cancelled' });
  },

  async 'reports missing for a job that is unknown, removed or in another queue'(bench) {
    const id = await bench.add();
    expect(await waitForEnd(bench, 'nonsense')).toEqual(MISSING);
    expect(await waitForEnd(bench, id, 'print')).toEqual(MISSING);
    const wait = waitForEnd(bench, id);
    await bench.store.remove({ ids: [id] }, BY);
    expect(await wait).toEqual(MISSING);
  },

  async 'returns results before retention deletes their jobs'(bench) {
    bench.needsRetention();
    const queue = 'keeps two';
    await bench.enqueue(...Array.from({ length: 10 }, () => ({ queue })));
    const jobs = await bench.claim({ queues: [queue], leaseMs: 60_000 });
    const waits = jobs.map(({ id }) => waitForEnd(bench, id, queue));
    await bench.store.ack(jobs.map((job) => ({ ...refOf(job), result: job.id })));
    expect(await Promise.all(waits)).toEqual(jobs.map(({ id }) => ({ state: 'completed', result: id })));
    await bench.eventually(async () => expect((await bench.store.queues())[0]?.counts.completed).toBe(2), 10_000);
  },

  async 'rejects with the reason of its signal without affecting other waits'(bench) {
    const job = await bench.leased();
    const controller = new AbortController();
    const [aborted, other] = [waitForEnd(bench, job.id, JOB.queue, controller.signal), waitForEnd(bench, job.id)];
    await bench.store.queues();
    controller.abort(new Error('enough'));
    await expect(aborted).rejects.toThrow('enough');
    await expect(waitForEnd(bench, job.id, JOB.queue, controller.signal)).rejects.toThrow('enough');
    await bench.ack(job);
    expect(await other).toEqual({ state: 'completed' });
  },

  async 'rejects an id that is not a string'(bench) {
    await expect(waitForEnd(bench, untyped(7))).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  },

  async 'is rejected when the store closes, unless the job has ended'(bench) {
    const job = await bench.leased();
    const waits = Promise.allSettled([waitForEnd(bench, job.id), waitForEnd(bench, await bench.add())]);
    await bench.ack(job);
    await bench.store.close();
    expect(await waits).toMatchObject([{ value: { state: 'completed' } }, { reason: expect.any(StoreClosedError) }]);
  },
};

import { expect } from 'vitest';
import type { Fixture, TestGroup } from '../../fixture.js';

/** Claims jobs one at a time and returns their payloads in order. */
async function oneByOne(fixture: Fixture, queues: readonly string[] = ['mail']): Promise<unknown[]> {
  const payloads: unknown[] = [];
  for (;;) {
    const [job] = await fixture.claim({ queues, limit: 1 });
    if (job === undefined) return payloads;
    payloads.push(job.payload);
  }
}

export const orderRules: TestGroup = {
  async 'is the enqueue order by default'(fixture) {
    await fixture.enqueue({ payload: '1' }, { payload: '2' });
    await fixture.enqueue({ payload: '3' });
    expect((await fixture.claim()).map(({ payload }) => payload)).toEqual(['1', '2', '3']);
  },

  async 'is by priority first'(fixture) {
    await fixture.enqueue({ payload: '3', priority: 4_294_967_295 }, { payload: '2', priority: 1 }, { payload: '1' });
    expect(await oneByOne(fixture)).toEqual(['1', '2', '3']);
  },

  async 'is by due time within a priority'(fixture) {
    await fixture.enqueue({ payload: '3', delayMs: 2800 }, { payload: '2', delayMs: 2400 });
    await fixture.enqueue({ payload: '1' });
    await fixture.time.advance(3200);
    await fixture.enqueue({ payload: '4' });
    await fixture.eventually(async () => expect((await fixture.store.queues())[0]?.counts.ready).toBe(4));
    expect(await oneByOne(fixture)).toEqual(['1', '2', '3', '4']);
  },

  async 'applies across all queues of a claim'(fixture) {
    await fixture.enqueue({ queue: 'b', payload: '2' }, { queue: 'a', payload: '3' }, { queue: 'b', payload: '4' });
    await fixture.enqueue(
      { queue: 'b', payload: '5', priority: 9 },
      { queue: 'a', payload: '1', priority: 0, runAtMs: 0 },
    );
    const payloads = (await fixture.claim({ queues: ['a', 'b'] })).map(({ payload }) => payload);
    expect(payloads).toEqual(['2', '3', '4', '1', '5']);
  },

  async 'applies across all names of a claim'(fixture) {
    await fixture.enqueue({ name: 'y', payload: '1' }, { name: 'x', payload: '2' }, { name: 'y', payload: '3' });
    const payloads = (await fixture.claim({ names: ['x', 'y'] })).map(({ payload }) => payload);
    expect(payloads).toEqual(['1', '2', '3']);
  },

  async 'keeps the position of a retried job'(fixture) {
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { payload: '3' });
    await fixture.fail(await fixture.claimOne(), 300);
    await fixture.time.advance(500);
    await fixture.eventually(async () => expect((await fixture.store.queues())[0]?.counts.ready).toBe(3));
    expect(await oneByOne(fixture)).toEqual(['1', '2', '3']);
  },

  async 'keeps the position of a released job'(fixture) {
    await fixture.enqueue({ payload: '1' }, { payload: '2' });
    await fixture.release(await fixture.claimOne());
    expect(await oneByOne(fixture)).toEqual(['1', '2']);
  },

  async 'puts a redriven job behind those enqueued in the meantime'(fixture) {
    const id = await fixture.dead({ payload: '2' });
    await fixture.time.advance(fixture.time.graceMs);
    await fixture.add({ payload: '1' });
    await fixture.time.advance(fixture.time.graceMs);
    await fixture.store.redrive({ ids: [id] }, { actor: 'olga' });
    expect(await oneByOne(fixture)).toEqual(['1', '2']);
  },

  async 'is the enqueue order even if the wall clock is set back'(fixture) {
    await fixture.add({ payload: '1' });
    await fixture.setWall(-60_000);
    await fixture.add({ payload: '2' });
    expect(await oneByOne(fixture)).toEqual(['1', '2']);
  },
};

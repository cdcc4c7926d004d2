import { JOB_STATES } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, present } from '../../fixture.js';

/** Fills two queues with jobs in a variety of states. */
async function variousJobs(fixture: Fixture): Promise<void> {
  for (const queue of ['print', 'mail']) {
    await fixture.dead({ queue });
    await fixture.ack(await fixture.leased({ queue }));
    await fixture.fail(await fixture.leased({ queue }), 60_000);
    await fixture.leased({ queue }, { leaseMs: 60_000 });
    await fixture.release(await fixture.leased({ queue }), 60_000);
    await fixture.enqueue({ queue }, { queue }, { queue, delayMs: 60_000 });
  }
}

function sum(series: readonly number[]): number {
  return series.reduce((total, count) => total + count, 0);
}

export const statusRules: TestGroup = {
  async 'job returns undefined for an unknown id'({ store }) {
    for (const id of ['', 'unknown', '1', 'zzzzz-1', '\u0000', "' or 1=1 --", 'é'.repeat(300)]) {
      expect(await store.job(id), id.slice(0, 9)).toBeUndefined();
    }
  },

  async 'queues are sorted by name'(fixture) {
    await fixture.enqueue({ queue: 'b' }, { queue: 'B' }, { queue: 'a' }, { queue: 'ä' }, { queue: 'b' });
    expect((await fixture.store.queues()).map(({ name }) => name)).toEqual(['B', 'a', 'b', 'ä']);
  },

  async 'queues returns the requested queues once each, as in the full list'(fixture) {
    await variousJobs(fixture);
    await fixture.store.pause('quiet', { actor: 'olga' });
    // Sum the throughput, because a new interval may start between two reads.
    const shown = async (names?: readonly string[]) =>
      (await fixture.store.queues(names)).map(({ throughput, ...queue }) => ({
        ...queue,
        enqueued: sum(throughput.enqueued),
      }));
    const all = await shown();
    expect(all.map(({ name }) => name)).toEqual(['mail', 'print', 'quiet']);
    for (const { name } of all) expect(await shown([name])).toEqual(all.filter((one) => one.name === name));
    expect(await shown(['quiet', 'mail', 'unknown', 'quiet'])).toEqual([all[0], all[2]]);
    expect(await shown(['Mail', 'holdfast.unknown'])).toEqual([]);
    expect(await shown([])).toEqual([]);
  },

  async 'queue counts agree with the listed jobs'(fixture) {
    await variousJobs(fixture);
    const { rows } = await fixture.store.browse({}, { limit: 200 });
    const queues = await fixture.store.queues();
    expect(queues.map(({ name }) => name)).toEqual(['mail', 'print']);
    for (const { name, counts, retrying } of queues) {
      const jobs = rows.filter(({ queue }) => queue === name);
      const recount = JOB_STATES.map((state) => [state, jobs.filter((job) => job.state === state).length]);
      expect(counts).toEqual(Object.fromEntries(recount));
      expect(retrying).toBe(jobs.filter(({ state, attempts }) => state === 'scheduled' && attempts > 0).length);
      expect(retrying).toBe(1);
    }
  },

  async 'a queue stays listed when all its jobs are finished'(fixture) {
    await fixture.ack(await fixture.leased());
    expect(await fixture.store.queues()).toMatchObject([{ name: 'mail', counts: { ready: 0, completed: 1 } }]);
  },

  async 'oldestReadyAtMs is the due time of the longest-waiting ready job'(fixture) {
    const first = await fixture.job(await fixture.add({ priority: 9 }));
    await fixture.time.advance(100);
    await fixture.enqueue({}, { delayMs: 60_000 });
    expect((await fixture.store.queues())[0]?.oldestReadyAtMs).toBe(first.runAtMs);
    for (const job of await fixture.claim()) await fixture.ack(job);
    expect((await fixture.store.queues())[0]).not.toHaveProperty('oldestReadyAtMs');
  },

  async 'throughput counts enqueued, completed and failed jobs'(fixture) {
    await variousJobs(fixture);
    for (const { throughput } of await fixture.store.queues()) {
      const { fromMs, stepMs, enqueued, completed, failed } = throughput;
      expect(stepMs).toBeGreaterThan(0);
      expect(Number.isInteger(fromMs / stepMs)).toBe(true);
      expect(completed).toHaveLength(enqueued.length);
      expect(failed).toHaveLength(enqueued.length);
      expect([sum(enqueued), sum(completed), sum(failed)]).toEqual([8, 1, 2]);
    }
  },

  async 'metrics report totals since the store was opened'(fixture) {
    await variousJobs(fixture);
    const { totals, ...metrics } = await fixture.store.metrics();
    expect(totals).toMatchObject({ enqueued: 16, claimed: 10, completed: 2, failed: 4, dead: 2, leaseExpiries: 0 });
    expect(metrics.stepMs).toBeGreaterThan(0);
    expect(metrics.engineStallMsMax).toBeGreaterThanOrEqual(0);
    for (const { count } of metrics.syncLatency) expect(count).toBeGreaterThan(0);
    for (const { commits, records } of metrics.commits) expect(records).toBeGreaterThanOrEqual(commits);
  },

  async 'storage describes the store'({ store }) {
    const { kind, storeId, location, segments, bytes, recovery } = await store.storage();
    expect(kind).toBe(store.capabilities.kind);
    expect(storeId).not.toBe('');
    expect(location).not.toBe('');
    expect(Array.isArray(segments)).toBe(true);
    expect(bytes).toBeGreaterThanOrEqual(0);
    expect(recovery).toMatchObject({ kind: 'new', leasesEnded: { retried: 0, dead: 0 } });
  },

  async 'health reports an open store'({ store }) {
    expect(store.health()).toEqual({ status: 'open', reopened: 0 });
  },

  async 'modifying a result does not change the store'(fixture) {
    const [result] = await fixture.enqueue({ payload: Uint8Array.of(1, 2, 3) });
    const { id } = present(result);
    const detail = await fixture.job(id);
    (detail.payload as Uint8Array).fill(9);
    Object.assign(detail, { state: 'dead' });
    const [job] = await fixture.claim();
    expect([...(present(job).payload as Uint8Array)]).toEqual([1, 2, 3]);
    (present(job).payload as Uint8Array).fill(9);
    expect([...((await fixture.job(id)).payload as Uint8Array)]).toEqual([1, 2, 3]);
    expect(await fixture.state(id)).toBe('leased');
  },
};

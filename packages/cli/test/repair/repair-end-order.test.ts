import { join } from 'node:path';
import { type LogStore, openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { jobsOf } from '../harness/job-log.js';

const BY = { actor: 'olga' };
const SOON = { timeout: 10_000 };

function open(directory: string, kept: { count?: number; ageMs?: number }): Promise<LogStore> {
  const retention = { completed: kept, cancelled: kept, dead: kept };
  return openLogStore({ directory, segmentBytes: 64 * 1024, retention });
}

async function enqueue(store: LogStore, count: number): Promise<string[]> {
  const jobs = await store.enqueue(Array.from({ length: count }, () => ({ queue: 'q', name: 'n', payload: '' })));
  return jobs.map(({ id }) => id);
}

/** Finishes the given jobs in order. */
async function end(store: LogStore, how: string, ids: readonly string[]): Promise<void> {
  const jobs = await store.claim({ queues: ['q'], limit: ids.length, leaseMs: 60_000, worker: 'w' });
  const leases = ids.map((id) => jobs.find((job) => job.id === id)!);
  const error = { class: 'Error', message: 'not needed' };
  if (how === 'acked') await store.ack(leases);
  else if (how === 'cancelled') await Promise.all(ids.map((id) => store.cancel({ ids: [id] }, BY)));
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  else await store.fail(leases.map((lease) => ({ ...lease, error, then: how === 'dead' ? 'dead' : 'cancel' })));
}

async function repaired(directory: string): Promise<string> {
  const target = join(scratchDirectory(), 'new');
  expect(await holdfast(['repair', directory, '--to', target])).toMatchObject({ code: 0 });
  return target;
}

describe.each(['acked', 'cancelled', 'withdrawn', 'dead'])('jobs that were %s', (how) => {
  it('stay deleted after a repair, even if retention is then raised', async () => {
    const directory = join(scratchDirectory(), 'log');
    const store = await open(directory, { ageMs: 1000 });
    const ids = await enqueue(store, 2);
    await end(store, how, ids);
    await expect.poll(() => store.job(ids[1]!), SOON).toBeUndefined();
    await store.close();
    expect(await jobsOf(await repaired(directory))).toEqual(new Map());
  });

  it('keep their end order through compaction and two repairs', async () => {
    const directory = join(scratchDirectory(), 'log');
    const store = await open(directory, { count: 102 });
    const moved = await enqueue(store, 100);
    for (let round = 0; round < 20; round++) {
      await store.enqueue([{ queue: 'noise', name: 'n', payload: 'x'.repeat(70_000) }]);
    }
    const [forgotten, before, after] = await enqueue(store, 3);
    const ids = [forgotten!, before!, ...moved.reverse(), after!];
    await end(store, how, ids);
    await store.remove({ all: { state: 'ready' } }, BY);
    await expect.poll(async () => (await store.storage()).compaction?.freedBytes, SOON).toBeGreaterThan(64 * 1024);
    await store.close();

    const target = await repaired(await repaired(directory));
    for (const count of [200, 101, 10, 1]) {
      const copy = await open(target, { count });
      const kept = async () => (await Promise.all(ids.map((id) => copy.job(id)))).flatMap((job) => job?.id ?? []);
      // Excess dead jobs are deleted one turn after the store opens.
      await expect.poll(kept, SOON).toEqual(ids.slice(1).slice(-count));
      await copy.close();
    }
  });
});

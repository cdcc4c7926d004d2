import { randomUUID } from 'node:crypto';
import type { JobStore } from '@holdfast/contract';
import { NOTICES_NAMESPACE } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { skipMysqlIds } from '../../src/moving.js';
import { databaseTests, type MysqlHarness } from '../harness/test-database.js';

const databaseTest = databaseTests({ sweepMs: 60_000 });
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const BY = { actor: 'test' };

/** Leaves an end notice, whose key is an end number. */
async function complete(store: JobStore): Promise<string> {
  await store.commit({
    writes: [
      { namespace: 'test', key: randomUUID(), value: '', ifVersion: null, jobs: [{ ...JOB, noticeTag: 'tag' }] },
    ],
  });
  const leases = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await store.ack(leases)).toEqual(['ok']);
  return leases[0]!.id;
}

/** Leaves each counter after the highest remaining key, as a copy into new tables does. */
async function loseCounters(harness: MysqlHarness): Promise<void> {
  await harness.control(`
    update hf.settled_changes set below = (select max(id) + 1 from hf.job_change), next_below = below, still_open = '';
    delete from hf.job_change;
    ${['job', 'lease', 'ended', 'job_change'].map((table) => `alter table hf.${table} auto_increment = 1`).join(';')}`);
}

for (const [when, skip] of Object.entries({
  'on another server': (harness: MysqlHarness) =>
    harness.control("update hf.entry_stripe set commits = 0 where namespace = 'holdfast.incarnation' and stripe = 0"),
  'after skip-ids': ({ url, schema }: MysqlHarness) => skipMysqlIds({ connectionString: url, schema }),
})) {
  databaseTest(`a copy of only the rows reuses no id, notice or change number ${when}`, async (harness) => {
    const original = await harness.open();
    const ids = [await complete(original), await complete(original)];
    await original.remove({ ids }, BY);
    await original.close();
    await loseCounters(harness);
    await skip(harness);

    const copy = await harness.open();
    const { asOf } = await copy.plan({ all: { queue: 'mail' } });
    const id = await complete(copy);
    expect(ids).not.toContain(id);
    const { entries } = await copy.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 10 });
    expect(entries.length).toBeGreaterThan(2);
    await copy.remove({ ids: [id], asOf }, BY);
    expect(await copy.job(id)).toMatchObject({ state: 'completed' });
  });
}

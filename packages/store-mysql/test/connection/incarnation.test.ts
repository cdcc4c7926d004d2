import { expect } from 'vitest';
import { databaseTests } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const numberOf = ([{ id }]) => Number.parseInt(id.split('-')[1], 36);

databaseTests()(
  'a carry of uuid_short() is not taken for a failover',
  async (harness) => {
    const uptime = async () => Number((await harness.query("show global status like 'Uptime'"))[0].Value);
    await expect.poll(uptime, { timeout: 20_000 }).toBeGreaterThan(12);
    const store = await harness.open();
    await store.sweepNow();
    const recordEarlier = (carries) =>
      harness.query(`update ${harness.schema}.entry_stripe
      set commits = crc32(concat_ws(' ', @@server_id, @@hostname, @@port, (uuid_short() >> 24) - ${carries}))
      where namespace = 'holdfast.incarnation' and stripe = 0`);
    await recordEarlier(1);
    expect(numberOf(await store.enqueue([JOB]))).toBe(1);
    expect(numberOf(await (await harness.open()).enqueue([JOB]))).toBe(2);
    await recordEarlier(2);
    expect(numberOf(await store.enqueue([JOB]))).toBeGreaterThan(1e12);
  },
  30_000,
);

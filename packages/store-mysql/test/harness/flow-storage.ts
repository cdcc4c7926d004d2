import type { FlowStorage } from '@holdfast/store-tests/flows';
import { SeededRandom, type VirtualClock } from '@holdfast/testing';
import type { MysqlHarness } from './test-database.js';
import { useVirtualTime, VIRTUAL_NOW } from './virtual-time.js';

export async function storageOf(harness: MysqlHarness, clock: VirtualClock): Promise<FlowStorage> {
  const environment = { now: VIRTUAL_NOW, random: new SeededRandom(1) };
  const open: FlowStorage['open'] = (retention) => harness.open({ retention, pollMs: 20, sweepMs: 50 }, environment);
  const readTables = async () => {
    const tables: Record<string, object[]> = {};
    const names = await harness.control<{ name: string }>(
      `select table_name as name from information_schema.tables where table_schema = '${harness.schema}' order by 1`,
    );
    for (const { name } of names) tables[name] = await harness.control(`select * from ${harness.schema}.${name}`);
    return tables;
  };
  return { open, connect: open, readTables, setTime: await useVirtualTime(harness, clock.now()) };
}

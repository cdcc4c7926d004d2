import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import { type Call, Calls } from '../../src/execution/calls.js';
import { PLANNER } from '../../src/options.js';
import { databaseTests } from '../harness/test-database.js';
import { mostRows, planOf } from './plan-rows.js';

const ENTRIES = 4000;
const LIMIT = 20;
const namespace = 'things';

const it = databaseTests();

function callsIn(schema: string): Call[] {
  const calls = new Calls(schema);
  const keys = ['key 1', 'key 2'].map((entry_key) => ({ namespace, entry_key }));
  const all = { from: 'key', before: 'kez' };
  return [
    calls.of('entriesByKey', [namespace, ['key 1', 'key 2']]),
    calls.of('entriesInRange', [namespace, all, false, LIMIT, { from: 'key 99', before: 'key 9:' }]),
    calls.of('entriesInRange', [namespace, all, true, LIMIT, null]),
    calls.of('dueEntries', [namespace, LIMIT]),
    calls.of('entryVersions', [keys]),
    calls.of('writeEntries', [[], keys, []]),
    calls.of('locate', [[ENTRIES - 1, ENTRIES]]),
  ];
}

for (const statistics of ['missing', 'stale', 'fresh']) {
  it(`statements on entries read a bounded number of rows with ${statistics} statistics`, async (harness) => {
    const store = await harness.open();
    const client = new pg.Client({ connectionString: harness.url });
    await client.connect();
    onTestFinished(() => client.end());
    await client.query(PLANNER);
    const analyze = () => client.query(`analyze ${harness.schema}.entry, ${harness.schema}.ready`);
    const write = (index: number) => {
      const jobs = [{ queue: 'mail', name: 'send', payload: '{}' }];
      return { namespace, key: `key ${index}`, value: '', dueAtMs: index % 2 === 0 ? index : 2 ** 42 + index, jobs };
    };
    await store.commit({ writes: [write(0)] });
    if (statistics === 'stale') await analyze();
    const calls = callsIn(harness.schema);
    // The plans are cached while the tables are almost empty, as on a connection of a new application.
    for (const [index, call] of calls.entries()) {
      await client.query(`prepare call${index} as ${call.statement.text}`);
      await planOf(client, `call${index}`, call);
    }
    for (let from = 0; from < ENTRIES; from += 1000) {
      await store.commit({ writes: Array.from({ length: 1000 }, (_, index) => write(from + index)) });
    }
    if (statistics === 'fresh') await analyze();
    for (const [index, call] of calls.entries()) {
      const plan = await planOf(client, `call${index}`, call);
      expect(mostRows(plan), `${call.statement.text}\n${JSON.stringify(plan)}`).toBeLessThanOrEqual(LIMIT);
    }
  });
}

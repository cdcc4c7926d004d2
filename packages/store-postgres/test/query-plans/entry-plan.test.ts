import { type Call, Calls } from '../../src/execution/calls.js';
import { databaseTests } from '../harness/test-database.js';
import { ANALYZED, expectBoundedPlans } from './bounded-plans.js';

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

function write(index: number) {
  const jobs = [{ queue: 'mail', name: 'send', payload: '{}' }];
  return { namespace, key: `key ${index}`, value: '', dueAtMs: index % 2 === 0 ? index : 2 ** 42 + index, jobs };
}

for (const analyzed of ANALYZED) {
  it(`statements on entries read a bounded number of rows (analyzed ${analyzed})`, async (harness) => {
    const store = await harness.open();
    await store.commit({ writes: [write(0)] });
    const fill = async () => {
      for (let from = 0; from < ENTRIES; from += 1000) {
        await store.commit({ writes: Array.from({ length: 1000 }, (_, index) => write(from + index)) });
      }
    };
    const calls = callsIn(harness.schema);
    await expectBoundedPlans(harness, { analyzed, tables: ['entry', 'ready'], fill, calls, rowsMax: LIMIT });
  });
}

import { type Call, Calls } from '../../src/execution/calls.js';
import { databaseTests } from '../harness/test-database.js';
import { ANALYZED, expectBoundedPlans } from './bounded-plans.js';

const BACKLOG = 500;
const NAMES = ['own', 'rare'];
const [PLAIN, GROUPED] = [1, 2];

const it = databaseTests({ sweepMs: 60_000 });

function callsIn(schema: string): Call[] {
  const calls = new Calls(schema);
  const claim = [[PLAIN], NAMES, 2, 60_000, 'one', -1, 0, 0];
  const lanes = ['A', null].map((group_key) => ({ queue_id: GROUPED, group_key, number: null, count: 2 }));
  const rare = { name: 'rare', isRareName: true };
  return [
    { statement: calls.forNames('claim', NAMES), values: claim },
    { statement: calls.forNames('claimWithin', NAMES), values: [...claim, [100], null] },
    calls.of('queueHeads', [[PLAIN], NAMES]),
    calls.of('readyNames', [PLAIN, 1000]),
    calls.of('lockLaneJobs', [lanes, NAMES]),
    calls.of('openLanes', [
      [{ queue_id: GROUPED, priority: 0, turn: 0, count: BACKLOG }],
      { names: NAMES, groupsMax: 10 },
    ]),
    { statement: calls.statements.isCommonName, values: ['rare'] },
    calls.of('page', [rare, null, 20, false]),
    calls.of('count', [{ ...rare, queueId: PLAIN, state: 'ready' }, 1000]),
  ];
}

for (const analyzed of ANALYZED) {
  it(`claims and pages by name read few rows behind other names (analyzed ${analyzed})`, async (harness) => {
    const store = await harness.open();
    const job = { queue: 'grouped', name: 'other', payload: '{}' };
    for (const queue of ['plain', 'grouped']) await store.enqueue([{ ...job, queue, name: 'rare' }]);
    const fill = async () => {
      for (const name of ['other', 'own']) {
        for (const fields of [{ queue: 'plain' }, {}, { group: 'A' }])
          await store.enqueue(Array(BACKLOG).fill({ ...job, name, ...fields }));
      }
      await store.enqueue(Array.from({ length: BACKLOG }, (_, index) => ({ ...job, group: `${index}` })));
      await store.sweepNow();
    };
    await expectBoundedPlans(harness, {
      analyzed,
      tables: ['ready', 'job', 'lane'],
      fill,
      calls: callsIn(harness.schema),
      rowsMax: 60,
    });
  });
}

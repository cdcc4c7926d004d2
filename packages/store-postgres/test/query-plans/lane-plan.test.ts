import { type Call, Calls } from '../../src/execution/calls.js';
import { databaseTests } from '../harness/test-database.js';
import { ANALYZED, expectBoundedPlans } from './bounded-plans.js';

const BACKLOG = 2000;
const GROUPS = 500;
const ROWS_MAX = 30;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const ERROR = { class: 'Error', message: 'refused' };
const QUEUE_ID = 1;

const it = databaseTests({ sweepMs: 60_000 });

/** The statements of a claim that finds group B and the jobs without a group behind the backlog of group A. */
function callsIn(schema: string): Call[] {
  const calls = new Calls(schema);
  const named = ['A', 'B'].map((group_key) => ({ queue: 'mail', group_key }));
  const groups = named.map((group) => ({ ...group, members: 'liveAndDead' as const }));
  const lanes = ['B', null].map((group_key) => ({ queue_id: QUEUE_ID, group_key, number: null, count: 5 }));
  return [
    { statement: calls.statements.claim, values: [[QUEUE_ID], ['other'], 10, 1000, 'one', -1, 0, 0] },
    calls.of('queueHeads', [[QUEUE_ID], ['other']]),
    calls.of('laneState', [['mail'], ['mail'], 1000, 10]),
    calls.of('openLanes', [[{ queue_id: QUEUE_ID, priority: 0, turn: GROUPS / 2, count: 10 }]]),
    calls.of('limitFacts', [{ leases: named, groups, scopeKeys: ['queue/mail'], entryKeys: ['group/4/mail/B'] }]),
    calls.of('lockLaneJobs', [[...lanes, { ...lanes[0]!, number: BACKLOG }], ['other']]),
    calls.of('saveLimits', [{ emptyLanes: [{ queue_id: QUEUE_ID, group_key: 'none' }] }]),
  ];
}

for (const analyzed of ANALYZED) {
  it(`a limited claim reads few rows behind a backlog (analyzed ${analyzed})`, async (harness) => {
    const store = await harness.open();
    const enqueue = (count: number, fields: (index: number) => object) =>
      store.enqueue(Array.from({ length: count }, (_, index) => ({ ...JOB, ...fields(index) })));
    const addDeadJobs = async (count: number) => {
      await enqueue(count, () => ({ name: 'fail', group: 'A' }));
      const leases = await store.claim({
        queues: ['mail'],
        names: ['fail'],
        limit: count,
        leaseMs: 60_000,
        worker: 'one',
      });
      // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
      await store.fail(leases.map(({ id, token }) => ({ id, token, error: ERROR, then: 'dead' })));
    };
    await addDeadJobs(1);
    await enqueue(1, () => ({ group: 'A' }));
    await store.sweepNow();
    const fill = async () => {
      await addDeadJobs(2 * ROWS_MAX);
      await enqueue(BACKLOG, () => ({ group: 'A' }));
      await enqueue(GROUPS, (index) => ({ group: String(index) }));
      await store.sweepNow();
      await store.enqueue([
        { ...JOB, group: 'A' },
        { ...JOB, name: 'other', group: 'B' },
        { ...JOB, name: 'other' },
      ]);
    };
    const tables = ['ready', 'ended', 'lane', 'wakeup'];
    await expectBoundedPlans(harness, { analyzed, tables, fill, calls: callsIn(harness.schema), rowsMax: ROWS_MAX });
  });
}

import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import { type Call, Calls } from '../../src/execution/calls.js';
import { PLANNER } from '../../src/options.js';
import { databaseTests } from '../harness/test-database.js';
import { mostRows, planOf } from './plan-rows.js';

const BACKLOG = 2000;
const GROUPS = 500;
const ROWS_MAX = 30;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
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

for (const statistics of ['missing', 'stale', 'fresh']) {
  it(`a limited claim reads few rows behind a backlog, with ${statistics} statistics`, async (harness) => {
    const store = await harness.open();
    const client = new pg.Client({ connectionString: harness.url });
    await client.connect();
    onTestFinished(() => client.end());
    await client.query(PLANNER);
    const analyze = () =>
      client.query(`analyze ${['ready', 'lane', 'wakeup'].map((table) => `${harness.schema}.${table}`)}`);
    await store.enqueue([{ ...JOB, group: 'A' }]);
    await store.sweepNow();
    if (statistics === 'stale') await analyze();
    const calls = callsIn(harness.schema);
    // The plans are cached while the tables are almost empty, as on a connection of a new application.
    for (const [index, call] of calls.entries()) {
      await client.query(`prepare call${index} as ${call.statement.text}`);
      await planOf(client, `call${index}`, call);
    }
    await store.enqueue(Array.from({ length: BACKLOG }, () => ({ ...JOB, group: 'A' })));
    await store.enqueue(Array.from({ length: GROUPS }, (_, index) => ({ ...JOB, group: String(index) })));
    await store.sweepNow();
    await store.enqueue([
      { ...JOB, group: 'A' },
      { ...JOB, name: 'other', group: 'B' },
      { ...JOB, name: 'other' },
    ]);
    if (statistics === 'fresh') await analyze();
    for (const [index, call] of calls.entries()) {
      const plan = await planOf(client, `call${index}`, call);
      expect.soft(mostRows(plan), call.statement.text).toBeLessThanOrEqual(ROWS_MAX);
    }
  });
}

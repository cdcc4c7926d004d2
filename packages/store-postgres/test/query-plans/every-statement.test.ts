import {
  addUnrelatedRows,
  expectRetainedJobsNotRead,
  makeEveryCall,
  UNRELATED_ROWS,
  WORKLOAD_RETENTION,
} from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import { pgTransaction } from '../../src/index.js';
import { openPostgresView } from '../../src/internal.js';
import { PLANNER } from '../../src/options.js';
import { STILL_OPEN } from '../../src/sql/fragments.js';
import { storeStatements } from '../../src/statements/index.js';
import { privateServerTests } from '../harness/test-database.js';
import { mostRows } from './plan-rows.js';

const it = privateServerTests({ retention: WORKLOAD_RETENTION });

/** Sends the plan of each statement to the client, including those inside functions. */
const EXPLAIN = `load 'auto_explain'; ${[
  'min_duration = 0',
  'analyze = on',
  'timing = off',
  'nested_statements = on',
  'format = json',
  'level = notice',
]
  .map((setting) => `set auto_explain.log_${setting};`)
  .join(' ')}`;

/** The tables of which a statement may read more than its own rows. */
const READS_MORE = {
  // Deadlines have no index, so that an extension touches none. There are only as many leases as running handlers.
  look: ['lease'],
  pollIdle: ['lease'],
  overdueLeases: ['lease'],
  leases: ['lease'],
  busyWorkers: ['lease'],
  // These summarize up to 10,000 jobs.
  queues: ['ready'],
  countOfAllQueues: ['ready', 'scheduled', 'lease', 'ended'],
};

/** Scanning a table of a few pages is cheap and right, so this makes the test's tables count as large ones. */
const LARGE_TABLES = 'set seq_page_cost = 50; set jit = off';

function* nodesOf(plan) {
  yield plan;
  for (const child of plan.Plans ?? []) yield* nodesOf(child);
}

async function prepareTables(harness, analyzed) {
  const store = await harness.open();
  const tables = await harness.query('select tablename from pg_tables where schemaname = $1', [harness.schema]);
  const names = tables.map(({ tablename }) => `${harness.schema}.${tablename}`);
  await addUnrelatedRows(store);
  // Drained tables must keep their pages, so none is truncated.
  if (analyzed === 'drained') await harness.empty(Number.POSITIVE_INFINITY);
  await harness.query(`vacuum (analyze, truncate false) ${names}`);
  const filler = analyzed === 'drained' ? await harness.open() : store;
  if (analyzed === 'drained') await addUnrelatedRows(filler);
  await filler.close();
}

/** A pool that reports the plan of each statement. */
function explainingPool(connectionString, settings, report) {
  const pool = new pg.Pool({ connectionString });
  onTestFinished(() => pool.end());
  pool.on('connect', (client) => {
    client.on('notice', ({ message }) => {
      const { 'Query Text': text, Plan: plan } = JSON.parse(message.slice(message.indexOf('{')));
      report(text, plan);
    });
    // A store that is closing can end a new connection.
    client.query(EXPLAIN + settings).catch(() => {});
  });
  return pool;
}

/** Runs the workload, and returns the plans of its statements with their names. */
async function plansOf(harness, settings) {
  const texts = Object.entries(storeStatements(harness.schema)).map(([name, { text }]) => [
    name,
    text.split(STILL_OPEN),
  ]);
  const nameOf = (text) =>
    texts.find(([, parts]) =>
      parts.length === 1 ? parts[0] === text : parts.every((part) => text.includes(part)),
    )?.[0];
  const plans = [];
  const pool = explainingPool(harness.url, settings, (text, plan) => {
    const name = nameOf(text) ?? (/^select count.*queue_id not in/s.test(text) ? 'countOfAllQueues' : text);
    plans.push({ name, plan });
  });
  const begin = async () => {
    const client = await pool.connect();
    await client.query('begin');
    return { transaction: pgTransaction(client), commit: () => client.query('commit').finally(() => client.release()) };
  };
  const open = (options = {}) =>
    harness.open({ ...options, connectionString: undefined, connectionsMax: undefined, pool });
  const store = await open();
  await makeEveryCall(store, { begin });
  await store.close();
  // Cleanup runs in a store's first sweep, and after that only if the workload happens to be slow.
  const next = await open({ pollMs: 10, sweepMs: 10 });
  next.onEntriesChanged('idle', () => {});
  void next.claim({ queues: ['idle'], limit: 1, leaseMs: 1000, waitMs: 60_000, worker: 'idle' });
  await expect.poll(() => plans.filter(({ name }) => name === 'pollIdle').length).toBeGreaterThan(10);
  await next.sweepNow();
  await next.close();
  await (await openPostgresView({ pool, schema: harness.schema }, { because: 'A test.' })).close();
  return plans;
}

for (const analyzed of ['full', 'drained']) {
  it(`no statement reads unrelated rows, with the statistics of ${analyzed} tables`, async (harness) => {
    await prepareTables(harness, analyzed);
    const unused = new Set(Object.keys(storeStatements(harness.schema)));
    const excessive = new Set();
    // A provided pool, a connection pooler and an application's transaction have the server's planner settings.
    for (const [planner, settings] of Object.entries({ own: PLANNER, default: LARGE_TABLES })) {
      for (const { name, plan } of await plansOf(harness, settings)) {
        unused.delete(name);
        for (const node of nodesOf(plan)) {
          const table = node['Relation Name'];
          if (!table || table.startsWith('pg_') || READS_MORE[name]?.includes(table)) continue;
          if (mostRows({ ...node, Plans: [] }) < UNRELATED_ROWS / 2) continue;
          excessive.add(`${name} reads ${node['Index Name'] ?? table} with the ${planner} settings`);
        }
      }
    }
    expect.soft([...excessive]).toEqual([]);
    expect([...unused], 'statements that makeEveryCall must be extended to run').toEqual([]);
  }, 120_000);
}

it('a sweep reads no retained jobs, and a list none of other queues', async (harness) => {
  await (await harness.open({ saveRetention: false })).close();
  let total = 0;
  const pool = explainingPool(harness.url, PLANNER, (_, plan) => {
    for (const node of nodesOf(plan))
      if (['ended', 'job'].includes(node['Relation Name'])) total += mostRows({ ...node, Plans: [] });
  });
  const open = (options) => harness.open({ ...options, connectionString: undefined, connectionsMax: undefined, pool });
  await expectRetainedJobsNotRead(open, () => total);
}, 120_000);

// This needs the private server too, because creating a schema discards the cached plans of all connections.
it('the statements of an enqueue in a transaction are planned only once', async (harness) => {
  const store = await harness.open();
  const job = { queue: 'mail', name: 'send', payload: '{}', delayMs: 60_000 };
  await store.enqueue([job]);
  const client = new pg.Client({ connectionString: harness.url });
  await client.connect();
  onTestFinished(() => client.end());
  const plans = [];
  client.on('notice', ({ message, where }) => message === 'plan:' && plans.push(where));
  await client.query('begin; set debug_print_plan = on; set client_min_messages = log; set log_min_messages = fatal');
  for (const round of ['first', 'second']) {
    plans.length = 0;
    for (const [index, rule] of [undefined, {}, { onConflict: 'debounce' }, { until: 'deleted' }].entries()) {
      const key = `${round} ${index}`;
      const jobs = [{ ...job, dedupe: rule && { key, ...rule } }];
      await store.enqueue(jobs, { transaction: pgTransaction(client), requestId: key });
    }
    expect(plans.some((where) => where?.includes('enqueue_with_options'))).toBe(round === 'first');
  }
  await client.query('rollback');
});

import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import { pgTransaction } from '../../src/index.js';
import { ENQUEUE_ROUTES } from '../harness/enqueue-routes.js';
import { databaseTests } from '../harness/test-database.js';
import { useVirtualTime } from '../harness/virtual-time.js';

const it = databaseTests({ pollMs: 60_000, sweepMs: 60_000, session: false });
const seed = chooseSeed();

const START_MS = 1_900_000_000_000;
const CALLS = 150;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const TABLES = 'job ready scheduled key_holder key_window key_check request wakeup ledger event'.split(' ');

const DEDUPES = [
  {},
  { forMs: 700 },
  { onConflict: 'replace' },
  { onConflict: 'runOnceMore', forMs: 1 },
  { onConflict: 'debounce' },
  { onConflict: 'debounce', delayMsMax: 300 },
  { until: 'deleted' },
  { windowMs: 700 },
];
const OPTIONS = [
  { payload: '"é\\ \0\u0001"' },
  { payload: Uint8Array.of(0, 92, 255) },
  { payload: new Uint8Array() },
  { priority: 3, maxAttempts: null },
  { backoff: { kind: 'fixed', baseMs: 7, maxMs: 9, jitter: 'none' } },
  { backoff: { kind: 'named', name: 'webhook' } },
  { group: 'A', cost: 2 },
  { headers: { text: "'\0" }, timeoutMs: 9 },
  { expiresInMs: 600_000 },
  { levels: 0 },
  { meta: { retryForMs: 5000, later: "'\0" } },
];

function randomJob(random) {
  const start = random.pick([{}, { delayMs: 500 }, { runAtMs: 1 }, { runAtMs: START_MS + random.below(30_000) }]);
  const dedupe = random.chance(0.7) && { dedupe: { key: `\0${random.below(30)}`, ...random.pick(DEDUPES) } };
  return Object.assign({ ...JOB, ...start, ...dedupe }, ...OPTIONS.filter(() => random.chance(0.3)));
}

async function connect({ url }) {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  onTestFinished(() => client.end());
  return client;
}

/** Makes the same calls on every route, and rolls them back. */
async function runCalls(store, client, schema) {
  const random = new SeededRandom(seed);
  const results = [];
  let functionCalls = 0;
  const run = (text, values) => {
    if (text.includes('enqueue_with_options')) functionCalls++;
    return pgTransaction(client).run(text, values);
  };
  await client.query(`begin; set local search_path = ${schema}; select setval('job_number', 1290)`);
  for (let call = 0; call < CALLS; call++) {
    await client.query('update virtual_clock set at_ms = at_ms + $1', [random.below(200)]);
    if (random.chance(0.1)) await client.query('update listening set until_ms = $1', [START_MS * random.below(3)]);
    // This stands for the end of all jobs, which frees their keys or opens their windows.
    if (random.chance(0.1)) {
      await client.query(`with ended as (delete from key_holder returning *)
        insert into key_window (queue_id, key, number, until_ms) select queue_id, key, number, until_ms from ended
        where until_ms > 0 on conflict do nothing`);
    }
    const jobs = [randomJob(random)];
    const options = { transaction: { run }, ...(random.chance(0.5) && { requestId: `${random.below(CALLS)}` }) };
    for (let times = random.between(1, 2); times > 0; times--) {
      results.push(await store.enqueue(jobs, options).catch(({ code }) => code));
    }
  }
  const rows = {};
  for (const table of TABLES) {
    const columns = `to_jsonb(t) - 'changed_in'${['wakeup', 'key_check', 'event'].includes(table) ? " - 'id'" : ''}`;
    rows[table] = (await client.query(`select ${columns} as row from ${table} t order by 1`)).rows;
  }
  await client.query('rollback');
  return { functionCalls, results, rows };
}

it(`the function stores the same rows as the general statements (HOLDFAST_SEED=${seed})`, async (harness) => {
  await useVirtualTime(harness, START_MS);
  const client = await connect(harness);
  const stores = [];
  for (const open of Object.values(ENQUEUE_ROUTES)) stores.push(await open(harness));
  for (const store of stores) await store.enqueue([JOB]);
  for (const store of stores) await store.sweepNow();
  const actual = await runCalls(stores[0], client, harness.schema);
  const expected = await runCalls(stores[1], client, harness.schema);
  expect([actual.functionCalls > CALLS / 2, expected.functionCalls]).toEqual([true, 0]);
  expect(actual.rows.job.length).toBeGreaterThan(CALLS / 4);
  expect(actual.results).toEqual(expected.results);
  expect(actual.rows).toEqual(expected.rows);
});

import process from 'node:process';
import { EvenRandom, TWIN_RETENTION, TwinLife, type TwinSubject } from '@holdfast/store-tests';
import { chooseSeed, type VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { migrateMysqlStore } from '../src/index.js';
import { SqlText } from '../src/sql/sql-text.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from './harness/test-database.js';

/** HOLDFAST_SEED replays the first life of a run; HOLDFAST_RUNS makes more of them. */
const seed = chooseSeed();
const LIVES = Number(process.env.HOLDFAST_RUNS ?? 2);
const STEPS = 40;

const database = await findTestDatabase();

it(`the store on MySQL and MariaDB and the store in memory answer alike (seed ${seed}, ${LIVES} lives)`, {
  timeout: 60_000 * LIVES,
}, async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  for (let life = 0; life < LIVES; life++) await live(database.url, seed + life);
});

async function live(url: string, seedOfLife: number): Promise<void> {
  // The sweeps are made by hand.
  const harness = new MysqlHarness(url, { retention: TWIN_RETENTION, session: false, sweepMs: 60_000, pollMs: 60_000 });
  const twins = await TwinLife.begin((clock) => openOn(clock, harness), seedOfLife);
  try {
    for (let step = 0; step < STEPS; step++) await twins.step();
  } catch (error) {
    expect.fail(`seed ${seedOfLife}, after\n${twins.steps.join('\n')}\n${String(error)}`);
  } finally {
    await harness.close();
  }
}

/** The time is what a table says, and chance is even. */
async function openOn(clock: VirtualClock, harness: MysqlHarness): Promise<TwinSubject> {
  const { schema } = harness;
  await migrateMysqlStore({ connectionString: harness.url, schema });
  await harness.query(`create table ${schema}.virtual_clock (at_ms bigint not null)`);
  await harness.query(`insert into ${schema}.virtual_clock values (${clock.now()})`);
  const now = new SqlText('(select v.at_ms from hf.virtual_clock v)');
  const setTime = (nowMs: number) => harness.query(`update ${schema}.virtual_clock set at_ms = ?`, [nowMs]);
  const store = await harness.open({}, { now, random: new EvenRandom(2) });
  return { name: 'The store on MySQL and MariaDB', store, setTime };
}

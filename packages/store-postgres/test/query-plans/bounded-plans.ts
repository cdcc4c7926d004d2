import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import type { Call } from '../../src/execution/calls.js';
import { PLANNER } from '../../src/options.js';
import { boundValues } from '../../src/sql/bound-values.js';
import type { PostgresHarness } from '../harness/test-database.js';
import { mostRows, type PlanNode } from './plan-rows.js';

/** When the tables were last analyzed. Drained tables have few rows in many pages. */
export const ANALYZED = ['never', 'when almost empty', 'when drained', 'when full'] as const;

interface PlanCheck {
  readonly analyzed: (typeof ANALYZED)[number];
  readonly tables: readonly string[];
  /** Adds many rows to the tables. */
  readonly fill: () => Promise<void>;
  readonly calls: readonly Call[];
  readonly rowsMax: number;
}

/** Runs a prepared statement with the values of a call, and returns its plan. */
async function planOf(client: pg.Client, name: string, { values }: Call): Promise<PlanNode> {
  const literals = boundValues(values).map((value) => (value === null ? 'null' : client.escapeLiteral(String(value))));
  const { rows } = await client.query<{ 'QUERY PLAN': { Plan: PlanNode }[] }>(
    `explain (analyze, format json) execute ${name}(${literals.join(', ')})`,
  );
  return rows[0]!['QUERY PLAN'][0]!.Plan;
}

/**
 * Checks that the calls read few rows of full tables, with plans from before the tables were filled and with new plans.
 * A connection can run either, because PostgreSQL discards cached plans when any session creates a schema, for example.
 */
export async function expectBoundedPlans(harness: PostgresHarness, check: PlanCheck): Promise<void> {
  const { analyzed, fill, calls, rowsMax } = check;
  const tables = check.tables.map((table) => `${harness.schema}.${table}`);
  const client = new pg.Client({ connectionString: harness.url });
  await client.connect();
  onTestFinished(() => client.end());
  await client.query(PLANNER);
  if (analyzed === 'when drained') {
    await fill();
    for (const table of tables) {
      await client.query(`delete from ${table} where ctid not in (select ctid from ${table} order by ctid limit 3)`);
    }
  }
  if (analyzed === 'when almost empty' || analyzed === 'when drained') await client.query(`analyze ${tables}`);
  for (const [index, call] of calls.entries()) {
    await client.query(`prepare call${index} as ${call.statement.text}`);
    await planOf(client, `call${index}`, call);
  }
  await fill();
  if (analyzed === 'when full') await client.query(`analyze ${tables}`);
  for (const plans of ['cached', 'new']) {
    if (plans === 'new') await client.query('discard plans');
    for (const [index, call] of calls.entries()) {
      const plan = await planOf(client, `call${index}`, call);
      const message = `${plans} plan of ${call.statement.text}\n${JSON.stringify(plan)}`;
      expect.soft(mostRows(plan), message).toBeLessThanOrEqual(rowsMax);
    }
  }
}

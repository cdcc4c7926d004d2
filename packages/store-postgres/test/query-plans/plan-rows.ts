import type pg from 'pg';
import { boundValues } from '../../src/encoding/bound-values.js';
import type { Call } from '../../src/execution/calls.js';

export interface PlanNode {
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Rows Removed by Filter'?: number;
  readonly Plans?: readonly PlanNode[];
}

/** The largest number of rows that any plan node examined. */
export function mostRows({ Plans = [], ...node }: PlanNode): number {
  const own = (node['Actual Rows'] + (node['Rows Removed by Filter'] ?? 0)) * node['Actual Loops'];
  return Math.max(own, ...Plans.map(mostRows));
}

/** Runs a prepared statement with the values of a call, and returns its plan. */
export async function planOf(client: pg.Client, name: string, { values }: Call): Promise<PlanNode> {
  const literals = boundValues(values).map((value) => (value === null ? 'null' : client.escapeLiteral(String(value))));
  const { rows } = await client.query<{ 'QUERY PLAN': { Plan: PlanNode }[] }>(
    `explain (analyze, format json) execute ${name}(${literals.join(', ')})`,
  );
  return rows[0]!['QUERY PLAN'][0]!.Plan;
}

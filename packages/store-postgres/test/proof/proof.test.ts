import { type Fault, faultsOf, prove } from '@holdfast/store-tests';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';
import { proofHarness } from './proof-harness.js';

const database = await findTestDatabase();
const seed = chooseSeed();

for (const fault of ['none', 'kill', 'terminate'] satisfies Fault[]) {
  it(`200 jobs and 3 processes, faults: ${fault} (seed ${seed})`, { timeout: 120_000 }, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harness = new PostgresHarness(database.url, { retention: { completed: { count: 1000 } } });
    const plan = { jobs: 200, workers: 3, fault, seed };
    try {
      const figures = await prove(proofHarness(harness), plan);
      expect(faultsOf(plan, figures), JSON.stringify(figures)).toEqual([]);
    } finally {
      await harness.close();
    }
  });
}

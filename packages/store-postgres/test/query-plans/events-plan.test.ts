import { expect } from 'vitest';
import { storeStatements } from '../../src/statements/index.js';
import { databaseTests } from '../harness/test-database.js';

const it = databaseTests();

it('looks up seen events in a hash table, however many there are', async (harness) => {
  await harness.open();
  const { transaction } = await harness.begin();
  await transaction.run(
    `set local work_mem = 64; prepare events as ${storeStatements(harness.schema).events.text}`,
    [],
  );
  const seen = Array.from({ length: 10_000 }, (_, id) => id).join(',');
  for (const mode of ['force_generic_plan', 'force_custom_plan']) {
    await transaction.run(`set local plan_cache_mode = ${mode}`, []);
    const plan = await transaction.run(`explain execute events(0, '{${seen}}', 100)`, []);
    expect(JSON.stringify(plan)).toContain('hashed SubPlan');
  }
});

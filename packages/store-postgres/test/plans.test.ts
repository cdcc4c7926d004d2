import { InvalidArgumentError } from '@holdfast/contract';
import { exercisePlans } from '@holdfast/store-tests/suites';
import { expect } from 'vitest';
import { databaseTests } from './harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const BY = { actor: 'olga' };
const ALL = { state: 'ready' } as const;

const databaseTest = databaseTests();

exercisePlans(databaseTest);

databaseTest("a store copied to another server keeps its jobs and rejects the original's plans", async (harness) => {
  const first = await harness.open();
  const ids = (await first.enqueue([JOB, JOB])).map(({ id }) => id);
  const { asOf } = await first.plan({ all: ALL });
  await first.close();
  // Simulate a dump from a server with much higher transaction ids.
  await harness.query(
    `update ${harness.schema}.meta set cluster = '1'; update ${harness.schema}.ready set changed_in = '9000000000000'`,
  );
  const copied = await harness.open();
  const all = { ...ALL, name: JOB.name };
  const plan = await copied.plan({ all });
  expect(plan).toMatchObject({ matched: { value: 2, relation: 'exact' }, samples: ids.toReversed() });
  expect(await copied.cancel({ all, asOf: plan.asOf, limit: 1 }, BY)).toMatchObject({ matched: 1, done: 1 });
  // A token with another server's prefix is rejected.
  const elsewhere = asOf.replace(/^([^.]+)/, '$1x');
  await expect(copied.cancel({ all, asOf: elsewhere, limit: 1 }, BY)).rejects.toThrow(InvalidArgumentError);
});

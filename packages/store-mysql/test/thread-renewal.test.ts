import { exerciseThreadRenewal } from '@holdfast/store-tests/leases';
import { describe } from 'vitest';
import { databaseTests } from './harness/test-database.js';
import { workerOpening } from './harness/worker-opening.js';

const databaseTest = databaseTests();

describe.concurrent('while the event loop is blocked', () => {
  exerciseThreadRenewal({
    databaseTest,
    opening: ({ schema }, connectionString) => workerOpening({ connectionString, schema }),
    usualPort: 3306,
  });
});

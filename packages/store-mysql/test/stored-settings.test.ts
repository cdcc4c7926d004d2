import { exerciseStoredSettings } from '@holdfast/store-tests/suites';
import { mysqlStore } from '../src/index.js';
import { databaseTests } from './harness/test-database.js';

const databaseTest = databaseTests();

exerciseStoredSettings((name, run) =>
  databaseTest(name, ({ url, schema }) =>
    run((options) => mysqlStore({ connectionString: url, schema, sweepMs: 100, ...options })),
  ),
);

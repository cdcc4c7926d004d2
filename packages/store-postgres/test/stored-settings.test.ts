import { exerciseStoredSettings } from '@holdfast/store-tests/suites';
import { postgresStore } from '../src/index.js';
import { databaseTests } from './harness/test-database.js';

const databaseTest = databaseTests();

exerciseStoredSettings((name, run) =>
  databaseTest(name, ({ url, schema }) =>
    run((options) => postgresStore({ connectionString: url, schema, sweepMs: 100, ...options })),
  ),
);

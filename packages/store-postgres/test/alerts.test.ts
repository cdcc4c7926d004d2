import { checkAlertsAcrossApplications } from '@holdfast/store-tests/suites';
import { postgresStore } from '../src/index.js';
import { databaseTests } from './harness/test-database.js';

const databaseTest = databaseTests();

databaseTest('applications that share a store send an alert once, also after a restart', ({ url, schema }) =>
  checkAlertsAcrossApplications(() => postgresStore({ connectionString: url, schema })),
);

import { checkAlertsAcrossApplications } from '@holdfast/store-tests/suites';
import { mysqlStore } from '../src/index.js';
import { databaseTests } from './harness/test-database.js';

const databaseTest = databaseTests();

databaseTest('applications that share a store send an alert once, also after a restart', ({ url, schema }) =>
  checkAlertsAcrossApplications(() => mysqlStore({ connectionString: url, schema })),
);

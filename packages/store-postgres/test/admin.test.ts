import { exerciseDashboard } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseDashboard(databaseTests(), 'postgres');

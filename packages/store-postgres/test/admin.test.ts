import { exerciseDashboard } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from './harness/test-database.js';

exerciseDashboard(reusedSchemaTests(), 'postgres');

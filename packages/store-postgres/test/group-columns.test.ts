import { exerciseGroupColumns } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from './harness/test-database.js';

exerciseGroupColumns(reusedSchemaTests());

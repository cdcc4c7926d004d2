import { exerciseLongClaimLists } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from './harness/test-database.js';

exerciseLongClaimLists(reusedSchemaTests());

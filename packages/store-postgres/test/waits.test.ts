import { exerciseWaits } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from './harness/test-database.js';

exerciseWaits(reusedSchemaTests());

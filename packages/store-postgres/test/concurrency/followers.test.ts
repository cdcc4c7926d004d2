import { exerciseFollowers } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from '../harness/test-database.js';

exerciseFollowers(reusedSchemaTests());

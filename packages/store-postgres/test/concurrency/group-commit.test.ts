import { exerciseGroupCommit } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from '../harness/test-database.js';

exerciseGroupCommit(reusedSchemaTests(), 5432);

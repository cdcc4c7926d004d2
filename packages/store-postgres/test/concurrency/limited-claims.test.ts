import { exerciseLimitedClaims } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from '../harness/test-database.js';

exerciseLimitedClaims(reusedSchemaTests(), { notifies: true, port: 5432 });

import { exerciseManyProcesses } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from '../harness/test-database.js';

exerciseManyProcesses(reusedSchemaTests(), { notifies: true });

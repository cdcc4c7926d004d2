import { exerciseManyProcesses } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseManyProcesses(databaseTests(), { notifies: false });

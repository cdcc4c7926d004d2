import { exerciseManyProcesses } from '@holdfast/store-tests/suites';
import { rigTests } from '../harness/test-database.js';

exerciseManyProcesses(rigTests(), { tells: true });

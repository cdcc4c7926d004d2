import { exerciseManyProcesses } from '@holdfast/store-tests/suites';
import { rigTests } from './test-database.js';

exerciseManyProcesses(rigTests(), { tells: false });

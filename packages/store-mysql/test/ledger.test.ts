import { exerciseFolding } from '@holdfast/store-tests/suites';
import { rigTests } from './harness/test-database.js';

exerciseFolding(rigTests());

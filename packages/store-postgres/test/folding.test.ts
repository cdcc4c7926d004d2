import { exerciseFolding } from '@holdfast/store-tests/suites';
import { rigTests } from './test-database.js';

exerciseFolding(rigTests());

import { exerciseNestModule } from '@holdfast/store-tests/suites';
import { rigTests } from './harness/test-database.js';

exerciseNestModule(rigTests(), 3306);

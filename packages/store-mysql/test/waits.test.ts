import { exerciseWaits } from '@holdfast/store-tests/suites';
import { rigTests } from './harness/test-database.js';

exerciseWaits(rigTests());

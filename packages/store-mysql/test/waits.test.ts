import { exerciseWaits } from '@holdfast/store-tests/suites';
import { rigTests } from './test-database.js';

exerciseWaits(rigTests());

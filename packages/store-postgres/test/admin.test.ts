import { exerciseDashboard } from '@holdfast/store-tests/suites';
import { rigTests } from './harness/test-database.js';

exerciseDashboard(rigTests(), 'postgres');

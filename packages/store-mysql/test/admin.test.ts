import { exerciseDashboard } from '@holdfast/store-tests/suites';
import { rigTests } from './test-database.js';

exerciseDashboard(rigTests(), 'mysql');

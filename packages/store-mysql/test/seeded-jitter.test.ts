import { checkSeededJitter } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

const it = databaseTests();

it('the seed determines the jitter', async (harness) => checkSeededJitter(await harness.open()));

it('the jitter does not depend on earlier tests', async (harness) => checkSeededJitter(await harness.open()));

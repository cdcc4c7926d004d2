import { checkSeededJitter } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from './harness/test-database.js';

const it = reusedSchemaTests();

it('the seed determines the jitter', async (harness) => checkSeededJitter(await harness.open()));

it('the jitter does not depend on earlier tests', async (harness) => checkSeededJitter(await harness.open()));

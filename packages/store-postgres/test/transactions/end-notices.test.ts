import { exerciseEndNotices } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from '../harness/test-database.js';

exerciseEndNotices(reusedSchemaTests());

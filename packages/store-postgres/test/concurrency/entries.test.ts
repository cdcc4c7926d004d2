import { exerciseEntries } from '@holdfast/store-tests/suites';
import { reusedSchemaTests } from '../harness/test-database.js';

exerciseEntries(reusedSchemaTests(), {
  notifies: true,
  port: 5432,
  roundTrips: { twoListings: 1, creation: 3, decision: 2 },
});

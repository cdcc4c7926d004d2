import { exerciseEntries } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseEntries(databaseTests(), {
  notifies: true,
  port: 5432,
  roundTrips: { twoListings: 1, creation: 3, decision: 2 },
});

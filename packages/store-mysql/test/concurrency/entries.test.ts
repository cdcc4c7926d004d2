import { exerciseEntries } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

// MariaDB commits in one round trip less than MySQL, which must restore its idle timeout.
exerciseEntries(databaseTests(), {
  notifies: false,
  port: 3306,
  roundTrips: { twoListings: 2, creation: 4, decision: 4 },
});

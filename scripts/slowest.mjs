// node scripts/slowest.mjs [count]: lists the slowest files and tests of the last run.
import { existsSync, readFileSync } from 'node:fs';
import { formatSlowest } from '../tools/test-run/summary.mjs';
import { LAST_RUN_FILE } from '../tools/test-run/test-results.mjs';
import { overQuickBudget } from './test-suites.mjs';

const count = Number(process.argv[2] ?? 20);
if (!Number.isInteger(count) || count < 1) {
  console.error(`The count must be a positive integer, but is "${process.argv[2]}".`);
  process.exit(2);
}
if (!existsSync(LAST_RUN_FILE)) {
  console.error('No test run is recorded. Run npm test or another suite first.');
  process.exit(1);
}
console.log(formatSlowest(JSON.parse(readFileSync(LAST_RUN_FILE, 'utf8')), count, overQuickBudget));

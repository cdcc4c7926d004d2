// Runs a test suite or individual steps, and prints a summary whose last line counts the tests.
//   node scripts/test.mjs quick                               npm test
//   node scripts/test.mjs long                                npm run test:long
//   node scripts/test.mjs release                             npm run test:release
//   node scripts/test.mjs install build servers unit          these steps
//   node scripts/test.mjs unit packages/core -t 'torn tail'   one step, with arguments for its runner
import { chooseSteps, runSteps } from '../tools/test-run/plan.mjs';
import { setup as chooseSeed } from '../tools/test-run/setup/test-seed.mjs';
import { failures, formatSummary } from '../tools/test-run/summary.mjs';
import { TestServers } from '../tools/test-run/test-servers.mjs';
import { testSteps } from './test-steps.mjs';
import { SUITES } from './test-suites.mjs';

const servers = new TestServers();
const [first = '', ...rest] = process.argv.slice(2);
const suite = first === 'quick' || first === 'long' || first === 'release' ? first : undefined;
const known = testSteps({ servers, testArguments: [] }).map(({ name }) => name);
const { names, testArguments } = chooseSteps(
  [...(suite === undefined ? [first] : SUITES[suite].steps), ...rest],
  known,
);
if (names.length === 0) {
  console.error(`Unknown suite or step "${first}". Use quick, long, release, or some of: ${known.join(', ')}.`);
  process.exit(2);
}

// All steps of a suite share one seed, so that it repeats the whole run.
if (suite !== undefined) chooseSeed();
const steps = testSteps({ servers, testArguments, ...(suite && { suite }) }).filter(({ name }) => names.includes(name));
const results = await runSteps(steps, Date.now).finally(() => servers.close());
process.exitCode = failures(results).length === 0 ? 0 : 1;
console.log(formatSummary(results, suite && SUITES[suite].fileCpuSeconds));

// Runs a test suite or individual steps, and prints a summary.
//   node scripts/test.mjs quick                               npm test; the other suites are long and release
//   node scripts/test.mjs long unit steps                     one step of a suite, on the files that match
//   node scripts/test.mjs install build servers unit          these steps, with all of their tests and output
//   node scripts/test.mjs unit packages/core -t 'torn tail'   one step, with arguments for its runner
import { mkdirSync, writeFileSync } from 'node:fs';
import { runSteps } from '../tools/test-run/plan.mjs';
import { chooseSeed, setup as printSeed } from '../tools/test-run/setup/test-seed.mjs';
import { failures, formatSummary } from '../tools/test-run/summary.mjs';
import { LAST_RUN_FILE, RESULTS_FOLDER } from '../tools/test-run/test-results.mjs';
import { TestServers } from '../tools/test-run/test-servers.mjs';
import { parseCommandLine, repeatCommand } from './test-command-line.mjs';
import { testSteps } from './test-steps.mjs';

const servers = new TestServers();
const known = testSteps({ servers, testArguments: [] }).map(({ name }) => name);
const request = parseCommandLine(process.argv.slice(2), known);
if ('error' in request) {
  console.error(request.error);
  process.exit(2);
}

// All steps share one seed, so that it repeats the whole run. Outside a suite, Vitest prints it.
if (request.suite === undefined) chooseSeed();
else printSeed();

// The running commands receive these signals too, and get the time to clean up.
const interruption = new AbortController();
for (const name of ['SIGINT', 'SIGTERM']) process.once(name, () => interruption.abort(name));

mkdirSync(RESULTS_FOLDER, { recursive: true });
const { signal } = interruption;
const steps = testSteps({ servers, signal, ...request }).filter(({ name }) => request.names.includes(name));
const results = await runSteps(steps, Date.now).finally(() => servers.close());
if (signal.aborted) {
  console.error(`\nThe run was interrupted by ${signal.reason}.`);
  process.exit(signal.reason === 'SIGINT' ? 130 : 143);
}
if (results.some(({ tests }) => tests !== undefined)) writeFileSync(LAST_RUN_FILE, JSON.stringify(results));
process.exitCode = failures(results).length === 0 ? 0 : 1;
console.log(formatSummary(results, (result) => repeatCommand(request, result, process.env)));

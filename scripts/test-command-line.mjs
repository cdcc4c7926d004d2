// Reads the command line of test.mjs, and writes the one that repeats a failure.
import { chooseSteps } from '../tools/test-run/plan.mjs';
import { isFailure } from '../tools/test-run/test-results.mjs';
import { FILTERED_STEPS, SETUP_STEPS, SUITES } from './test-suites.mjs';

/**
 * @typedef {object} TestRequest
 * @property {import('./test-suites.mjs').Suite} [suite]
 * @property {readonly string[]} names The steps to run.
 * @property {readonly string[]} testArguments
 */

/** If more files fail, the command repeats their whole step. */
const MAX_NAMED_FILES = 5;
/** The variables that choose a test's cases. Database URLs are left out, because they can contain passwords. */
const CASE_VARIABLES = [
  'HOLDFAST_SEED',
  'HOLDFAST_RUNS',
  'HOLDFAST_STATES',
  'HOLDFAST_MUTANT',
  'HOLDFAST_TEST_FULL',
  'HOLDFAST_BROWSER_STORE',
];

/**
 * @param {readonly string[]} words
 * @param {readonly string[]} known The names of all steps.
 * @returns {TestRequest | { error: string }}
 */
export function parseCommandLine(words, known) {
  const [first = '', ...rest] = words;
  if (known.includes(first)) return chooseSteps(words, known);
  if (first !== 'quick' && first !== 'long' && first !== 'release') {
    return { error: `Unknown suite or step "${first}". Use quick, long, release, or some of: ${known.join(', ')}.` };
  }
  const { steps } = SUITES[first];
  if (rest.length === 0) return { suite: first, names: steps, testArguments: [] };
  const { names, testArguments } = chooseSteps(rest, known);
  const chosen = names.length === 0 ? ['unit'] : names;
  // An argument that no step would use is most likely a misspelt step.
  const unused = chosen.some((name) => FILTERED_STEPS.includes(name)) ? undefined : testArguments[0];
  const missing = chosen.find((name) => !steps.includes(name)) ?? unused;
  if (missing !== undefined) {
    return { error: `The ${first} suite has no step "${missing}". Use some of: ${steps.join(', ')}.` };
  }
  return { suite: first, names: withSetup(chosen, steps), testArguments };
}

/**
 * The shell command that runs a step's failed files again, with the same settings.
 *
 * @param {TestRequest} request
 * @param {import('../tools/test-run/plan.mjs').StepResult} result
 * @param {Readonly<Record<string, string | undefined>>} env
 * @returns {string}
 */
export function repeatCommand({ suite, names, testArguments }, { name, tests }, env) {
  const files = [...new Set(tests?.filter(isFailure).map(({ file }) => file))];
  const canNameFiles = files.length > 0 && files.length <= MAX_NAMED_FILES && files.every((file) => file !== undefined);
  const isFiltered = FILTERED_STEPS.includes(name);
  const variables = isFiltered ? CASE_VARIABLES : [];
  const filters = canNameFiles ? files : testArguments;
  return [
    ...variables.flatMap((variable) => (env[variable] ? `${variable}=${quoted(env[variable])}` : [])),
    ...(suite === undefined
      ? ['node scripts/test.mjs', ...withSetup([name], names)]
      : [suiteCommand(suite, env), name]),
    ...(isFiltered ? filters.map(quoted) : []),
  ].join(' ');
}

/**
 * .ci/run sets HOLDFAST_TEST_COMMAND, because a test that needs one of its programs would be skipped under npm.
 *
 * @param {import('./test-suites.mjs').Suite} suite
 * @param {Readonly<Record<string, string | undefined>>} env
 */
function suiteCommand(suite, env) {
  if (env.HOLDFAST_TEST_COMMAND) return `${env.HOLDFAST_TEST_COMMAND} ${suite}`;
  return suite === 'quick' ? 'npm test --' : `npm run test:${suite} --`;
}

/**
 * @param {readonly string[]} chosen
 * @param {readonly string[]} steps
 */
function withSetup(chosen, steps) {
  return steps.filter((name) => SETUP_STEPS.includes(name) || chosen.includes(name));
}

/** @param {string} word */
function quoted(word) {
  return /^[\w./:=@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

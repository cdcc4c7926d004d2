// Runs the steps of a test run in dependency order.

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {readonly string[]} needs Steps that must pass first.
 * @property {readonly string[]} [after] Steps that must finish first, whether or not they pass.
 * @property {boolean} [inBackground] Whether later steps can start while this one is running.
 * @property {(context: StepContext) => Promise<StepOutcome>} run
 *
 * @typedef {object} StepContext
 * @property {boolean} inBackground Whether other steps are running, and printing, at the same time.
 *
 * @typedef {object} StepOutcome
 * @property {boolean} passed
 * @property {string} [note] Shown in the summary table.
 * @property {string} [output] What the step's commands printed, if it failed and this has not been shown yet.
 * @property {import('./test-results.mjs').TestResult[]} [tests]
 * @property {import('./test-results.mjs').FileTime[]} [files]
 *
 * @typedef {object} StepResult
 * @property {string} name
 * @property {'passed' | 'failed' | 'not run'} status
 * @property {number} seconds
 * @property {string} [note]
 * @property {string} [output]
 * @property {import('./test-results.mjs').TestResult[]} [tests]
 * @property {import('./test-results.mjs').FileTime[]} [files]
 */

/**
 * Runs the steps in order. A failure skips only the steps that need the failed one, so that a single run reports every
 * problem.
 *
 * @param {readonly Step[]} steps
 * @param {() => number} nowMs
 * @returns {Promise<StepResult[]>} In the order of the steps.
 */
export async function runSteps(steps, nowMs) {
  /** @type {Map<string, Promise<StepResult>>} */
  const started = new Map();
  for (const step of steps) {
    const inBackground = step.inBackground === true && step !== steps.at(-1);
    const result = finish(step, { inBackground }, started, nowMs);
    started.set(step.name, result);
    if (!inBackground) await result;
  }
  return Promise.all(started.values());
}

/**
 * @param {Step} step
 * @param {StepContext} context
 * @param {ReadonlyMap<string, Promise<StepResult>>} started
 * @param {() => number} nowMs
 * @returns {Promise<StepResult>}
 */
async function finish(step, context, started, nowMs) {
  const needed = await Promise.all(step.needs.map((name) => started.get(name)));
  const blocker = needed.find((result) => result !== undefined && result.status !== 'passed');
  if (blocker !== undefined) {
    const cause = blocker.status === 'failed' ? `${blocker.name} failed` : (blocker.note ?? blocker.name);
    return { name: step.name, status: 'not run', seconds: 0, note: cause };
  }
  await Promise.all((step.after ?? []).map((name) => started.get(name)));
  const startMs = nowMs();
  const { passed, ...outcome } = await runStep(step, context);
  const seconds = (nowMs() - startMs) / 1000;
  return { name: step.name, status: passed ? 'passed' : 'failed', seconds, ...outcome };
}

/**
 * @param {Step} step
 * @param {StepContext} context
 * @returns {Promise<StepOutcome>}
 */
async function runStep(step, context) {
  try {
    return await step.run(context);
  } catch (error) {
    return { passed: false, note: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Splits a command line into step names and arguments for the test runners.
 *
 * @param {readonly string[]} words
 * @param {readonly string[]} known
 */
export function chooseSteps(words, known) {
  const firstArgument = words.findIndex((word) => !known.includes(word));
  const names = firstArgument === -1 ? words : words.slice(0, firstArgument);
  return { names, testArguments: words.slice(names.length) };
}

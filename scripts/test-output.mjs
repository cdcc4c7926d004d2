// Decides what the commands of a test step print.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { PROGRESS_PREFIX, RESULTS_FOLDER } from '../tools/test-run/test-results.mjs';
import { readCommand, runCommand } from './command.mjs';

/**
 * @typedef {import('../tools/test-run/plan.mjs').Step} Step
 * @typedef {import('../tools/test-run/plan.mjs').StepOutcome} StepOutcome
 * @typedef {import('./command.mjs').Execute} Execute
 * @typedef {Omit<Step, 'run'> & { run: (execute: Execute) => Promise<StepOutcome> }} CommandStep
 */

/**
 * Prints all output. That of a background step is buffered until each command ends, so that steps do not interleave.
 *
 * @param {CommandStep} step
 * @returns {Step}
 */
export function withFullOutput(step) {
  return { ...step, run: ({ inBackground }) => step.run(inBackground ? runBuffered : runCommand) };
}

/**
 * Prints only progress. The output goes to a log file as it arrives, and into the outcome if the step fails.
 *
 * @param {CommandStep} step
 * @param {string} suite
 * @returns {Step}
 */
export function withProgressOnly(step, suite) {
  const log = join(RESULTS_FOLDER, `${suite}-${step.name}.log`);
  let isStarted = false;
  /** @param {string} line */
  const onLine = (line) => {
    if (line.startsWith(PROGRESS_PREFIX)) printProgress(step.name, line.slice(PROGRESS_PREFIX.length));
    else appendFileSync(log, `${stripVTControlCharacters(line)}\n`);
  };
  /** @type {Execute} */
  const execute = async (command) => {
    if (!isStarted) {
      isStarted = true;
      writeFileSync(log, '');
      printProgress(step.name, 'started');
    }
    return (await readCommand(command, onLine)).code;
  };
  const run = async () => {
    const outcome = await step.run(execute);
    if (!isStarted) return outcome;
    printProgress(step.name, outcome.passed ? 'passed' : 'failed');
    return outcome.passed ? outcome : { ...outcome, output: readFileSync(log, 'utf8') };
  };
  return { ...step, run };
}

/** @type {Execute} */
async function runBuffered(command) {
  const { code, output } = await readCommand(command);
  process.stdout.write(output);
  return code;
}

/**
 * @param {string} step
 * @param {string} text
 */
function printProgress(step, text) {
  console.log(`${process.uptime().toFixed().padStart(4)} s  ${step}: ${text}`);
}

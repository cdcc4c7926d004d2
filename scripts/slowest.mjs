// node scripts/slowest.mjs [count]: lists the slowest tests of the last run.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fromPlaywright, slowest } from '../tools/test-run/test-results.mjs';
import { root } from './command.mjs';

/**
 * @param {string} step
 * @returns {import('../tools/test-run/test-results.mjs').TestResult[]} None where it has not run.
 */
function resultsOf(step) {
  const file = join(root, '.test-results', `${step}.json`);
  if (!existsSync(file)) return [];
  const report = JSON.parse(readFileSync(file, 'utf8'));
  return (step === 'browser' ? fromPlaywright(report) : report).tests;
}

const tests = ['unit', 'simulation', 'mutants', 'crash', 'browser'].flatMap(resultsOf);
console.log(slowest(tests, Number(process.argv[2] ?? 40)).join('\n'));

// Fails a test during which Holdfast emits a process warning. A test that expects one intercepts it, either with a
// logger of its own or by mocking `process.emitWarning`.
//
// Only `npm test` and the step `slow-unit` set the variable. Other tests kill processes and overload servers, so their
// warnings depend on timing.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, beforeEach } from 'vitest';

/** No test causes these warnings, which depend on the settings of the machine's database servers. */
const SERVER_SETTINGS = /^The database .* (has \w+ = off|is a node of a Galera cluster)/i;

/** @type {string[]} */
const unexpected = [];

/**
 * Holdfast also emits the errors of listeners and hooks, under their own names. Node and libraries emit warnings with
 * names such as `DeprecationWarning`.
 *
 * @param {Error} warning
 */
function record({ name, message }) {
  if (SERVER_SETTINGS.test(message)) return;
  if (name === 'HoldfastWarning' || !name.endsWith('Warning')) unexpected.push(`${name}: ${message}`);
}

async function check() {
  // Node delivers a warning on the next tick.
  await nextTurn();
  if (unexpected.length > 0) throw new Error(`Unexpected warnings: ${unexpected.splice(0).join(' | ')}`);
}

/** Applies to the tests of the current file. */
export function failOnWarnings() {
  process.on('warning', record);
  // These callbacks run in reverse order, so the check follows the test's own cleanup.
  beforeEach(({ onTestFinished }) => onTestFinished(check));
  // The worker runs this file again for its next test file.
  afterAll(() => check().finally(() => process.off('warning', record)));
}

if (process.env.HOLDFAST_TEST_WARNINGS === 'fail') failOnWarnings();

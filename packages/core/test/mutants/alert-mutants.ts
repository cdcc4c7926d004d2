import type { Mutant } from './mutant.js';

const OPERATOR = 'packages/core/src/operator';
const TESTS = `${OPERATOR}/alerts/alerts.test.ts`;

export const ALERT_MUTANTS: readonly Mutant[] = [
  {
    name: 'silence-covers-all-queues',
    mistake: 'Silencing one queue silences all.',
    file: `${OPERATOR}/alerts/silences.ts`,
    text: 'scopes.includes(silence.key)',
    replacement: "scopes.includes(silence.key) || silence.key.startsWith('queue:')",
    caughtBy: { file: TESTS, title: 'silences only the named queue' },
  },
  {
    name: 'silence-never-ends',
    mistake: 'A silence outlasts its duration.',
    file: `${OPERATOR}/alerts/apply-observation.ts`,
    text: 'state.silences = state.silences.filter(({ untilMs }) => untilMs > nowMs);',
    replacement: '',
    caughtBy: { file: TESTS, title: 'silences only the named queue' },
  },
  {
    name: 'stalled-coordinator-never-fires',
    mistake: 'No alert reports that flows have stopped advancing.',
    file: `${OPERATOR}/warnings/rules.ts`,
    text: 'notice.atMs > oldAtMsOf(facts)',
    replacement: 'notice.atMs > 0',
    caughtBy: { file: TESTS, title: 'fires when no process has advanced a flow' },
  },
  {
    name: 'alert-dropped-after-failure',
    mistake: 'A message is dropped when its delivery fails.',
    file: `${OPERATOR}/alerts/alert-sender.ts`,
    text: 'outgoing.error = error;',
    replacement: 'delete state.outgoing;',
    caughtBy: { file: TESTS, title: 'retries a message unchanged and in order' },
  },
  {
    name: 'alert-cleared-by-flood',
    mistake: 'An alert clears because others push it off the list.',
    file: `${OPERATOR}/alerts/apply-observation.ts`,
    text: ' || unrecovered?.includes(key)',
    replacement: '',
    caughtBy: { file: 'packages/core/test/alerts/stalls.test.ts', title: 'do not clear a death that larger groups' },
  },
  {
    name: 'frozen-store-not-reported',
    mistake: 'No alert reports a store that has stopped responding.',
    file: `${OPERATOR}/alerts/alert-monitor.ts`,
    text: 'this.#uncheckedProbes++;',
    replacement: '',
    caughtBy: { file: TESTS, title: 'reports a frozen store' },
  },
];

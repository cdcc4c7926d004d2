import type { Mutant } from './mutant.js';

const TESTS = 'packages/core/src/log-store/engine/entries/notices.test.ts';

export const NOTICE_MUTANTS: readonly Mutant[] = [
  {
    name: 'notice-in-its-own-frame',
    mistake: 'A crash can keep the end of a job without its notice.',
    file: 'packages/core/src/log-store/engine/entries/notices.ts',
    text: 'for (const { tag, event } of this.#prepared) {',
    replacement: 'commits.write(); for (const { tag, event } of this.#prepared) {',
    caughtBy: { file: TESTS, title: 'keeps an end together with its notice if it is killed at any write' },
  },
  {
    name: 'notice-read-before-durable',
    mistake: 'A read shows a notice that a crash can still undo.',
    file: 'packages/core/src/log-store/engine/entries/entries.ts',
    text: ' && notices.areDurable',
    replacement: '',
    caughtBy: { file: TESTS, title: 'does not delay the ack, and is read only when it is durable' },
  },
];

import type { Mutant } from './mutant.js';

const ENTRIES = 'packages/core/src/log-store/engine/entries/entries.ts';
const TESTS = 'packages/core/src/log-store/engine/entries/entries.test.ts';
const SIMULATION = { file: 'packages/core/test/sim/simulation.test.ts', title: 'keeps every invariant in' };

export const ENTRY_MUTANTS: readonly Mutant[] = [
  {
    name: 'entry-read-before-durable',
    mistake: 'A read or conflict shows a commit that a crash can still undo.',
    file: ENTRIES,
    text: 'this.#undurableCommits === 0',
    replacement: 'this.#undurableCommits >= 0',
    caughtBy: { file: TESTS, title: 'delays the reads and conflicts that have seen it' },
  },
  {
    name: 'commit-split-across-frames',
    mistake: 'The jobs of a commit get a frame of their own, so a crash can keep them without its entries.',
    file: ENTRIES,
    text: 'let nextId = firstId;',
    replacement: 'commits.write(); let nextId = firstId;',
    caughtBy: SIMULATION,
  },
  {
    name: 'entry-versions-start-again',
    mistake: 'Entry versions repeat after a restart.',
    file: 'packages/core/src/log-store/engine/engine-parts.ts',
    text: 'versions: new Tokens(log.epoch)',
    replacement: 'versions: new Tokens(1)',
    caughtBy: {
      file: TESTS,
      title: 'never repeats a version, even if no record of it remains or a backup is restored',
    },
  },
  {
    name: 'entries-not-rewritten',
    mistake: 'Compaction deletes a segment with its live entries.',
    file: 'packages/core/src/log-store/engine/compaction/metadata-records.ts',
    text: 'yield* rewriteEntries(parts, segmentNumber);',
    replacement: 'void rewriteEntries;',
    caughtBy: { file: TESTS, title: 'keeps entries unchanged, and deleted ones deleted' },
  },
  {
    name: 'feature-bit-dropped',
    mistake: 'The segment that an open creates does not inherit the feature bits.',
    file: 'packages/core/src/log-store/log/recovery/recovery.ts',
    text: '(before ?? tail?.header)?.incompatibleFeatures ?? 0',
    replacement: '0',
    caughtBy: { file: TESTS, title: 'is inherited by later segments, opens and backups' },
  },
];

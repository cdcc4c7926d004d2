import type { CatchingTest, Mutant } from './mutant.js';

const SOURCE = 'packages/core/src/log-store/backup';
const TESTS = 'packages/core/test/log-store/backup/virtual-time.test.ts';
const SIMULATION: CatchingTest = {
  file: 'packages/core/test/log-store/backup/simulation.test.ts',
  title: 'restores every point of the last three days, and prunes the rest',
};

export const BACKUP_MUTANTS: readonly Mutant[] = [
  {
    name: 'backup-prunes-needed-data',
    mistake: 'Pruning deletes data that a retained restore point needs.',
    file: `${SOURCE}/pruning.ts`,
    text: '[oldest, head]',
    replacement: '[head]',
    caughtBy: SIMULATION,
  },
  {
    name: 'backup-prunes-newer-data',
    mistake: 'Pruning deletes data that only points after the oldest need.',
    file: `${SOURCE}/pruning.ts`,
    text: 'timeOfObject(name) <= oldest.atMs && ',
    replacement: 'timeOfObject(name) <= head.atMs && ',
    caughtBy: SIMULATION,
  },
  {
    name: 'backup-prunes-oldest-point',
    mistake: 'Pruning deletes the state at the start of the retention period.',
    file: `${SOURCE}/pruning.ts`,
    text: 'name < first',
    replacement: 'name <= first',
    caughtBy: SIMULATION,
  },
  {
    name: 'backup-keeps-expired-data',
    mistake: 'Pruning deletes points, but never their data.',
    file: `${SOURCE}/pruning.ts`,
    text: '!used.has(name)',
    replacement: 'false',
    caughtBy: SIMULATION,
  },
  {
    name: 'backup-keeps-four-minutes',
    mistake: 'The default retention is 4 minutes.',
    file: `${SOURCE}/backup-options.ts`,
    text: '3 * 86_400_000',
    replacement: '4 * 60_000',
    caughtBy: SIMULATION,
  },
  {
    name: 'backup-keeps-four-days',
    mistake: 'The default retention is 4 days.',
    file: `${SOURCE}/backup-options.ts`,
    text: '3 * 86_400_000',
    replacement: '4 * 86_400_000',
    caughtBy: SIMULATION,
  },
  {
    name: 'backup-trusts-failed-upload',
    mistake: 'A failed upload counts as stored.',
    file: `${SOURCE}/copier.ts`,
    text: 'await this.#parts.archive.saveExtent(name, bytes);',
    replacement: 'this.#uploaded.set(range, name); await this.#parts.archive.saveExtent(name, bytes);',
    caughtBy: { file: TESTS, title: 'uploads an extent again after its upload failed' },
  },
  {
    name: 'backup-saves-points-rarely',
    mistake: 'Restore points are ten minutes apart.',
    file: `${SOURCE}/copier.ts`,
    text: 'HEARTBEATS_PER_POINT = 2',
    replacement: 'HEARTBEATS_PER_POINT = 20',
    caughtBy: SIMULATION,
  },
  {
    name: 'backup-head-id-not-synced',
    mistake: 'After a power failure, a directory does not know its own head.',
    file: `${SOURCE}/local-state.ts`,
    text: "lines.join('')), true)",
    replacement: "lines.join('')), false)",
    caughtBy: { file: TESTS, title: 'continues its backup after a power failure' },
  },
  {
    name: 'backup-restore-marker-returns',
    mistake: 'After a power failure, a directory counts as newly restored again.',
    file: `${SOURCE}/local-state.ts`,
    text: 'remove(this.#restored);',
    replacement: 'remove(this.#restored); return;',
    caughtBy: { file: TESTS, title: 'does not take a directory for newly restored after a power failure' },
  },
];

import type { CatchingTest, Mutant } from './mutant.js';

const LOG_STORE = 'packages/core/src/log-store';

function conformance(group: string, title: string): CatchingTest {
  const definedIn = `packages/testing/src/conformance/groups/facts/${group}.ts`;
  return { file: 'packages/core/test/conformance/log-store.test.ts', title, definedIn };
}

export const FACTS_MUTANTS: readonly Mutant[] = [
  {
    name: 'move-forgets-run-meta',
    mistake: "Compaction forgets a job's runMeta.",
    file: `${LOG_STORE}/engine/compaction/job-mover.ts`,
    text: 'runMeta: this.#table.runMetas.at(slot)',
    replacement: 'runMeta: undefined',
    caughtBy: { file: 'packages/core/test/sim/simulation.test.ts', title: 'keeps every invariant in' },
  },
  {
    name: 'redrive-keeps-run-meta',
    mistake: 'A redriven job keeps the runMeta of its earlier attempts.',
    file: `${LOG_STORE}/state/jobs/job-table.ts`,
    text: 'columns.setAttempts(slot, 0);\n    this.runMetas.clear(slot);',
    replacement: 'columns.setAttempts(slot, 0);',
    caughtBy: conformance('run-meta', 'stays with a dead job until a redrive, and is not copied to a clone'),
  },
  {
    name: 'clone-keeps-schedule-id',
    mistake: "The clone of a tick keeps its schedule's id, and so gets the tick's idempotency key.",
    file: `${LOG_STORE}/engine/actions/clones.ts`,
    text: 'metaOfClone(original)',
    replacement: 'original',
    caughtBy: conformance('job-meta', 'are copied to a clone, without the expiry and the id of the schedule'),
  },
];

import type { Mutant } from './mutant.js';

const WORKER = 'packages/core/src/worker';
const TESTS = `${WORKER}/chunks/chunks.test.ts`;

export const CHUNK_MUTANTS: readonly Mutant[] = [
  {
    name: 'group-hold-returns-other-groups',
    mistake: "A group's hold returns the waiting jobs of other groups.",
    file: `${WORKER}/worker.ts`,
    text: '(leased.queue === queue && (group === undefined || leased.group === group))',
    replacement: 'leased.queue === queue',
    caughtBy: { file: TESTS, title: 'of a group does not delay the waiting jobs of other groups' },
  },
  {
    name: 'limiter-hold-misses-other-groups',
    mistake: "Waiting jobs of other groups start during a limiter's hold.",
    file: `${WORKER}/worker.ts`,
    text: 'limiter !== undefined || ',
    replacement: '',
    caughtBy: { file: TESTS, title: 'of a limiter stops the waiting jobs of all groups' },
  },
  {
    name: 'returned-chunk-keeps-slot',
    mistake: 'A chunk whose jobs were returned keeps its slot.',
    file: `${WORKER}/worker.ts`,
    text: '.then(() => this.#slots.end(run))',
    replacement: '',
    caughtBy: { file: TESTS, title: 'frees the slot of a chunk that it empties' },
  },
  {
    name: 'waiting-chunk-not-renewed',
    mistake: 'Leases are not renewed while a chunk fills.',
    file: `${WORKER}/chunks/waiting-chunk.ts`,
    text: 'this.#parts.leases.watch();',
    replacement: '',
    caughtBy: { file: TESTS, title: 'keeps its leases while it waits' },
  },
  {
    name: 'chunk-completes-omitted-job',
    mistake: 'A job that was left out of the call is completed.',
    file: `${WORKER}/chunks/chunk-call.ts`,
    text: 'if (!results.has(job)) throw run.aborted;',
    replacement: '',
    caughtBy: { file: TESTS, title: 'include a failure for a job that times out before the handler is called' },
  },
  {
    name: 'chunk-results-in-claim-order',
    mistake: 'A handler that sorts its jobs gives them the wrong outcomes.',
    file: `${WORKER}/chunks/chunk-call.ts`,
    text: 'const jobs = context.jobsInOrder();',
    replacement: 'const jobs = joined;',
    caughtBy: { file: TESTS, title: 'are separate for each job: a sorted array' },
  },
  {
    name: 'chunk-aborted-by-one-job',
    mistake: 'One cancelled job aborts its whole chunk.',
    file: `${WORKER}/chunks/chunk-context.ts`,
    text: 'this.#runs.every(',
    replacement: 'this.#runs.some(',
    caughtBy: { file: TESTS, title: 'aborts the signal of a running chunk only if it is the last one' },
  },
  {
    name: 'one-attempt-alone',
    mistake: 'A bad job leaves the others in its chunk only one attempt.',
    file: `${WORKER}/claiming/lanes.ts`,
    text: 'attemptsLeft <= LAST_ATTEMPTS_ALONE',
    replacement: 'false',
    caughtBy: { file: TESTS, title: 'dies alone' },
  },
];

import process from 'node:process';
import { chooseSeed, memoryStore } from '@holdfast/testing';
import { describe, it } from 'vitest';
import type { Subject, SubjectEnvironment } from '../../src/differential/compare-stores.js';
import { runLimitedWorkload } from '../../src/limits/random-workload.js';
import { openCompactingSubject } from '../log-subject.js';

const seed = chooseSeed();
const runs = Number(process.env.HOLDFAST_RUNS ?? 10);

describe(`a random workload never exceeds the limits (HOLDFAST_SEED=${seed}, ${runs} runs)`, {
  timeout: 300_000,
}, () => {
  it('on the memory store', () => runLimitedWorkload({ seed, runs, open: openMemorySubject }));

  it('on the log store, with compaction', () =>
    runLimitedWorkload({ seed, runs, open: (environment) => openCompactingSubject(environment, { bytes: 0 }) }));
});

async function openMemorySubject({ clock, random, retention }: SubjectEnvironment): Promise<Subject> {
  const store = memoryStore({ clock, random, retention });
  return {
    store,
    async restart(how) {
      store.restart(how === 'closed' ? how : 'killed');
      return store;
    },
    close: () => store.close(),
  };
}

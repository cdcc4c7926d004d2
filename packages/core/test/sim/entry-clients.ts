import type { EntryPage } from '@holdfast/contract';
import type { SeededRandom } from '@holdfast/testing';
import type { CommitOutcome } from '../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../src/log-store/engine/enqueue/engine-jobs.js';
import { formatId, formatToken } from '../../src/log-store/identity.js';
import { COMMIT_QUEUE, NAMESPACES } from './checks/entry-ledger.js';
import type { SimProcess } from './sim-process.js';

const BACKOFF = { kind: 'fixed', baseMs: 30, maxMs: 30, jitter: 'none' } as const;
const SHAPE = { queue: COMMIT_QUEUE, name: 'tick', priority: 0, maxAttempts: null, backoff: BACKOFF, levels: 0 };
/** The later keys are written rarely, so compaction has to move them. The first one has conflicts. */
const KEYS = ['a', 'a', 'a', 'a', 'b', 'b', 'c', 'd', 'e'];

/** Simulated clients that read and commit entries, as `EntryLedger` describes. */
export class EntryClients {
  readonly #random: SeededRandom;
  readonly #payload: () => string;

  constructor(random: SeededRandom, payload: () => string) {
    this.#random = random;
    this.#payload = payload;
  }

  call(process: SimProcess): void {
    const random = this.#random;
    const key = random.pick(KEYS);
    if (random.chance(0.3)) this.#read(process, key);
    else this.#commit(process, key, random.chance(0.25) ? null : this.#payload());
  }

  #read(process: SimProcess, key: string): void {
    const done = process.callback<EntryPage>(({ entries }) => process.ledger.entries.read(key, entries[0]));
    process.engine.entries({ namespace: NAMESPACES[0], keys: [key] }, false, done);
  }

  #commit(process: SimProcess, key: string, value: string | null): void {
    const { engine } = process;
    const { entries } = process.ledger;
    const known = entries.get(key);
    const commit = { key, value, ifVersion: known?.version ?? null };
    entries.begin(commit);
    const done = process.callback<CommitOutcome>(
      (result) => {
        if (result.outcome === 'conflict') return entries.conflicted(commit);
        const ids = { version: formatToken(result.firstVersion), jobIds: [formatId(engine.storeTag, result.firstId)] };
        entries.confirmed(commit, value === null ? undefined : { value, ...ids });
      },
      ({ outcome }) => {
        if (outcome === 'rejected') entries.rejected(commit);
      },
    );
    const due = value === null ? {} : { dueAtMs: this.#random.below(1000) };
    const writes = [
      { namespace: NAMESPACES[0], ...commit, jobCount: value === null ? 0 : 1 },
      { namespace: NAMESPACES[1], key, value, ...due, jobCount: 0 },
    ];
    const jobs = value === null ? undefined : inColumns([{ shape: SHAPE, payload: '{}' }]);
    const cancel = { ids: known?.jobIds ?? [], by: { actor: 'olga' } };
    engine.commit({ writes, jobs, cancel, essential: this.#random.chance(0.5) }, done);
  }
}

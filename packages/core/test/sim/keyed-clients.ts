import type { ActionOutcome, SettleResult } from '@holdfast/contract';
import type { SeededRandom } from '@holdfast/testing';
import type { CheckedDedupe, ClaimedJob, EnqueueResult, JobAction } from '../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../src/log-store/engine/enqueue/engine-jobs.js';
import { formatId } from '../../src/log-store/identity.js';
import { OUTCOME, OUTCOMES } from '../../src/log-store/state/records/enqueue-result.js';
import { KEYED_QUEUE } from './checks/key-ledger.js';
import type { SimProcess } from './sim-process.js';

const BACKOFF = { kind: 'fixed', baseMs: 30, maxMs: 30, jitter: 'none' } as const;
const SHAPE = { queue: KEYED_QUEUE, name: 'sync', maxAttempts: null, backoff: BACKOFF };
const ERROR = { class: 'Error', message: 'not now' };
const NOTE = { progress: undefined, lines: [], droppedLines: 0, runMeta: { recoveredAttempt: 1 } };
const WINDOW_MS = 365 * 24 * 3_600_000;
const ACTIONS: readonly JobAction[] = [
  { kind: 'cancel' },
  { kind: 'remove' },
  { kind: 'runNow' },
  { kind: 'reprioritise', priority: 1 },
];

/**
 * Simulated producers, consumers and an operator for deduplicated jobs. There are few keys, so most enqueues conflict.
 */
export class KeyedClients {
  readonly #random: SeededRandom;
  readonly #payload: () => string;
  #leases: { readonly id: number; readonly token: number }[] = [];

  constructor(random: SeededRandom, payload: () => string) {
    this.#random = random;
    this.#payload = payload;
  }

  processEnded(): void {
    this.#leases = [];
  }

  call(process: SimProcess): void {
    const random = this.#random;
    const which = random.below(12);
    const ids = [...process.ledger.keys.holders.keys()];
    if (which < 5 || ids.length === 0) this.#enqueue(process);
    else if (which < 6) this.#act(process, random.pick(ids), random.pick(ACTIONS));
    else if (which < 8 || this.#leases.length === 0)
      this.#claim(process, 1 + random.below(3), random.pick([0, 0, 500]));
    else this.#settle(process, random.pick(['ack', 'ack', 'ack', 'backoff', 'release', 'dead'] as const));
  }

  /** Runs one round of draining. Returns the IDs of the jobs that were unfinished before it. */
  drainRound(process: SimProcess): number[] {
    const left: number[] = [];
    for (const id of process.ledger.keys.holders.keys()) {
      const state = process.readJob(id)?.state;
      if (state === 'scheduled') this.#act(process, id, { kind: 'runNow' });
      if (state === 'scheduled' || state === 'ready' || state === 'leased') left.push(id);
    }
    while (this.#leases.length > 0) this.#settle(process, 'ack');
    if (left.length > 0) this.#claim(process, left.length, 0);
    return left;
  }

  #enqueue(process: SimProcess): void {
    const random = this.#random;
    const { keys } = process.ledger;
    const specs = Array.from({ length: random.pick([1, 1, 3]) }, () => keys.requested(this.#dedupe(), this.#payload()));
    const jobs = specs.map(({ key, onConflict, forMs, payload }) => ({
      shape: { ...SHAPE, priority: random.below(2), levels: random.below(256) },
      extras: random.chance(0.3) ? { meta: { sqsDeduplicationId: key } } : undefined,
      payload,
      delayMs: random.chance(0.2) ? random.below(1000) : 0,
      dedupe: { key, onConflict, forMs },
    }));
    const done = process.callback<EnqueueResult>(
      ({ firstId, each }) => {
        for (const [index, spec] of specs.entries()) {
          keys.confirmed(
            spec,
            each?.ids[index] ?? firstId + index,
            OUTCOMES[each?.outcomes[index] ?? OUTCOME.created]!,
          );
        }
      },
      ({ outcome }) => {
        if (outcome === 'rejected') for (const spec of specs) keys.close(spec);
      },
    );
    process.engine.enqueue(inColumns(jobs), done);
  }

  #dedupe(): CheckedDedupe {
    const random = this.#random;
    if (random.chance(0.2)) return { key: `window ${random.below(3)}`, onConflict: 'keep', forMs: WINDOW_MS };
    const onConflict = random.pick(['keep', 'replace', 'replace', 'runOnceMore'] as const);
    return { key: `key ${random.below(3)}`, onConflict, forMs: 0 };
  }

  #claim(process: SimProcess, limit: number, waitMs: number): void {
    const done = process.callback<readonly ClaimedJob[]>((jobs) => {
      for (const { id, token, payload } of jobs) {
        process.ledger.keys.delivered(id, String(payload));
        this.#leases.push({ id, token });
      }
    });
    const leaseMs = this.#random.pick([400, 30_000]);
    process.engine.claim({ queues: [KEYED_QUEUE], names: undefined, limit, leaseMs, waitMs, worker: 'keyed' }, done);
  }

  #settle(process: SimProcess, ending: 'ack' | 'release' | 'backoff' | 'dead'): void {
    const { engine, ledger } = process;
    const lease = this.#leases.splice(this.#random.below(this.#leases.length), 1)[0]!;
    // The correction of a dead job becomes a new job, whose id no result would give to the ledger.
    const how = ending === 'dead' && ledger.keys.mayHaveCorrection(lease.id) ? 'backoff' : ending;
    const confirm =
      how === 'release' || how === 'backoff'
        ? () => ledger.keys.waitsAgain(lease.id)
        : ledger.keys.endRequested(lease.id, how === 'ack' ? 'ack' : 'drop');
    const done = process.callback<readonly SettleResult[]>(([result]) => {
      if (result === 'ok') confirm();
    });
    // The comparison with a replay shows whether a later replacement clears it in both.
    if (how === 'release')
      engine.note(
        [{ ...lease, note: NOTE }],
        process.callback(() => {}),
      );
    if (how === 'ack') engine.ack([lease], done);
    else if (how === 'release') engine.release([{ ...lease, delayMs: 0 }], done);
    // biome-ignore lint/suspicious/noThenProperty: a word of the contract, never awaited
    else engine.fail([{ ...lease, error: ERROR, then: how }], done);
  }

  #act(process: SimProcess, id: number, act: JobAction): void {
    const { engine, ledger } = process;
    const confirm = act.kind === 'cancel' || act.kind === 'remove' ? ledger.keys.endRequested(id, 'drop') : undefined;
    const done = process.callback<ActionOutcome>((outcome) => {
      if (outcome.done > 0) confirm?.();
    });
    engine.act(act, { ids: [formatId(engine.storeTag, id)] }, { actor: 'olga' }, done);
  }
}

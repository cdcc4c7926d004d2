import { isDeepStrictEqual } from 'node:util';
import type { EnqueueCheck } from './enqueue-check.js';
import type { ProcessEnded, StoreCounts, StoreRow } from './history-event.js';
import type { JobHistory } from './job-history.js';
import type { Ledger } from './ledger.js';

/** By the error's class. The consumers fail jobs with the first. */
const ERROR_DETAILS: Readonly<Record<string, object>> = {
  Tortured: { origin: 'handler', code: 'ETORTURE' },
  LeaseExpired: { origin: 'leaseExpired' },
  ProcessEnded: { origin: 'processEnded' },
};

/** Checks the contents after an open against earlier results, allowing for what a crash may roll back. */
export class ReopenCheck {
  readonly #ledger: Ledger;
  readonly #enqueues: EnqueueCheck;
  #rows = new Map<string, StoreRow>();

  constructor(ledger: Ledger, enqueues: EnqueueCheck) {
    this.#ledger = ledger;
    this.#enqueues = enqueues;
  }

  /**
   * Records the end of a process or engine. Results from the last `doubtfulMs` may be lost unless they are proven
   * durable.
   */
  engineEnded({ atMs }: Pick<ProcessEnded, 'atMs'>, doubtfulMs: number): void {
    const ledger = this.#ledger;
    ledger.run++;
    const fromMs = Math.max(atMs - doubtfulMs, ledger.provenUpToMs, ledger.endedAtMs);
    ledger.endedAtMs = atMs;
    if (doubtfulMs === 0) return;
    for (const job of ledger.live) if (job.changedAtMs >= fromMs) this.#doubt(job, fromMs, atMs);
  }

  /** Widens the job's bounds, because its changes since `fromMs` may not have reached the disk. */
  #doubt(job: JobHistory, fromMs: number, endedAtMs: number): void {
    if (job.acked !== undefined && job.acked.atMs >= fromMs) job.doubtedAckMs = endedAtMs - job.acked.atMs;
    const attempts = job.deliveredAtMs.filter((atMs) => atMs >= fromMs).length;
    // If a release is rolled back, the attempt counts again.
    job.high = Math.max(job.high, job.lease?.attempt ?? 0, job.highBeforeRedrive ?? 0);
    job.low = Math.max(0, job.low - attempts);
    if (job.dead === 'yes' || job.highBeforeRedrive !== undefined) job.dead = 'maybe';
    job.notedBy = new Set(job.notedSinceOpen);
  }

  opened(): void {
    this.#rows = new Map();
  }

  row(row: StoreRow): void {
    const ledger = this.#ledger;
    if (this.#rows.has(row.id)) ledger.violated('conservation', `${row.id} is shown twice`);
    this.#rows.set(row.id, row);
    const job = this.#enqueues.meet(row.id, row.payload, row);
    if (job === undefined) return;
    job.state = row.state;
    if (row.state === 'leased') ledger.violated('fencing', `${job} is leased although its engine ended`);
    this.#checkActs(job, row);
    if (row.state === 'completed') this.#completed(job);
    else this.#notCompleted(job, row);
    this.#checkAttempts(job, row);
    job.setAttempts(row.attempts, ledger.unknownClaimsOf(job.requested.queue));
    job.deliveredAtMs = [];
    job.redriveRequested = false;
    job.highBeforeRedrive = undefined;
    job.cancelRequested = false;
    job.removeRequested = false;
  }

  #checkActs(job: JobHistory, { state }: StoreRow): void {
    const ledger = this.#ledger;
    const { ended } = job;
    if (ended?.how === 'remove') ledger.violated('actions persist', `${job} was removed and is ${state}`);
    if (ended?.how === 'cancel' && state !== 'cancelled')
      ledger.violated('actions persist', `${job} was cancelled and is ${state}`);
    if (state !== 'cancelled') return;
    if (ended === undefined && !job.cancelRequested)
      ledger.violated('actions persist', `${job} is cancelled without a request`);
    job.ended ??= { how: 'cancel', atMs: 0 };
  }

  #completed(job: JobHistory): void {
    if (!job.mayBeCompleted) this.#ledger.violated('ack is final', `${job} is completed without an ack`);
    job.doubtedAckMs = undefined;
  }

  #notCompleted(job: JobHistory, row: StoreRow): void {
    const ledger = this.#ledger;
    if (job.acked !== undefined && !ledger.rollBackAck(job)) {
      ledger.violated('ack is final', `${job} was acked with ${job.acked.token} and is ${row.state}`);
      job.acked = undefined;
    }
    // The recovered log shows that the pending acks were not applied.
    job.acksRequested.clear();
    this.#checkDead(job, row);
    this.#checkFacts(job, row);
  }

  #checkFacts(job: JobHistory, { notedBy, lastError, state, attempts }: StoreRow): void {
    this.#ledger.checkRunMeta(job, notedBy);
    job.notedBy = new Set([notedBy]);
    job.notedSinceOpen = new Set(job.notedBy);
    const { class: name = '', lastSeenAtMs: _, ...details } = { lastSeenAtMs: 0, ...lastError };
    const expected = ERROR_DETAILS[name];
    if (expected === undefined) return;
    // The error that ended a job remains its last one after a redrive.
    const hasEnded = name !== 'Tortured' && (state === 'dead' || (attempts === 0 && 'endedBy' in details));
    if (isDeepStrictEqual(details, hasEnded ? { ...expected, endedBy: 'maxAttempts' } : expected)) return;
    this.#ledger.violated('facts persist', `${job} is ${state} with the error ${JSON.stringify(lastError)}`);
  }

  #checkDead(job: JobHistory, row: StoreRow): void {
    const ledger = this.#ledger;
    if (row.state === 'dead') {
      if (row.attempts !== job.requested.maxAttempts && !job.deadRequested) {
        ledger.violated(
          'dead only at max',
          `${job} is dead after ${row.attempts} of ${job.requested.maxAttempts} attempts`,
        );
      }
      const ended = row.outcomes?.filter((outcome) => outcome !== 'running' && outcome !== 'released').length;
      if (ended !== undefined && ended !== row.attempts) {
        ledger.violated('attempts', `${job} has ${row.attempts} attempts, but its history lists ${ended}`);
      }
      job.dead = 'yes';
    } else {
      if (job.dead === 'yes' && !job.redriveRequested)
        ledger.violated('dead only at max', `${job} was dead and is ${row.state}`);
      job.dead = 'no';
      job.deadRequested = false;
    }
  }

  #checkAttempts(job: JobHistory, row: StoreRow): void {
    const high = this.#ledger.highOf(job);
    if (row.attempts < job.low || row.attempts > high) {
      this.#ledger.violated('attempts', `${job} has ${row.attempts} attempts, expected ${job.low} to ${high}`);
    }
  }

  /** Runs after the last row. */
  counts({ counts }: StoreCounts): void {
    const ledger = this.#ledger;
    for (const job of ledger.live) {
      if (job.id !== undefined && this.#rows.has(job.id)) continue;
      if (job.mustExist && !job.mayBeForgotten) {
        const invariant = job.enqueue === 'ok' ? 'no loss' : 'durable before visible';
        ledger.violated(invariant, `${job} is gone`);
        ledger.live.delete(job);
      } else if (job.mustExist) this.#forgotten(job);
    }
    this.#enqueues.resolveUnknown();
    this.#checkCounts(counts);
  }

  /** The job was removed, or completed and dropped by retention. It must never reappear. */
  #forgotten(job: JobHistory): void {
    if (job.mayBeCompleted) job.acked ??= { token: [...job.acksRequested.keys()].at(-1) ?? '', atMs: 0 };
    else job.ended ??= { how: 'remove', atMs: 0 };
    job.doubtedAckMs = undefined;
    this.#ledger.live.delete(job);
  }

  #checkCounts(counts: StoreCounts['counts']): void {
    const shown = new Map<string, number>();
    for (const { queue, state } of this.#rows.values()) add(shown, `${queue} ${due(state)}`, 1);
    const counted = new Map<string, number>();
    for (const [queue, states] of Object.entries(counts)) {
      for (const [state, count] of Object.entries(states)) if (count > 0) add(counted, `${queue} ${due(state)}`, count);
    }
    for (const place of new Set([...shown.keys(), ...counted.keys()])) {
      const [rows, count] = [shown.get(place) ?? 0, counted.get(place) ?? 0];
      if (rows !== count) this.#ledger.violated('conservation', `${place}: ${count} counted, ${rows} shown`);
    }
  }
}

/** Merges the two states, because a scheduled job may become ready between two queries. */
function due(state: string): string {
  return state === 'scheduled' || state === 'ready' ? 'scheduled or ready' : state;
}

function add(counts: Map<string, number>, place: string, count: number): void {
  counts.set(place, (counts.get(place) ?? 0) + count);
}

import type { Clock, JobStore, LeaseToken } from '@holdfast/contract';
import { describedValue, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { endsWithin } from '../../runtime/delays.js';
import type { StepStatus, StepTransactions } from '../handler/step-backend.js';
import type { Journal } from '../storage/journal.js';
import { type Lifetime, recordWrite, type StoredValue } from '../storage/step-records.js';
import { type StepAttempt, UNCOUNTED } from './step-parts.js';
import { asMisuse, type StoreCalls } from './store-calls.js';

/** Saving streamed values needs a connection, and the application's transactions may hold all of a shared pool. */
const STREAM_WAIT_MS = 1000;

/** The entry that the application's transaction commits. */
interface TransactionRecord extends Lifetime {
  readonly result?: StoredValue | undefined;
  /** See `StepRecord.streamed`. */
  readonly streamed?: number | undefined;
  /** The lease of the call. Absent in records of release 0.4.0 and earlier. */
  readonly token?: LeaseToken;
}

/** The parts of the StepRecorder that transactions use. */
interface Steps {
  idOf(name: string): string;
  /** Checks the lease and ends the step's time limits, because the transaction may commit even after a timeout. */
  beginCommit(name: string): Promise<void>;
  ensureRecorded(name: string): Promise<StepStatus>;
  complete(name: string, result: StoredValue | undefined): Promise<StepStatus>;
  /** Completes a step whose transaction another run has committed. */
  recover(name: string, result: StoredValue | undefined, streamed: number | undefined): Promise<StepStatus>;
}

/** Records the results of `transaction` steps within the application's transactions. */
export class TransactionRecords implements StepTransactions {
  readonly #store: JobStore<unknown>;
  readonly #clock: Clock;
  readonly #attempt: StepAttempt;
  readonly #journal: Journal;
  readonly #calls: StoreCalls;
  readonly #steps: Steps;

  constructor(store: JobStore, clock: Clock, attempt: StepAttempt, journal: Journal, calls: StoreCalls, steps: Steps) {
    this.#store = store;
    this.#clock = clock;
    this.#attempt = attempt;
    this.#journal = journal;
    this.#calls = calls;
    this.#steps = steps;
  }

  /** The entry outlasts the step, so that a late transaction of an earlier lease still conflicts with it. */
  async record(name: string, result: StoredValue | undefined, transaction: unknown): Promise<void> {
    await this.#steps.beginCommit(name);
    const streamed = await this.#saveStreamed(name);
    const { id: jobId, token } = this.#attempt.leased;
    const { identity, nowMs: atMs } = this.#journal;
    const record: TransactionRecord = { jobId, identity, atMs, result, streamed, token };
    const write = { ...recordWrite(stepKeys.transaction(this.#steps.idOf(name)), record), ifVersion: null };
    const { outcome } = await this.#store.commit({ writes: [write] }, { transaction }).catch((error) => {
      throw asMisuse(name, error);
    });
    if (outcome === 'conflict') throw new Error(`The step ${describedValue(name)} is already recorded. Roll back.`);
  }

  /** The step is stored before its callback runs, so that a job with a committed transaction always has a head. */
  async check(name: string): Promise<StepStatus> {
    const query = { namespace: STEPS_NAMESPACE, keys: [stepKeys.transaction(this.#steps.idOf(name))] };
    const [entry] = (await this.#calls.retrying(name, () => this.#store.entries(query))).entries;
    if (entry === undefined) return this.#steps.ensureRecorded(name);
    const { result, streamed, token }: TransactionRecord = JSON.parse(entry.value);
    if (token === this.#attempt.leased.token) return this.#steps.complete(name, result);
    const stream = this.#attempt.streamWriter;
    // A call of this run may have replaced the values of the one whose transaction has committed.
    if (stream?.hasStreamed(name)) stream.markMissing();
    const status = await this.#steps.recover(name, result, streamed);
    // Removes the values of an earlier call, if the one that has committed streamed none.
    stream?.confirm(name);
    return status;
  }

  async #saveStreamed(name: string): Promise<number | undefined> {
    const stream = this.#attempt.streamWriter;
    if (!stream?.hasStreamed(name)) return undefined;
    stream.confirm(name);
    const saving = this.#calls.retrying(name, () => stream.save(name));
    return (await endsWithin(this.#clock, STREAM_WAIT_MS, saving)) ? saving : UNCOUNTED;
  }
}

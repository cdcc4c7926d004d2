import type { HoldfastError, JobDetail } from '@holdfast/contract';
import type { Done } from '../../src/log-store/engine/engine-calls.js';
import type { LogEngine } from '../../src/log-store/engine/log-engine.js';
import type { Moment } from './checks/delivery-check.js';
import type { Ledger } from './checks/ledger.js';
import { leasesExpired, leasesExpiring } from './checks/settle-check.js';
import type { SimFileSystem } from './sim-file-system.js';
import type { SimWorld } from './sim-world.js';

/** One process with an open store. It forwards calls and checks every result against the ledger. */
export class SimProcess {
  readonly world: SimWorld;
  readonly ledger: Ledger;
  readonly files: SimFileSystem;
  readonly engine: LogEngine;
  /** Set when the engine reports that its log has failed. */
  fatal: HoldfastError | undefined;
  /** Set after a disk error that the engine must treat as fatal. */
  diskFailed = false;
  /** When the engine sent the first liveness ping that the application has not yet replied to. */
  #pingedMs: number | undefined;
  /** A hash of all results. The same seed must give the same hash. */
  transcript = 0;
  calls = 0;
  rejectedAsFull = 0;
  #pendingCalls = 0;
  #writtenSeq = 0;
  #turnEndSeq: number;
  #closing = false;

  /** @throws any error from opening the store, or ProcessEnded */
  constructor(world: SimWorld, ledger: Ledger, files: SimFileSystem) {
    this.world = world;
    this.ledger = ledger;
    this.files = files;
    ledger.readsFail = files.readFailures > 0;
    this.engine = world.open(files, {
      onFatal: (error) => {
        this.fatal = error;
      },
      onLeasesDue: () => {
        this.#pingedMs ??= world.clock.monotonicMs();
      },
    });
    this.#turnEndSeq = this.writtenSeq;
  }

  get epoch(): number {
    return this.engine.storage().recovery.epoch;
  }

  get leasesDue(): boolean {
    return this.#pingedMs !== undefined;
  }

  get isClosing(): boolean {
    return this.#closing;
  }

  get moment(): Moment {
    const { clock } = this.world;
    return { wallMs: clock.now(), monotonicMs: clock.monotonicMs(), seq: this.writtenSeq };
  }

  /** The last commit written or, once the engine has stopped, the last one known. */
  get writtenSeq(): number {
    if (!this.#closing && this.fatal === undefined && !this.diskFailed) {
      this.#writtenSeq = Number(this.engine.storage().segments.at(-1)!.lastSeq);
    }
    return this.#writtenSeq;
  }

  /** Returns a completion callback that checks the result, then passes it to the success or failure handler. */
  callback<Result>(
    onResult: (result: Result) => void,
    failed: (error: HoldfastError) => void = () => {},
  ): Done<Result> {
    let results = 0;
    const { checks } = this.ledger;
    this.calls++;
    this.#pendingCalls++;
    return (error, result) => {
      this.#pendingCalls--;
      checks.that('liveness', ++results === 1, () => `a call completed ${results} times`);
      this.note(error?.code ?? JSON.stringify(result));
      if (error !== undefined) {
        if (error.code === 'STORE_FULL') this.rejectedAsFull++;
        failed(error);
        return;
      }
      checks.that('poison', !this.diskFailed, () => 'a call succeeded after the disk had failed');
      this.#noteTurnEnd();
      onResult(result as Result);
    };
  }

  /** Reads a job for the checker, with read failures disabled. */
  readJob(id: number): JobDetail | undefined {
    const { readFailures } = this.files;
    this.files.readFailures = 0;
    try {
      return this.engine.job(`${this.engine.storeTag}-${id.toString(36)}`);
    } finally {
      this.files.readFailures = readFailures;
    }
  }

  endTurn(): void {
    this.engine.endTurn();
    this.#noteTurnEnd();
  }

  finishSyncs(): void {
    this.files.finishSyncs();
    this.#noteTurnEnd();
  }

  /** Advances the clock and runs the engine's timers. */
  advance(ms: number): void {
    this.world.clock.advanceNow(ms);
    this.world.noteWall();
    this.#noteTurnEnd();
    if (this.fatal === undefined && !this.diskFailed) this.#checkPinged();
  }

  /** Checks that the engine pings the application as soon as a lease is overdue, even if there are no claims. */
  #checkPinged(): void {
    const { monotonicMs } = this.moment;
    const over = this.ledger.leased.find(
      ({ deadlineMs, openCalls }) => deadlineMs < monotonicMs && openCalls.length === 0,
    );
    this.ledger.checks.that(
      'lease time',
      over === undefined || this.leasesDue,
      () => `the lease of job ${over?.id} is overdue, but the engine sent no ping`,
    );
  }

  /** Replies to the ping in a separate turn, which expires the leases that were overdue when it was sent. */
  expireLeases(): number {
    const pingedMs = this.#pingedMs ?? Number.NEGATIVE_INFINITY;
    this.#pingedMs = undefined;
    leasesExpiring(this.ledger, pingedMs);
    this.engine.expireLeases();
    this.endTurn();
    return this.fatal === undefined ? leasesExpired(this.ledger, pingedMs, this.moment) : 0;
  }

  /** Closes the store. Returns whether that succeeded. */
  close(): boolean {
    let closed = 0;
    this.#closing = true;
    this.engine.close(() => closed++);
    for (let turn = 0; turn < 1000 && closed === 0; turn++) {
      this.endTurn();
      this.finishSyncs();
      if (closed === 0) this.advance(1);
    }
    this.ledger.checks.that('liveness', closed === 1, () => `close completed ${closed} times`);
    this.checkAllCompleted();
    return this.fatal === undefined;
  }

  /** Call this after the engine has closed or failed. */
  checkAllCompleted(): void {
    this.ledger.checks.that('liveness', this.#pendingCalls === 0, () => `${this.#pendingCalls} calls never completed`);
  }

  note(text: string): void {
    let mixed = this.transcript;
    for (let index = 0; index < text.length; index++) mixed = Math.imul(mixed ^ text.charCodeAt(index), 0x01000193);
    this.transcript = mixed >>> 0;
  }

  #noteTurnEnd(): void {
    if (this.fatal !== undefined || this.#closing || this.diskFailed) return;
    const { durableSeq, segments } = this.engine.storage();
    const lastSeq = Number(segments.at(-1)!.lastSeq);
    for (let seq = this.#turnEndSeq + 1; seq < lastSeq; seq++) this.ledger.turnEnds.set(seq, lastSeq);
    this.#turnEndSeq = lastSeq;
    this.ledger.becameDurable(Number(durableSeq));
  }
}

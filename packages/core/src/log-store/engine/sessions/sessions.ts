import type { Clock } from '@holdfast/contract';
import type { JobTable } from '../../state/jobs/job-table.js';
import { DETACHED, OWNER } from '../../state/jobs/lease-table.js';
import type { Session, SessionTable } from '../../state/sessions/session-table.js';
import type { Commits } from '../commit/commits.js';
import type { EngineLeaseRef } from '../engine-calls.js';
import type { Settling } from '../leases/settling.js';
import type { Receipts } from './receipts.js';

export interface SessionParts {
  readonly table: JobTable;
  readonly sessions: SessionTable;
  readonly receipts: Receipts;
  readonly commits: Commits;
  readonly settling: Settling;
  readonly clock: Clock;
}

/** The recorded result of a call whose response did not reach its process. */
export interface RecordedResult {
  readonly call: number;
  readonly result: Uint8Array;
}

/** After a takeover, a process has at least this long to reconnect before its leases expire. */
const RECONNECT_MS_MIN = 1000;

/**
 * The engine's side of the processes that share its log. A session is the lifetime of one open store in another
 * process. It outlives the owner, and has leases and receipts. `endTurn` must follow every change.
 */
export class Sessions {
  readonly #parts: SessionParts;
  readonly #guard: (step: () => void) => void;

  /** @param guard Runs a step unless the engine has stopped, and stops the engine if the step throws. */
  constructor(parts: SessionParts, guard: (step: () => void) => void) {
    this.#parts = parts;
    this.#guard = guard;
    for (const session of parts.sessions.all()) {
      session.sort();
      this.#renewLeases(session.name, session.name);
    }
    this.#resumeDetachedLeases();
  }

  /** Includes the sessions that were alive when the log was opened and have not reconnected yet. */
  has(name: string): boolean {
    return this.#parts.sessions.get(name) !== undefined;
  }

  /**
   * Starts or resumes a session, and renews its leases. Jobs leased by a claim whose response was lost are released
   * without counting an attempt.
   * @param unanswered The calls that the process sent to earlier owners without getting a response.
   * @returns The results of those calls that were applied. The process must send the others again.
   */
  resume(name: string, unanswered: ReadonlySet<number>): RecordedResult[] {
    const session = this.#parts.sessions.open(name);
    this.#guard(() => this.#dropSettledReceipts(session, unanswered));
    this.#renewLeases(name, name);
    return session.receipts().map(({ call, result }) => ({ call, result }));
  }

  /** Ends the session of the process that has become the owner. Its leases continue. */
  promote(name: string): void {
    this.#renewLeases(name, OWNER);
    this.#parts.sessions.close(name);
  }

  /** Records the result of a call that has just been applied. Does nothing if the session has ended. */
  writeReceipt(name: string, call: number, result: Uint8Array, leases: readonly EngineLeaseRef[]): void {
    const session = this.#parts.sessions.get(name);
    if (session !== undefined) this.#parts.receipts.write(session, call, result, leases);
  }

  /** Drops the receipts of calls whose responses the process has received. */
  confirm(name: string, calls: Iterable<number>): void {
    const session = this.#parts.sessions.get(name);
    for (const call of calls) session?.forget(call);
  }

  /** Approximate memory of the session's unconfirmed receipts. */
  receiptBytes(name: string): number {
    return this.#parts.sessions.get(name)?.bytes ?? 0;
  }

  /** The number of leases of a session, or of the owner if `name` is omitted. */
  leaseCount(name = OWNER): number {
    return this.#parts.table.leases.heldBy(name).length;
  }

  /** Ends a session gracefully: its jobs are released without counting an attempt. Calls back when that is durable. */
  close(name: string, done: () => void): void {
    const { sessions, settling, commits } = this.#parts;
    sessions.close(name);
    this.#guard(() => {
      settling.releaseAll(name);
      commits.completeWhenAllDurable({ seq: 0, bytes: 0, durable: () => {}, finish: () => done() });
    });
  }

  /** Ends the session of a process that died or was disconnected. Each of its jobs counts a failed attempt. */
  abandon(name: string): void {
    this.#parts.sessions.close(name);
    this.#guard(() => this.#parts.settling.interruptAll(name, this.#parts.clock.now()));
  }

  #dropSettledReceipts(session: Session, unanswered: ReadonlySet<number>): void {
    for (const { call, leases } of session.receipts()) {
      const isLost = unanswered.has(call);
      if (isLost) this.#parts.settling.releaseUndelivered(leases);
      if (!isLost || leases.length > 0) session.forget(call);
    }
  }

  /** Their extensions are logged, so each keeps its deadline by the wall clock. */
  #resumeDetachedLeases(): void {
    const {
      table: { leases },
      clock,
    } = this.#parts;
    for (const lease of leases.heldBy(DETACHED)) {
      const elapsedMs = Math.max(0, clock.now() - leases.leasedAtMs[lease]!);
      leases.endAt(lease, clock.monotonicMs() + leases.leaseMs[lease]! - elapsedMs);
    }
  }

  /** Extensions are not logged, so each lease restarts with the duration of its claim. */
  #renewLeases(name: string, holder: string): void {
    const { leases } = this.#parts.table;
    const nowMs = this.#parts.clock.monotonicMs();
    for (const lease of leases.heldBy(name)) {
      leases.holder[lease] = holder;
      leases.endAt(lease, nowMs + Math.max(leases.leaseMs[lease]!, RECONNECT_MS_MIN));
    }
  }
}

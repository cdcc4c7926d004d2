import type { Socket } from 'node:net';
import type { JobError, LeasedJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { BeanstalkParts } from './beanstalk-parts.js';
import { DEFAULT_TTR_MS, DISCONNECTED, delayMsOf, ORIGIN, ttrMsOf } from './jobs.js';
import type { Claimant } from './ready-claims.js';
import type { Reply } from './replies.js';
import { BURIED, type ClientStatus, RELEASED } from './statistics.js';
import type { WatchList } from './watch-list.js';

const RESERVATIONS_MAX = 1000;
/** During the last second of a reservation, `reserve` replies `DEADLINE_SOON` instead of waiting. */
const SAFETY_MARGIN_MS = 1000;

interface Reservation extends Pick<LeasedJob, 'id' | 'token' | 'queue' | 'priority'> {
  readonly ttrMs: number;
  deadlineMs: number;
}

/** Reserves and settles the jobs of one connection. */
export class Consumer {
  readonly #parts: BeanstalkParts;
  readonly #socket: Socket;
  readonly #status: ClientStatus;
  readonly #watchList: WatchList;
  readonly #workerName: string;
  readonly #reservations = new Map<number, Reservation>();
  /** A job's TTR is unknown until it is claimed. Assuming that of the previous job usually saves an `extend`. */
  #expectedTtrMs = DEFAULT_TTR_MS;
  #wait: AbortController | undefined;
  #mayWait = true;
  #isDraining = false;

  constructor(parts: BeanstalkParts, socket: Socket, status: ClientStatus, watchList: WatchList) {
    this.#parts = parts;
    this.#socket = socket.on('pause', () => this.#wait?.abort());
    this.#status = status;
    this.#watchList = watchList;
    this.#workerName = parts.nameOf(socket);
  }

  get isDrained(): boolean {
    return this.#isDraining && this.#reservations.size === 0;
  }

  async reserve(timeoutMs: number): Promise<Reply> {
    const { clock, jobs } = this.#parts;
    if (!this.#status.isWorker) this.#countWorker(1);
    const startMs = clock.monotonicMs();
    const deadlineSoonMs = this.#pruneReservations(startMs) - SAFETY_MARGIN_MS;
    if (this.#isDraining) return 'TIMED_OUT';
    if (this.#reservations.size === RESERVATIONS_MAX) return 'OUT_OF_MEMORY';
    // This claim cannot be aborted, because a client that has only closed its sending side still gets a ready job.
    let job = await this.#watchList.claimReady(this.#claimant());
    while (job === undefined || !(await this.#hold(job))) {
      const nowMs = clock.monotonicMs();
      if (nowMs >= deadlineSoonMs) return 'DEADLINE_SOON';
      // A paused socket does not report a disconnect.
      if (nowMs >= startMs + timeoutMs || !this.#mayWait || this.#socket.isPaused()) return 'TIMED_OUT';
      job = await this.#claimWithin(Math.min(deadlineSoonMs, startMs + timeoutMs) - nowMs);
    }
    return jobs.toReply('RESERVED', job);
  }

  /** Completes the job if this connection has reserved it, and otherwise removes it. Returns its tube on success. */
  async delete(number: number): Promise<string | undefined> {
    const reservation = this.#reservations.get(number);
    const result = reservation && (await this.#parts.workers.ack(reservation));
    this.#reservations.delete(number);
    if (result === 'ok') return reservation?.queue;
    return this.#parts.jobs.delete(number, reservation !== undefined);
  }

  async release(number: number, priority: number, delay: number): Promise<Reply> {
    const { store, reportError } = this.#parts;
    const job = await this.#fail(number, RELEASED, { retryInMs: delayMsOf(delay) });
    if (job === undefined) return 'NOT_FOUND';
    if (job.priority !== priority) await store.reprioritise({ ids: [job.id] }, priority, ORIGIN).catch(reportError);
    return 'RELEASED';
  }

  async bury(number: number): Promise<Reply> {
    return (await this.#fail(number, BURIED, 'dead')) ? 'BURIED' : 'NOT_FOUND';
  }

  async touch(number: number): Promise<Reply> {
    const { workers, clock } = this.#parts;
    const reservation = this.#reservations.get(number);
    if (reservation === undefined) return 'NOT_FOUND';
    const isHeld = (await workers.extend(reservation, reservation.ttrMs)) === 'ok';
    reservation.deadlineMs = clock.monotonicMs() + (isHeld ? reservation.ttrMs : 0);
    return isHeld ? 'TOUCHED' : 'NOT_FOUND';
  }

  stopWaiting(): void {
    this.#mayWait = false;
    this.#wait?.abort();
  }

  /** Reserves no further jobs. */
  drain(): void {
    this.#isDraining = true;
    this.stopWaiting();
  }

  /** Returns the reserved jobs. Their attempts count, unless the gateway is shutting down. Never rejects. */
  async close(): Promise<void> {
    const { workers, reportError } = this.#parts;
    if (this.#status.isWorker) this.#countWorker(-1);
    const leases = [...this.#reservations.values()];
    // One at a time, because each call reads a payload.
    for (const lease of leases) await workers.expectLateAck(lease);
    const returned = this.#isDraining
      ? workers.interrupt(leases)
      : Promise.all(leases.map((lease) => workers.fail(lease, DISCONNECTED, { retryInMs: 0 })));
    await returned.catch(reportError);
  }

  #countWorker(change: 1 | -1): void {
    const { concurrency } = this.#parts;
    const count = (concurrency.get(this.#workerName) ?? 0) + change;
    if (count === 0) concurrency.delete(this.#workerName);
    else concurrency.set(this.#workerName, count);
    this.#status.isWorker = change > 0;
  }

  #claimant(): Claimant {
    const worker = this.#workerName;
    return { worker, concurrency: this.#parts.concurrency.get(worker)!, leaseMs: this.#expectedTtrMs };
  }

  async #claimWithin(ms: number): Promise<LeasedJob | undefined> {
    if (this.#wait === undefined || this.#wait.signal.aborted) this.#wait = new AbortController();
    this.#status.isWaiting = true;
    try {
      const waitMs = Math.min(STORE_LIMITS.waitMsMax, Math.ceil(ms));
      return await this.#watchList.claimWithin(waitMs, this.#claimant(), this.#wait);
    } finally {
      this.#status.isWaiting = false;
    }
  }

  /** Leases a claimed job for its TTR. Returns false if the lease or the client is gone. */
  async #hold(job: LeasedJob): Promise<boolean> {
    const { id, token, queue, priority, leaseMs } = job;
    const { workers, jobs, clock, reportError } = this.#parts;
    const ttrMs = ttrMsOf(job);
    const deadlineMs = clock.monotonicMs() + ttrMs;
    const reservation = { id, token, queue, priority, ttrMs, deadlineMs };
    this.#expectedTtrMs = ttrMs;
    let isHeld = false;
    try {
      const number = jobs.numberOf(id);
      isHeld = (leaseMs === ttrMs || (await workers.extend(reservation, ttrMs)) === 'ok') && this.#socket.writable;
      if (isHeld) this.#reservations.set(number, reservation);
      return isHeld;
    } finally {
      if (!isHeld) await workers.release([reservation]).catch(reportError);
    }
  }

  /** Forgets the expired reservations, and returns the earliest deadline of the others. */
  #pruneReservations(nowMs: number): number {
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const [number, { deadlineMs }] of this.#reservations) {
      if (deadlineMs <= nowMs) this.#reservations.delete(number);
      else earliestMs = Math.min(earliestMs, deadlineMs);
    }
    return earliestMs;
  }

  async #fail(number: number, error: JobError, then: 'dead' | { retryInMs: number }): Promise<Reservation | undefined> {
    const reservation = this.#reservations.get(number);
    const result = reservation && (await this.#parts.workers.fail(reservation, error, then));
    this.#reservations.delete(number);
    return result === 'ok' ? reservation : undefined;
  }
}

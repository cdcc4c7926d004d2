import type { JobEnding, JobError } from '@holdfast/contract';
import { formatId, STORE_LIMITS } from '@holdfast/contract/internal';
import { STATE } from '../../state/jobs/job-state.js';
import type { ActionBytes } from '../../state/records/action-records.js';
import { attemptBodyBytes, encodeAttemptHead, encodeAttemptItem } from '../../state/records/lease-records.js';
import { CAUSE, RECORD } from '../../state/records/record-kinds.js';
import type { Settling, SettlingParts } from '../leases/settling.js';
import type { Tokens } from '../leases/tokens.js';
import type { Admission } from '../limits/admission.js';
import type { ActionWriter } from './action-writer.js';

interface EndWriterParts extends Pick<SettlingParts, 'table' | 'commits' | 'metrics' | 'clock'> {
  readonly actionWriter: ActionWriter;
  readonly admission: Admission;
  readonly settling: Settling;
  readonly tokens: Tokens;
  readonly storeTag: string;
}

/** An upper bound for the records and notices of one job, without their reasons and errors. */
const JOB_BYTES = 2048;

/** Implements `JobStore.endJobs` with the records of other calls. Those of one job share a frame. */
export class EndWriter {
  readonly #parts: EndWriterParts;

  constructor(parts: EndWriterParts) {
    this.#parts = parts;
  }

  bytesOf(ending: JobEnding, by: ActionBytes, slots: Uint32Array): number {
    const errorBytes = (slot: number): number => Buffer.byteLength(JSON.stringify(this.#errorOf(ending, slot) ?? ''));
    return slots.reduce((sum, slot) => sum + JOB_BYTES + 2 * (by.reason.length + errorBytes(slot)), 0);
  }

  apply(ending: JobEnding, by: ActionBytes, slots: Uint32Array): void {
    const { table, commits, actionWriter } = this.#parts;
    // Dead jobs go first, because retention could delete one of them when another job dies.
    const isDead = (slot: number): boolean => table.columns.state[slot] === STATE.dead;
    for (const slot of [...slots.filter(isDead), ...slots.filter((one) => !isDead(one))]) {
      const job = Uint32Array.of(slot);
      commits.inOneFrame(this.bytesOf(ending, by, job), () => {
        if (isDead(slot)) actionWriter.apply({ kind: 'redrive' }, by, job);
        else if (table.columns.state[slot] === STATE.scheduled) actionWriter.apply({ kind: 'runNow' }, by, job);
        if (ending.state === 'cancelled') actionWriter.apply({ kind: 'cancel' }, by, job);
        else this.#attempt(slot, by.actor, this.#errorOf(ending, slot));
      });
    }
  }

  #attempt(slot: number, worker: Uint8Array, error: JobError | undefined): void {
    const { table, commits, admission, settling, tokens, metrics, clock } = this.#parts;
    const { columns } = table;
    const [id, token, attempt] = [columns.id[slot]!, tokens.next(), columns.attemptsOf(slot) + 1];
    const lease = {
      worker: Buffer.from(worker).toString(),
      atMs: clock.now(),
      leaseMs: STORE_LIMITS.leaseMsMin,
      deadlineMs: clock.monotonicMs(),
    };
    const record = commits.reserve(RECORD.attempt, attemptBodyBytes(worker, 1));
    const at = encodeAttemptHead(record, lease.atMs, lease.leaseMs, worker, 1);
    encodeAttemptItem(record.view, at, id, token, attempt, columns.history[slot]!);
    admission.countLease(slot);
    table.attempt(slot, token, attempt, record.location, lease);
    metrics.totals.claimed++;
    if (error === undefined) settling.complete(id, token);
    else settling.endAttempt(slot, token, CAUSE.failed, error, 'dead', 'worker');
  }

  #errorOf(ending: JobEnding, slot: number): JobError | undefined {
    const { table, storeTag } = this.#parts;
    return ending.state === 'dead' ? ending.errors[formatId(storeTag, table.columns.id[slot]!)] : undefined;
  }
}

import type { JobMeta } from '@holdfast/contract';
import type { CoarseState } from '../store-view.js';
import { RunMetaWrites } from './facts-check.js';

/** The error class of an attempt whose payload could not be read during a claim. */
export const UNREADABLE = 'PayloadUnreadable';

/** A job as the producer requested it. */
export interface JobSpec {
  readonly queue: string;
  readonly name: string;
  readonly priority: number;
  readonly maxAttempts: number | null;
  readonly payload: string;
  readonly levels: number;
  readonly meta: JobMeta | undefined;
  /** Wall clock, epoch milliseconds. */
  readonly runAtMs: number;
  readonly expiresAtMs: number | undefined;
  readonly isDelayed: boolean;
  /** Whether an operator cloned it from another job. */
  readonly isClone?: boolean;
}

export type KnownState = CoarseState | 'removed';

/** A job's state after a commit, as recovery would find it if all later commits were lost. */
export interface JobVersion {
  /** The commit that contains the change, or a later one written with it. */
  readonly seq: number;
  readonly state: KnownState;
  readonly attempts: number;
}

/** Why a delivered job may be delivered again. */
export type RepeatReason = 'expired' | 'failed' | 'released' | 'process ended' | 'redriven' | 'rolled back';

/** A call on a job that has not returned yet. */
export type OpenCall =
  'ack' | 'fail' | 'release' | 'cancel' | 'remove' | 'runNow' | 'reprioritise' | 'transfer' | 'redrive';

/** What clients know about one job. */
export class KnownJob {
  readonly id: number;
  readonly spec: JobSpec;
  /** The job's versions, starting with the last one known to be durable. */
  versions: JobVersion[];
  priority: number;
  queue: string;
  token = 0;
  deadlineMs = 0;
  runAtMs: number;
  expiresAtMs: number | undefined;
  repeat: RepeatReason | undefined;
  /** Whether its enqueue was confirmed, as opposed to the job being found after an open. */
  confirmed = true;
  /** Whether it still has its original position in the queue. */
  ordered: boolean;
  openCalls: OpenCall[] = [];
  /** Whether it became due before the clock was set back. */
  wasDue: boolean;
  /** A cancelled claim may have leased it, in which case it no longer expires. */
  wasOffered = false;
  /** Actions were in flight up to this commit, and it is unknown which commits contain them. */
  uncertainUpToSeq = 0;
  runMeta = new RunMetaWrites();

  constructor(id: number, spec: JobSpec, seq: number) {
    this.id = id;
    this.spec = spec;
    this.versions = [{ seq, state: 'waiting', attempts: 0 }];
    this.priority = spec.priority;
    this.queue = spec.queue;
    this.runAtMs = spec.runAtMs;
    this.expiresAtMs = spec.expiresAtMs;
    this.wasDue = !spec.isDelayed;
    this.ordered = !spec.isDelayed && spec.isClone !== true && spec.expiresAtMs === undefined;
  }

  get now(): JobVersion {
    return this.versions.at(-1)!;
  }

  change(seq: number, state: KnownState, attempts: number): void {
    this.versions.push({ seq, state, attempts });
    this.wasDue = false;
  }

  /** Returns the job's version after commit `seq`. */
  at(seq: number): JobVersion {
    let found = this.versions[0]!;
    for (const version of this.versions) if (version.seq <= seq) found = version;
    return found;
  }

  /** Discards the versions that are superseded by a durable one. */
  settleUpTo(durableSeq: number): void {
    if (this.versions.length === 1) return;
    const last = this.versions.findLastIndex(({ seq }) => seq <= durableSeq);
    if (last > 0) this.versions.splice(0, last);
  }

  copy(): KnownJob {
    const copy = new KnownJob(this.id, this.spec, 0);
    const changing = { versions: [...this.versions], openCalls: [...this.openCalls], runMeta: this.runMeta.copy() };
    return Object.assign(copy, this, changing);
  }
}

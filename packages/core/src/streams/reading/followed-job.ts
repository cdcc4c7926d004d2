import {
  type Clock,
  type Entry,
  type JobDetail,
  type JobEnd,
  type JobId,
  type JobState,
  type JobStore,
  StoreFailedError,
} from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { orAborted } from '../../runtime/abort-listener.js';
import { batched } from '../../runtime/batched.js';
import { reportedWait } from '../../runtime/current-caller.js';
import { chunkBudgetOf, headPollOf, readerTurnsOf } from '../start-streams.js';
import { seal } from '../storage/amend-head.js';
import { completedHead, readHead } from '../storage/read-stream.js';
import type { StreamHead } from '../storage/stream-records.js';
import { ChunkCache } from './chunk-cache.js';
import { type JobStatus, readStatus } from './job-status.js';

/** What a poll finds out about a job. */
export interface PolledJob {
  readonly state: JobState | 'missing';
  /** As JSON. */
  readonly progress?: string | undefined;
  readonly attempt?: number | undefined;
}

/** What readers need of a queue's `JobWatcher`. */
export interface JobSource {
  /** Returns the job if it is, or has been, in the queue. */
  ownJob(id: JobId): Promise<JobDetail | undefined>;
  waitForEnd(id: JobId, signal: AbortSignal): Promise<JobEnd>;
  polledOf(job: JobDetail): PolledJob;
  nextChange(id: JobId, known: PolledJob, watch: Watch, signal: AbortSignal): Promise<PolledJob>;
}

export interface Watch {
  readonly hasProgress: boolean;
  /** Ends the wait at the next poll, even without a change. */
  isOutdated(): boolean;
}

/** A job without its payload, which a stalled reader would hold. */
export interface JobFacts extends PolledJob, JobStatus {
  readonly identity: string;
  readonly isReplaceable: boolean;
  readonly runs: number;
}

export interface Snapshot {
  /** Absent if the job is deleted or belongs to another queue. */
  readonly job: JobFacts | undefined;
  /** The head. It was read after the job, and a run stores its values before its outcome. */
  readonly entry: Entry | undefined;
}

/**
 * The poll reads only states, so it misses a changed time, and a run between two of its reads. Jobs that do not run
 * are therefore read again at intervals, which grow with the number of followed jobs.
 */
const RECHECK_MS_MIN = 1000;
const RECHECK_MS_PER_JOB = 20;
const MISSING: JobStatus = { status: 'missing' };

/** The reads that the readers of one job share. It exists only while the job has any. */
export class FollowedJob {
  static readonly #all = new WeakMap<JobSource, Map<JobId, FollowedJob>>();

  readonly id: JobId;
  readonly source: JobSource;
  readonly chunks: ChunkCache;
  readonly #store: JobStore;
  readonly #clock: Clock;
  readonly #ofQueue: Map<JobId, FollowedJob>;
  readonly #abandoned = new AbortController();
  #readers = 0;
  #ending: Promise<JobEnd['state']> | undefined;
  #latest: JobFacts | undefined;
  #recheckAtMs = 0;
  #parsed: { readonly value: string; readonly head: StreamHead } | undefined;
  #completed: { readonly of: StreamHead; readonly head: Promise<StreamHead> } | undefined;

  /** Concurrent callers share a read, but never one that began before their call. */
  readonly read: () => Promise<Snapshot> = batched<void, Snapshot>(async (calls) => {
    const snapshot = await this.#read();
    return calls.map(() => snapshot);
  });

  private constructor(store: JobStore, source: JobSource, id: JobId, ofQueue: Map<JobId, FollowedJob>) {
    this.id = id;
    this.source = source;
    this.chunks = new ChunkCache(store, readerTurnsOf(store), chunkBudgetOf(store));
    this.#store = store;
    this.#clock = headPollOf(store).clock;
    this.#ofQueue = ofQueue;
  }

  /** The caller must call `leave` when it has ended. */
  static join(store: JobStore, source: JobSource, id: JobId): FollowedJob {
    const ofQueue = FollowedJob.#all.getOrInsertComputed(source, () => new Map());
    const job = ofQueue.getOrInsertComputed(id, () => new FollowedJob(store, source, id, ofQueue));
    job.chunks.setShared(++job.#readers > 1);
    return job;
  }

  leave(): void {
    this.chunks.setShared(--this.#readers > 1);
    if (this.#readers > 0) return;
    this.#ofQueue.delete(this.id);
    if (this.#ending !== undefined) this.#abandoned.abort();
  }

  /** The readers share one wait, because the store sends the job's result to each. */
  waitForEnd(signal: AbortSignal): Promise<JobEnd['state']> {
    this.#ending ??= this.source
      .waitForEnd(this.id, this.#abandoned.signal)
      .then(({ state }) => state)
      .finally(() => {
        this.#ending = undefined;
      });
    return reportedWait(this.#store, { jobId: this.id }, orAborted(this.#ending, signal));
  }

  /** Whether a reader that knows these facts must read them again, although the job's state is the same. */
  isOutdated({ state, status, retryAtMs }: JobFacts): boolean {
    if (state === 'leased') return false;
    const hasChanged = this.#latest?.status !== status || this.#latest.retryAtMs !== retryAtMs;
    return hasChanged || this.#clock.monotonicMs() >= this.#recheckAtMs;
  }

  headOf(entry: Entry | undefined): StreamHead | undefined {
    if (entry === undefined) return undefined;
    if (this.#parsed?.value !== entry.value) this.#parsed = { value: entry.value, head: JSON.parse(entry.value) };
    return this.#parsed.head;
  }

  /** Calls `completedHead` once for all readers, because it may read the whole stream. */
  async completedHead(stored: StreamHead, job: JobFacts | undefined): Promise<StreamHead> {
    if (this.#completed?.of !== stored)
      this.#completed = { of: stored, head: completedHead(this.#store, stored, job?.runs) };
    try {
      return await this.#completed.head;
    } catch (error) {
      this.#completed = undefined;
      throw error;
    }
  }

  async #read(): Promise<Snapshot> {
    const job = await this.source.ownJob(this.id);
    if (job?.attemptLog.at(-1)?.outcome === 'cancelled') await this.#seal(job);
    const { status, retryAtMs } = job === undefined ? MISSING : await readStatus(this.#store, job);
    const { entry, nowMs } = await readHead(this.#store, this.id);
    this.#latest = job && {
      ...this.source.polledOf(job),
      status,
      retryAtMs: retryAtMs !== undefined && retryAtMs > nowMs ? retryAtMs : undefined,
      identity: identityOf(job),
      isReplaceable: job.dedupeKey !== undefined,
      runs: job.attemptLog.length,
    };
    this.#recheckAtMs = this.#clock.monotonicMs() + Math.max(RECHECK_MS_MIN, RECHECK_MS_PER_JOB * this.#ofQueue.size);
    return { job: this.#latest, entry };
  }

  /** A reader whose store is read-only or full goes without. */
  async #seal(job: JobDetail): Promise<void> {
    await seal(this.#store, job).catch((error) => {
      if (error instanceof StoreFailedError) throw error;
    });
  }
}

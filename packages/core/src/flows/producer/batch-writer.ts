import { createHash, randomUUID } from 'node:crypto';
import {
  BatchCancelledError,
  BatchSealedError,
  type CommitResult,
  type EntryWrite,
  type FlowId,
  FlowNotFoundError,
  type JobId,
  type JobStore,
  type LeaseToken,
  type NewJob,
  RequestMismatchError,
} from '@holdfast/contract';
import { checkNewJobs, STORE_LIMITS as LIMITS, readPrefix, SerialQueue } from '@holdfast/contract/internal';
import { draftsFingerprint } from '../../queue-settings/rules/passed-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { FLOWS_NAMESPACE, flowKeys, isFlowId } from '../storage/flow-keys.js';
import { AT_ONCE, guardedWrite, type Intake } from '../storage/flow-records.js';

const QUEUES_LISTED = 100;

export interface BatchAddOptions {
  /**
   * Makes the call safe to repeat, for as long as the batch is kept.
   * @range At most 200 bytes
   */
  readonly requestId?: string;
  /**
   * The job whose handler makes the call. A running job of the batch can add to it even after it is sealed.
   *
   * That holds only while the job's attempt still has its lease, and not after the batch was cancelled.
   */
  readonly from?: { readonly id: JobId; readonly attempt: number; readonly token?: LeaseToken };
}

/** Numbers the successful `add` calls of one handle, so that a producer that starts again repeats their request ids. */
export interface AddSequence {
  next: number;
  /** The latest failure. Calls that were queued behind it fail too, because they would take its number. */
  failure?: { readonly error: unknown };
}

interface StoredIntake {
  readonly intake: Intake;
  readonly version: string;
  readonly dueAtMs: number | undefined;
  readonly nowMs: number;
}

/** Adds jobs to batches and seals them. Both compare the version of the intake, as does the release of the callback. */
export class BatchWriter {
  readonly store: JobStore;
  /** The latest call for each batch. Calls take turns, because concurrent ones would only conflict. */
  readonly #calls = new SerialQueue();

  constructor(store: JobStore) {
    this.store = store;
  }

  /** Takes its turn before the payloads are encoded, so that a later `seal` cannot overtake it. */
  add(id: FlowId, encoding: Promise<NewJob[]>, options: BatchAddOptions, sequence?: AddSequence): Promise<JobId[]> {
    // The rejection is reported in its turn.
    encoding.catch(() => {});
    const knownFailure = sequence?.failure;
    return this.#calls.take(async () => {
      if (sequence === undefined || options.requestId !== undefined) return this.#add(id, await encoding, options);
      const requestId = `add call ${sequence.next} of batch ${id}`;
      if (sequence.failure !== knownFailure) throw sequence.failure!.error;
      try {
        const ids = await this.#add(id, await encoding, { ...options, requestId });
        sequence.next++;
        return ids;
      } catch (error) {
        if (error instanceof RequestMismatchError) {
          error.message += ' If the job resumes from a step or checkpoint, give each add() its own requestId.';
        }
        sequence.failure = { error };
        throw error;
      }
    }, id);
  }

  /** Returns whether the batch was still open. */
  seal(id: FlowId, marks: Pick<Intake, 'cancelled'> = {}): Promise<boolean> {
    return this.#calls.take(async () => {
      for (;;) {
        const { intake, version } = await this.#read(id);
        const wasOpen = intake.sealByMs !== undefined;
        if (!wasOpen && !marks.cancelled) return false;
        const write = guardedWrite(flowKeys.intake(id), { ...intake, ...marks, sealByMs: undefined }, version, AT_ONCE);
        const { outcome } = await this.store.commit({ writes: [write], essential: true });
        if (outcome === 'committed') return wasOpen;
      }
    }, id);
  }

  async #add(id: FlowId, jobs: readonly NewJob[], { requestId, from }: BatchAddOptions): Promise<JobId[]> {
    const call = requestId === undefined ? randomUUID() : createHash('sha256').update(requestId).digest('base64url');
    const prefix = `${flowKeys.additions(id)}${call}/`;
    if (requestId !== undefined) checkNewJobs(jobs);
    const fingerprint = requestId === undefined ? '' : draftsFingerprint(jobs, 'passed');
    const matches = (stored: string) => stored === fingerprint || stored === draftsFingerprint(jobs, 'legacy');
    const additions = chunksOf(jobs, LIMITS.entriesMax).map((chunk, number): EntryWrite => {
      const tagged = chunk.map((job) => ({ ...job, noticeTag: id }));
      return {
        namespace: FLOWS_NAMESPACE,
        key: `${prefix}${number}`,
        value: fingerprint,
        ifVersion: null,
        jobs: tagged,
      };
    });
    for (;;) {
      // Read first: if the release follows the checks below, the commit conflicts.
      const stored = await this.#read(id);
      const earlier = requestId === undefined ? undefined : await this.#earlierIds(prefix, requestId, matches);
      if (earlier !== undefined) return earlier;
      const { sealByMs, cancelled, callbackGroup } = stored.intake;
      // An empty call leaves no entry by which its repetition could be recognized.
      if (jobs.length === 0 && requestId !== undefined && sealByMs === undefined) return [];
      if (cancelled) throw new BatchCancelledError(id);
      if (sealByMs === undefined && !(await this.#isRunningMember(id, from))) throw new BatchSealedError(id);
      const writes = [intakeWrite(id, stored, jobs), ...additions];
      const movesCallback = callbackGroup !== undefined && jobs.length > 0;
      const result = await (movesCallback ? this.#commitAheadOfCallback(id, writes) : this.store.commit({ writes }));
      if (result.outcome === 'committed') return result.written.flatMap(({ jobIds }) => jobIds);
    }
  }

  async #read(id: FlowId): Promise<StoredIntake> {
    if (!isFlowId(id)) throw new FlowNotFoundError(id, 'batch');
    const { entries, nowMs } = await this.store.entries({ namespace: FLOWS_NAMESPACE, keys: [flowKeys.intake(id)] });
    const [entry] = entries;
    if (entry === undefined) throw new FlowNotFoundError(id, 'batch');
    return { intake: JSON.parse(entry.value), version: entry.version, dueAtMs: entry.dueAtMs, nowMs };
  }

  async #earlierIds(
    prefix: string,
    requestId: string,
    matches: (fingerprint: string) => boolean,
  ): Promise<JobId[] | undefined> {
    const ids: JobId[] = [];
    for await (const { entries } of readPrefix(this.store, FLOWS_NAMESPACE, prefix)) {
      if (entries.some(({ value }) => !matches(value))) throw new RequestMismatchError(requestId);
      ids.push(...entries.flatMap(({ jobIds }) => jobIds));
    }
    return ids.length === 0 ? undefined : ids;
  }

  async #isRunningMember(id: FlowId, from: BatchAddOptions['from']): Promise<boolean> {
    if (from === undefined) return false;
    const job = await this.store.job(from.id);
    if (job?.noticeTag !== id || job.lease === undefined) return false;
    return from.token === undefined ? job.attempts === from.attempt : job.lease.token === from.token;
  }

  /** The callback will wait for the new jobs, so it must have a later position than they do. */
  async #commitAheadOfCallback(id: FlowId, writes: readonly EntryWrite[]): Promise<CommitResult> {
    const { entries } = await this.store.entries({ namespace: FLOWS_NAMESPACE, keys: [flowKeys.plan(id, 0)] });
    return this.store.commit({ writes, moveToBack: entries.flatMap(({ jobIds }) => jobIds) });
  }
}

function intakeWrite(
  id: FlowId,
  { intake, version, dueAtMs, nowMs }: StoredIntake,
  jobs: readonly NewJob[],
): EntryWrite {
  const queues = [...new Set([...intake.queues, ...jobs.map(({ queue }) => queue)])].slice(0, QUEUES_LISTED);
  const grown = { ...intake, added: intake.added + jobs.length, queues };
  if (intake.sealByMs === undefined) return guardedWrite(flowKeys.intake(id), grown, version, dueAtMs);
  const sealByMs = nowMs + intake.sealWithinMs;
  // After the deadline the callback may be dead, and a coordinator must revive it.
  const isLate = intake.sealByMs <= nowMs || dueAtMs === AT_ONCE;
  return guardedWrite(flowKeys.intake(id), { ...grown, sealByMs }, version, isLate ? AT_ONCE : sealByMs);
}

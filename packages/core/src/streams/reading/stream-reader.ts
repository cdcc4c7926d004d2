import { type JobId, type JobStore, StoreFailedError } from '@holdfast/contract';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { parseWithTypes } from '../../codecs/typed-strings.js';
import { orAborted } from '../../runtime/abort-listener.js';
import { pause, retryPauseMs } from '../../runtime/delays.js';
import { headPollOf, readerTurnsOf } from '../start-streams.js';
import { isIncomplete, type StreamHead } from '../storage/stream-records.js';
import { FollowedJob, type JobFacts, type JobSource, type Snapshot } from './followed-job.js';
import { StreamChanges } from './stream-changes.js';
import { type Continuation, type Cursor, continuation, formatCursor, parseCursor } from './stream-cursor.js';
import { FOR_RESPONSE, type ReaderOptions, type StreamUpdate } from './stream-update.js';
import { type ValueChunk, withLazyValues } from './value-chunk.js';

export interface ReaderParts {
  readonly store: JobStore;
  readonly jobs: JobSource;
  codec(): Promise<PayloadCodec>;
}

/** A snapshot as one reader must see it. */
interface View extends Snapshot {
  /** Absent if the stored head is not that of this job. */
  readonly head: StreamHead | undefined;
  readonly end: StreamUpdate['end'];
}

/** The fields of which any change is worth an update without values. */
type Condition = Pick<StreamUpdate, 'status' | 'retryAtMs' | 'incomplete'> & { readonly progress?: string };

export async function* readStream(
  parts: ReaderParts,
  id: JobId,
  options: ReaderOptions,
  signal: AbortSignal,
): AsyncGenerator<StreamUpdate> {
  signal.throwIfAborted();
  const job = FollowedJob.join(parts.store, parts.jobs, id);
  const changes = new StreamChanges(job, headPollOf(parts.store), options.progress === true, signal);
  try {
    yield* new StreamReader(parts, job, changes, options, signal).read();
  } finally {
    changes.stop();
    job.leave();
  }
}

/**
 * Follows one job's stream. It reads only when its consumer asks, so a slow consumer causes no backlog. Each update
 * comes from a new snapshot, so such a consumer gets neither an old status nor values that have since been erased.
 */
class StreamReader {
  readonly #parts: ReaderParts;
  readonly #job: FollowedJob;
  readonly #changes: StreamChanges;
  readonly #options: ReaderOptions;
  readonly #signal: AbortSignal;
  readonly #isPoll: boolean;
  #cursor: Cursor | undefined;
  /** The `Condition` of the last update, as JSON. */
  #reported: string | undefined;
  /** The job as it was last seen, which is all that remains after its deletion. */
  #lastSeen: JobFacts | undefined;
  #isLive = false;

  constructor(
    parts: ReaderParts,
    job: FollowedJob,
    changes: StreamChanges,
    options: ReaderOptions,
    signal: AbortSignal,
  ) {
    this.#parts = parts;
    this.#job = job;
    this.#changes = changes;
    this.#options = options;
    this.#signal = signal;
    this.#isPoll = options[FOR_RESPONSE]?.isPoll === true;
    this.#cursor = options.after ? parseCursor(options.after) : undefined;
  }

  async *read(): AsyncGenerator<StreamUpdate> {
    if (!this.#isPoll) void this.#changes.ending();
    let polled: Snapshot | undefined;
    let pollUntil: number | undefined;
    let stuckAt: string | undefined;
    for (;;) {
      const view = await this.#view(polled ?? (await this.#readSnapshot()));
      const { head, entry, end } = view;
      polled = undefined;
      const start = continuation(this.#cursor, head, this.#options.tail);
      let chunk = await this.#readChunk(view, start);
      const isStuck = chunk?.end === start.position;
      // A missing page means that the head has changed. If it has not, the page is lost.
      if (isStuck && stuckAt !== entry?.version) {
        stuckAt = entry?.version;
        continue;
      }
      const position = chunk?.end ?? start.position;
      const isCaughtUp = isStuck || position === (head?.count ?? 0);
      const update = await this.#update(view, start, isStuck ? undefined : chunk, isCaughtUp);
      // A consumer can stall at the yield.
      chunk = undefined;
      if (update !== undefined) yield update;
      this.#isLive = isCaughtUp;
      if (end !== undefined) {
        if (isCaughtUp) return;
      } else if (this.#isPoll) {
        pollUntil ??= head?.count ?? 0;
        if (isCaughtUp || position >= pollUntil) return;
      } else if (isCaughtUp) polled = await this.#changes.next(view.job!, entry);
    }
  }

  async #readSnapshot(): Promise<Snapshot> {
    const hadEnded = this.#changes.hasEnded;
    const snapshot = await this.#retrying(() => this.#job.read());
    // A dead job has been retried before this reader reached its end.
    if (hadEnded && snapshot.job !== undefined && endOf(snapshot.job) === undefined) this.#changes.forgetEnd();
    return snapshot;
  }

  async #view({ job, entry }: Snapshot): Promise<View> {
    this.#lastSeen = job ?? this.#lastSeen;
    const end = job === undefined ? await this.#endOfDeleted() : endOf(job);
    const stored = end === 'missing' ? undefined : this.#job.headOf(entry);
    // A deleted job's stream can be gone too. An unfinished one can be that of a job which it has replaced.
    if (job === undefined && (stored === undefined || (this.#lastSeen?.isReplaceable !== false && !stored.isFinal)))
      return { job, entry, head: undefined, end: 'missing' };
    const own = job === undefined || stored?.identity === job.identity ? stored : undefined;
    const head = own && end === 'completed' ? await this.#retrying(() => this.#job.completedHead(own, job)) : own;
    return { job, entry, head, end };
  }

  #endOfDeleted(): Promise<StreamUpdate['end']> {
    return orAborted(this.#changes.ending(), this.#signal);
  }

  async #readChunk({ head }: View, { position }: Continuation): Promise<ValueChunk | undefined> {
    if (head === undefined || position === head.count) return undefined;
    return await this.#retrying(() => this.#job.chunks.read(head, position, this.#isLive));
  }

  /** Moves the cursor. Returns `undefined` if there is nothing to report. */
  async #update(
    view: View,
    start: Continuation,
    chunk: ValueChunk | undefined,
    isCaughtUp: boolean,
  ): Promise<StreamUpdate | undefined> {
    // The reader of a missing job keeps the values that it has.
    const { writer, position, reset, dropped } =
      view.end === 'missing' ? { ...start, ...this.#cursor, reset: false } : start;
    this.#cursor = { writer, position: chunk?.end ?? position };
    const end = isCaughtUp ? view.end : undefined;
    const condition = this.#conditionOf(view, end !== undefined && this.#cursor.position < (view.head?.count ?? 0));
    const [reported, reporting] = [this.#reported, JSON.stringify(condition)];
    this.#reported = reporting;
    if (chunk === undefined && !reset && dropped === 0 && end === undefined && reporting === reported) return undefined;
    const fields = {
      reset,
      cursor: formatCursor(this.#cursor, end),
      ...condition,
      ...(condition.progress !== undefined && { progress: parseWithTypes(condition.progress) }),
      ...(dropped > 0 && { dropped }),
      ...(end && { end }),
    };
    const codec = chunk && (await this.#retrying(() => this.#parts.codec()));
    await readerTurnsOf(this.#parts.store).take(this.#job, this.#isLive);
    this.#signal.throwIfAborted();
    if (chunk === undefined || codec === undefined) return { values: [], ...fields };
    if (this.#options[FOR_RESPONSE]) return withLazyValues(fields, chunk, codec);
    return { values: chunk.decode(codec), ...fields };
  }

  #conditionOf({ job, head, end }: View, hasLostPage: boolean): Condition {
    const progress = this.#options.progress ? this.#lastSeen?.progress : undefined;
    return {
      status: end ?? job!.status,
      ...(job?.retryAtMs !== undefined && { retryAtMs: job.retryAtMs }),
      ...(progress !== undefined && { progress }),
      ...((hasLostPage || (head !== undefined && isIncomplete(head))) && { incomplete: true }),
    };
  }

  /** Waits through outages of the store. */
  async #retrying<Result>(read: () => Promise<Result>): Promise<Result> {
    for (let failures = 1; ; failures++) {
      this.#signal.throwIfAborted();
      try {
        return await orAborted(read(), this.#signal);
      } catch (error) {
        if (!(error instanceof StoreFailedError) || this.#isPoll) throw error;
      }
      await pause(headPollOf(this.#parts.store).clock, retryPauseMs(failures), this.#signal);
    }
  }
}

function endOf({ status }: JobFacts): StreamUpdate['end'] {
  return status === 'waiting' || status === 'running' || status === 'retrying' ? undefined : status;
}

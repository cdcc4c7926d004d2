import { isDeepStrictEqual } from 'node:util';
import {
  type Clock,
  type JobStore,
  type LogLine,
  type NoteItem,
  type RunMeta,
  type SettleResult,
  StoreFullError,
  type TimerHandle,
} from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { parseWithTypes } from '../../codecs/typed-strings.js';
import type { RunMetaChanges } from '../../flows/start-check.js';
import type { SizeKey } from '../../steps/recording/step-parts.js';
import type { EventJob, WorkerEmitter } from '../worker-events.js';
import { logLineText, progressJson } from './note-text.js';
import type { RunningJob } from './running-job.js';

/** Progress and log lines are buffered for this long and then sent in one call. */
export const NOTE_EVERY_MS = 250;
/** A size is recorded again once it has changed by this share, so that a long stream causes few notes. */
const SIZE_TOLERANCE = 0.05;

export interface JobNotesOptions {
  readonly store: Pick<JobStore, 'note'>;
  readonly clock: Clock;
  readonly events: WorkerEmitter;
  /** Called when the store reports that the lease has ended. */
  readonly onLost: (run: RunningJob, result: SettleResult) => void;
  readonly onError: (error: unknown, job?: EventJob) => void;
}

/** Notes that have not been sent yet. */
interface Pending {
  /** As JSON. */
  progress: string | undefined;
  lines: LogLine[];
  dropped: number;
  runMeta?: RunMeta;
}

/** The `runMeta` that a run has asked for, and whether the store may lack it. */
interface WantedRunMeta {
  readonly value: RunMeta;
  hasFailed?: true;
}

/** Buffers the progress, log lines and `runMeta` of a worker's jobs, and writes them to the store in batches. */
export class JobNotes {
  readonly #options: JobNotesOptions;
  readonly #pending = new Map<RunningJob, Pending>();
  readonly #rejected = new WeakSet<RunningJob>();
  readonly #runMeta = new WeakMap<RunningJob, WantedRunMeta>();
  /** The runs whose notes go into the next call. */
  readonly #due = new Set<RunningJob>();
  #nextCall: Promise<void> | undefined;
  #timer: TimerHandle | undefined;
  /** Resolves when the latest call has finished. Never rejects. */
  #sent: Promise<void> = Promise.resolve();

  constructor(options: JobNotesOptions) {
    this.#options = options;
  }

  /** Never throws: a value that cannot be stored must not fail the work that it describes. */
  progress(run: RunningJob, value: unknown): void {
    if (!run.working) return;
    run.hasProgress = true;
    try {
      const json = progressJson(value);
      if (json !== undefined) this.#pendingOf(run).progress = json;
    } catch (error) {
      this.rejectProgress(run, error);
    }
  }

  /** Reports the first rejected progress value of an attempt; a loop would repeat the same mistake. */
  rejectProgress(run: RunningJob, error: unknown): void {
    if (this.#rejected.has(run)) return;
    this.#rejected.add(run);
    this.#options.onError(error, run.eventJob);
  }

  log(run: RunningJob, line: string): void {
    if (!run.working) return;
    const pending = this.#pendingOf(run);
    pending.lines.push({ atMs: this.#options.clock.now(), text: logLineText(line) });
    if (pending.lines.length <= STORE_LIMITS.logLinesMax) return;
    pending.lines.shift();
    pending.dropped++;
  }

  /** Sends the change at once, unless it changes nothing. If a call has failed, the next change repeats it. */
  runMeta(run: RunningJob, changes: RunMetaChanges): Promise<void> | undefined {
    const { value: current, hasFailed } = this.#runMetaOf(run);
    const value: RunMeta = JSON.parse(JSON.stringify({ ...current, ...changes }));
    if (!run.working || (!hasFailed && isDeepStrictEqual(value, current))) return undefined;
    this.#setRunMeta(run, value);
    return this.flush(run.chunk?.runs ?? [run]);
  }

  /** Buffers the size of a job's steps or stream, unless the recorded one is close enough. */
  size(run: RunningJob, key: SizeKey, bytes: number): void {
    const { value, hasFailed } = this.#runMetaOf(run);
    const recorded = value[key] ?? 0;
    if (run.working && (hasFailed || Math.abs(bytes - recorded) > recorded * SIZE_TOLERANCE))
      this.#setRunMeta(run, { ...value, [key]: bytes });
  }

  countDroppedLines(run: RunningJob, count: number): void {
    if (run.working) this.#pendingOf(run).dropped += count;
  }

  /** Resolves when the store has accepted or rejected all notes of these runs. Never rejects. */
  async flush(runs: readonly RunningJob[]): Promise<void> {
    if (!runs.some((run) => run.hasNotes)) return;
    for (const run of runs) this.#due.add(run);
    this.#nextCall ??= this.#sendDue();
    await this.#nextCall;
  }

  /** Discards unsent notes. Their leases have ended, and the store may be about to close. */
  stop(): void {
    this.#pending.clear();
    this.#clearTimer();
  }

  #runMetaOf(run: RunningJob): WantedRunMeta {
    return this.#runMeta.get(run) ?? { value: run.leased.runMeta ?? {} };
  }

  #setRunMeta(run: RunningJob, value: RunMeta): void {
    this.#runMeta.set(run, { value });
    this.#pendingOf(run).runMeta = value;
  }

  #pendingOf(run: RunningJob): Pending {
    let pending = this.#pending.get(run);
    if (pending === undefined) {
      pending = { progress: undefined, lines: [], dropped: 0 };
      this.#pending.set(run, pending);
      run.hasNotes = true;
      this.#setTimer();
    }
    return pending;
  }

  #setTimer(): void {
    const flushAll = (): void => {
      this.#timer = undefined;
      void this.flush([...this.#pending.keys()]);
    };
    this.#timer ??= this.#options.clock.setTimer(NOTE_EVERY_MS, flushAll, true);
  }

  #clearTimer(): void {
    if (this.#timer !== undefined) this.#options.clock.clearTimer(this.#timer);
    this.#timer = undefined;
  }

  /** Waits for the previous call, which keeps notes in order, and gives a slow store larger batches, not more calls. */
  async #sendDue(): Promise<void> {
    await this.#sent;
    const batch = [...this.#due].flatMap((run) => {
      const pending = this.#pending.get(run);
      this.#pending.delete(run);
      return pending === undefined ? [] : [{ run, pending }];
    });
    this.#due.clear();
    this.#nextCall = undefined;
    if (this.#pending.size === 0) this.#clearTimer();
    if (batch.length > 0) this.#sent = this.#write(batch);
    await this.#sent;
  }

  async #write(batch: readonly { readonly run: RunningJob; readonly pending: Pending }[]): Promise<void> {
    const { store, events, onLost, onError } = this.#options;
    try {
      const results = await store.note(batch.map(({ run, pending }) => toItem(run, pending)));
      for (const [index, { run, pending }] of batch.entries()) {
        const result = results[index]!;
        if (result !== 'ok') onLost(run, result);
        else if (pending.progress !== undefined) {
          events.emit('progress', { job: run.eventJob, progress: parseWithTypes(pending.progress) });
        }
      }
    } catch (error) {
      for (const { run, pending } of batch) if (pending.runMeta) this.#runMeta.get(run)!.hasFailed = true;
      // A job can run without its notes, so they are not retried. A full disk is already reported elsewhere.
      if (!(error instanceof StoreFullError)) onError(error);
    }
  }
}

function toItem({ leased: { id, token } }: RunningJob, { progress, lines, dropped, runMeta }: Pending): NoteItem {
  return {
    id,
    token,
    ...(progress === undefined ? {} : { progress }),
    ...(lines.length === 0 ? {} : { lines }),
    ...(dropped === 0 ? {} : { droppedLines: dropped }),
    ...(runMeta && { runMeta }),
  };
}
